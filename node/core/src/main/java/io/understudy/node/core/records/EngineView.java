package io.understudy.node.core.records;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import java.time.Instant;
import java.util.Optional;

/** One node's engine, as the verdict, the page, metrics and operations all judge it. Pure. */
@Immutable
public record EngineView(CellRecord cell, EngineRecord engine) {
  /** Empty if the node declares no engine. */
  public static Optional<EngineView> of(CellRecord cell) {
    return cell.engine().map(engine -> new EngineView(cell, engine));
  }

  /** For places that the cluster file has no answer for, with the remedy. */
  public static String leftBehind(ImmutableList<String> places) {
    return "a takeover would leave behind what the engine writes to %s, for which the cluster file has no answer; `understudy cluster apply` proposes one"
        .formatted(String.join(", ", places));
  }

  /** Why it does not trade although it should, as a predicate; empty while it is on its way. */
  public Optional<String> trouble() {
    return switch (engine.condition()) {
      case NEEDS_OPERATOR -> Optional.of("waits for an operator");
      case FAILED -> Optional.of("has failed");
      case RUNNING ->
          Optional.of("is unhealthy")
              .filter(_ -> engine.status().health() == EngineStatus.Health.UNHEALTHY)
              .filter(
                  _ -> !engine.runsInPart() && engine.intent() != EngineRecord.Intent.DEPLOYMENT);
      case UNKNOWN -> Optional.of("cannot be observed").filter(_ -> cell.gateOpen());
      case IDLE, WAITING, STARTING, STOPPING -> Optional.empty();
    };
  }

  /** Whether this node takes each change of another node's state. */
  public boolean follows() {
    return engine
        .state()
        .filter(state -> !state.holder() && !state.copier().linked().isEmpty())
        .isPresent();
  }

  /** Why orders pass here although no standby is in step. */
  public Optional<String> lag() {
    return engine.state().flatMap(EngineRecord.State::lag);
  }

  /** The instant of which this node has a copy; empty where the engine ran last. */
  public Optional<Instant> copiedAt() {
    return engine
        .state()
        .filter(state -> !state.holder())
        .flatMap(EngineRecord.State::newest)
        .map(StateStamp::begunAt);
  }

  /** Why the last snapshot or copy failed. */
  public Optional<String> copyFailure() {
    return engine.state().map(EngineRecord.State::failure).filter(failure -> !failure.isEmpty());
  }

  /**
   * Whether copying fails, no standby is in step, or this standby is not ready although its engine
   * is stopped.
   */
  public boolean copyBehind() {
    return copyFailure().isPresent()
        || lag().isPresent()
        || (engine.state().isPresent()
            && engine.condition() == EngineRecord.Condition.IDLE
            && cell.reason().is(ReasonCode.ENGINE_NOT_READY));
  }
}
