package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Effect;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/** A service that the engine's owner stops and starts, and the judge of that. It draws nothing. */
final class OwnerStops {
  private static final ImmutableList<String> TRADER = ImmutableList.of("trader");

  /** The owner's last stop, until the owner or an operator has asked for a start. */
  private Optional<StoppedServices.Report> inForce = Optional.empty();

  private boolean wasRecorded;
  private boolean used;

  void stop(Engines.Host host) {
    Instant at = host.machine.now().wall().truncatedTo(ChronoUnit.SECONDS);
    inForce =
        Optional.of(
            new StoppedServices.Report(
                host.instance.orElseThrow().epoch, new StoppedServices(at, TRADER)));
    host.stopped = inForce;
    wasRecorded = false;
    used = true;
  }

  /** By the owner's own command. */
  void startAgain(Engines.Host host) {
    overrule();
    resume(host);
  }

  void overrule() {
    inForce = Optional.empty();
  }

  void resume(Engines.Host host) {
    if (inForce.isPresent()) {
      throw broken(host);
    }
    host.stopped = host.stopped.map(report -> none(report.epoch()));
  }

  /** After every event. */
  void check(Supplier<Optional<EngineHolder>> record) {
    wasRecorded |=
        inForce.isPresent()
            && record
                .get()
                .flatMap(EngineHolder::stopped)
                .equals(inForce.map(StoppedServices.Report::stopped));
  }

  void start(Engines.Host host, Effect.StartEngine start) {
    if (start.without().isEmpty()) {
      // A leader that is lost before it could record it takes the owner's decision with it.
      if (inForce.filter(stop -> wasRecorded || stop.epoch().equals(start.epoch())).isPresent()) {
        throw broken(host);
      }
      overrule();
    }
    host.stopped =
        Optional.of(
                start
                    .without()
                    .map(left -> new StoppedServices.Report(start.epoch(), left))
                    .orElse(none(start.epoch())))
            .filter(_ -> used);
  }

  private static StoppedServices.Report none(Epoch epoch) {
    return new StoppedServices.Report(
        epoch, new StoppedServices(Instant.EPOCH, ImmutableList.of()));
  }

  private static PromiseBroken broken(Engines.Host host) {
    return new PromiseBroken(
        Promise.STOP_MEANS_STOP,
        host.machine.id() + " starts a service that its owner has stopped");
  }
}
