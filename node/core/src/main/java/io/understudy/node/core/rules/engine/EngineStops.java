package io.understudy.node.core.rules.engine;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.ports.Observation;
import java.util.Optional;

/**
 * StopMeansStop, for single services and units: what their owner has stopped is left out of every
 * start, until the owner starts it or "engine start". The holder's record carries that to the other
 * nodes.
 */
public final class EngineStops {
  private EngineStops() {}

  /** Empty unless something is to stay stopped. */
  static Optional<StoppedServices> of(EnginePass engine) {
    Optional<StoppedServices> reported =
        engine
            .shown()
            .flatMap(Observation.EngineProbed::stopped)
            .filter(report -> engine.admitted() && report.epoch().equals(engine.cell.epoch()))
            .map(StoppedServices.Report::stopped);
    // An instance is resumed, and only its agent can tell whether that has worked.
    boolean resumes = reported.isPresent() && engine.run().instance().isPresent();
    return reported
        .or(() -> engine.holder().flatMap(EngineHolder::stopped))
        .flatMap(StoppedServices::ifAny)
        .filter(stopped -> resumes || !EngineDown.overruled(engine, stopped.at()));
  }

  public static ImmutableList<String> names(EnginePass engine) {
    return of(engine).map(StoppedServices::names).orElse(ImmutableList.of());
  }

  /** Whether "engine start" would end the stops, and overrule nothing about the state. */
  static boolean mayEnd(EnginePass engine) {
    return of(engine).isPresent()
        && engine.leads()
        && engine.copier().emptied().isEmpty()
        && (engine.admitted() || StateChoice.of(engine) instanceof StateChoice.Start);
  }

  /** Whether the instance lacks something, even if an order has just ended that on record. */
  static boolean leftOut(EnginePass engine) {
    return engine.run().instance().isPresent()
        && (of(engine).isPresent() || engine.holder().flatMap(EngineHolder::stopped).isPresent());
  }
}
