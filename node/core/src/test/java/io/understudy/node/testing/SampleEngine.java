package io.understudy.node.testing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What nodes say of their engines. */
public final class SampleEngine {
  private SampleEngine() {}

  public static EngineRecord running(Health health) {
    return of(Condition.RUNNING, "it runs", health, Optional.empty(), Optional.empty());
  }

  public static EngineRecord in(Condition condition, String sentence) {
    return of(condition, sentence, Health.UNKNOWN, Optional.empty(), Optional.empty());
  }

  /** With a copy of the state; {@code failure} may be empty. */
  public static EngineRecord copied(Condition condition, Instant at, String failure) {
    StateStamp stamp = new StateStamp(new Epoch(7), 3, at, false);
    EngineRecord.State state =
        new EngineRecord.State(
            Optional.of(new StateStatus(Optional.empty(), true, Optional.of(stamp))),
            false,
            Optional.empty(),
            failure,
            Optional.empty(),
            ImmutableSet.of(),
            Optional.empty());
    return of(condition, "it has a copy", Health.UNKNOWN, Optional.of(state), Optional.empty());
  }

  public static EngineRecord offering(Optional<StateStamp> offer) {
    EngineRecord.State state =
        new EngineRecord.State(
            Optional.of(new StateStatus(offer, false, Optional.empty())),
            true,
            offer,
            "",
            Optional.empty(),
            ImmutableSet.of(),
            Optional.empty());
    return of(Condition.RUNNING, "it runs", Health.UNCHECKED, Optional.of(state), Optional.empty());
  }

  /** It runs, while a service beside it is restarted. */
  public static EngineRecord withFailingService(String how) {
    EngineStatus status =
        new EngineStatus(
            Activity.RUNNING,
            Health.HEALTHY,
            how,
            Optional.of(how),
            Optional.of("a=1f"),
            Optional.empty(),
            Optional.empty());
    return runningWith(status);
  }

  /** It is unhealthy, because its owner has stopped that service. */
  public static EngineRecord without(String service) {
    return new EngineRecord(
        Condition.RUNNING,
        "its owner has stopped " + service,
        new EngineStatus(Activity.RUNNING, Health.UNHEALTHY, ""),
        Optional.empty(),
        0,
        Optional.empty(),
        Optional.empty(),
        false,
        ImmutableList.of(service),
        EngineRecord.Intent.NONE);
  }

  public static EngineRecord heldUp(Condition condition, EngineRecord.Intent intent) {
    return new EngineRecord(
        condition,
        "it does not run",
        EngineStatus.UNSEEN,
        Optional.empty(),
        0,
        Optional.empty(),
        Optional.empty(),
        false,
        ImmutableList.of(),
        intent);
  }

  public static EngineRecord writingTo(String undeclared) {
    return runningWith(
        new EngineStatus(
            Activity.RUNNING,
            Health.HEALTHY,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.of(undeclared),
            Optional.empty()));
  }

  /** It had these places at its upgrade from 0.4.0. */
  public static EngineRecord inheriting(String undeclared) {
    return runningWith(
        new EngineStatus(
            Activity.RUNNING,
            Health.HEALTHY,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.of(undeclared),
            false,
            Optional.empty(),
            EngineStatus.Checks.NONE));
  }

  public static EngineStatus reporting(String project) {
    return new EngineStatus(
        Activity.RUNNING,
        Health.HEALTHY,
        "",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(project));
  }

  public static EngineRecord runningWith(EngineStatus status) {
    return new EngineRecord(
        Condition.RUNNING,
        "it runs",
        status,
        Optional.empty(),
        0,
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /** On a standby that has handed over because it kept failing. */
  public static EngineRecord failedHere() {
    return new EngineRecord(
        Condition.IDLE,
        "",
        EngineStatus.UNSEEN,
        Optional.empty(),
        0,
        Optional.empty(),
        Optional.empty(),
        true);
  }

  public static EngineRecord afterAborting(String requestId, String why) {
    return of(
        Condition.RUNNING,
        "it runs",
        Health.UNCHECKED,
        Optional.empty(),
        Optional.of(new EngineRecord.Aborted(requestId, why)));
  }

  private static EngineRecord of(
      Condition condition,
      String sentence,
      Health health,
      Optional<EngineRecord.State> state,
      Optional<EngineRecord.Aborted> aborted) {
    Activity activity = condition == Condition.RUNNING ? Activity.RUNNING : Activity.STOPPED;
    return new EngineRecord(
        condition,
        sentence,
        new EngineStatus(activity, health, ""),
        Optional.empty(),
        2,
        state,
        aborted,
        false);
  }

  /** It runs, while the health checks of these services fail. */
  public static EngineRecord withUnhealthy(String... services) {
    return runningWith(
        new EngineStatus(
            Activity.RUNNING,
            Health.UNCHECKED,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            EngineStatus.Checks.of(List.of("db"), List.of("feed"), List.of(services))));
  }
}
