package io.understudy.node.core.rules.engine;

import com.google.common.collect.Streams;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.ports.Observation;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * StopMeansStop, for an engine with a compose project of its own: once its owner has taken that
 * down on the leader, no node starts it until `up` or "engine start" on a leader. The holder's
 * record carries that to the other nodes. The gateway stays logged in.
 */
public final class EngineDown {
  static final String SENTENCE =
      "`docker compose down` has stopped it on all nodes; `docker compose up -d` on this node, or"
          + " `understudy engine start`, starts it";

  private EngineDown() {}

  /** Empty unless it is to stay down. */
  static Optional<Instant> since(EnginePass engine) {
    Optional<ComposeAct> act = byOwner(engine);
    return Streams.concat(
            engine.holder().flatMap(EngineHolder::downAt).stream(),
            act
                .filter(one -> one.is(ComposeAct.Kind.DOWN, engine.cell.epoch()) && engine.leads())
                .map(ComposeAct::at)
                .stream())
        .max(Comparator.naturalOrder())
        .filter(down -> act.filter(one -> one.ends(down)).isEmpty())
        .filter(down -> !overruled(engine, down));
  }

  /** An order under a later epoch than the holder's is later too, whatever the clocks say. */
  static boolean overruled(EnginePass engine, Instant down) {
    return engine
        .startOrder()
        .filter(order -> !engine.admitted() || !order.at().isBefore(down))
        .isPresent();
  }

  /** A command of the owner's is changing the project that this leader has started. */
  public static boolean mayFollow(EnginePass engine) {
    return byOwner(engine)
        .filter(act -> act.is(ComposeAct.Kind.BUSY, engine.cell.epoch()))
        .isPresent();
  }

  /** An `up` that may end a `down` would fail if its containers were stopped under it. */
  static boolean mayEnd(EnginePass engine) {
    return byOwner(engine).filter(act -> act.kind() == ComposeAct.Kind.BUSY).isPresent()
        && (since(engine).isPresent() || engine.cell.directives().takenDown());
  }

  private static Optional<ComposeAct> byOwner(EnginePass engine) {
    return engine.shown().flatMap(Observation.EngineProbed::byOwner);
  }
}
