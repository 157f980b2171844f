package io.understudy.node.supervisor.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.Decision;
import io.understudy.node.supervisor.core.Effect;
import io.understudy.node.supervisor.core.Installation;
import io.understudy.node.supervisor.core.Now;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.ResultSnapshotBuilder;
import io.understudy.node.supervisor.core.RunDecider;
import io.understudy.node.supervisor.core.RunState;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.model.Listing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** On a busy host, Docker can answer twice while the kernel is searched once. */
class SlowScanTest {
  private static final long GATEWAY_PID = 71;

  private final Scenario scenario = new Scenario(1, true, false, false, false, List.of());
  private final Installation installation = new Installation(scenario.declared(), false, false);
  private final Box box = new Box("a".repeat(64), scenario.program(), false, 0);
  private final List<Effect.Begin> begun = new ArrayList<>();
  private long time;
  private RunState state = RunState.restore(installation, SupervisorUnit.NO_FILES, now());

  /** The first process of IBGA's container passes no signal on. */
  @Test
  void aStopSignalsTheGatewayItselfAndNotItsContainer() {
    box.pid = GATEWAY_PID - 1;
    observe(
        new Observation.Requested(
            1, new Request.Stop(Optional.empty()), Optional.of(installation)));

    finishLast(Task.Probe.class, snapshot());
    finishLast(Task.Scan.class, scanOf(List.of()));
    finishLast(Task.Probe.class, snapshot());
    Result.Found found =
        new Result.Found(box.inspected().process(), Duration.ZERO, false, List.of(GATEWAY_PID));
    finishLast(Task.Scan.class, scanOf(List.of(found)));

    assertThat(begun)
        .extracting(Effect.Begin::task)
        .filteredOn(Task.Ending.class::isInstance)
        .containsExactly(new Task.Terminate(List.of(GATEWAY_PID), List.of()));
  }

  private Result snapshot() {
    return ResultSnapshotBuilder.builder()
        .listing(new Listing(List.of(box.inspected()), Set.of(box.id)))
        .commands(List.of())
        .networks(Optional.empty())
        .units(List.of())
        .unitEnds(List.of())
        .startedAgain(List.of())
        .build();
  }

  private static Result scanOf(List<Result.Found> found) {
    return new Result.ProcessScan(found, false, false, List.of());
  }

  /** Then the pause before the next poll passes. */
  private void finishLast(Class<? extends Task> kind, Result result) {
    Effect.Begin last =
        begun.stream().filter(each -> kind.isInstance(each.task())).toList().getLast();
    observe(new Observation.Finished(last.number(), result));
    time += 100;
    observe(new Observation.Woken());
  }

  private void observe(Observation observation) {
    Decision decision = RunDecider.decide(state, observation, now());
    state = decision.state();
    for (Effect effect : decision.effects()) {
      if (effect instanceof Effect.Begin begin) {
        begun.add(begin);
      }
    }
  }

  private Now now() {
    return new Now(Duration.ofMillis(time), World.wall(time));
  }
}
