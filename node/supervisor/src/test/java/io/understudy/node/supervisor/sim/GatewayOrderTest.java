package io.understudy.node.supervisor.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.model.ContainerProcess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** On a busy host, a gateway's tasks finish in any order. */
final class GatewayOrderTest {
  private static final long JAVA_PID = 71;
  private static final Request STOP = new Request.Stop(Optional.empty());
  private static final Result NOTHING = new Result.ProcessScan(List.of(), false, false, List.of());

  private final Script script = new Script(true, false);
  private final Box box = script.run(script.scenario.program());

  @Test
  void aScanThatBeganBeforeTheContainerWasKnownProvesNothing() {
    script.ask(1, STOP);
    script.probe();
    script.finish(Task.Scan.class, NOTHING);
    script.probe();
    script.finish(Task.Scan.class, scanWithGateway());

    expectOnlyJavaIsSignalled();
  }

  @Test
  void aScanThatEndedBeforeTheContainerWasKnownProvesNothing() {
    script.ask(1, STOP);
    script.finish(Task.Scan.class, NOTHING);
    script.finish(Task.Probe.class, Result.Failed.TIMED_OUT);
    script.probe();
    script.finish(Task.Scan.class, NOTHING);
    script.finish(Task.Scan.class, scanWithGateway());

    expectOnlyJavaIsSignalled();
  }

  @Test
  void aKillCountsAlthoughItsResultComesLast() {
    script.ask(1, STOP);
    script.probe();
    script.finish(Task.Scan.class, NOTHING);
    script.pass(Scenario.LOGOUT);
    script.finish(Task.Scan.class, scanWithGateway());
    box.pid = 0;
    script.finish(Task.Scan.class, NOTHING);
    script.probe();
    script.finish(Task.Kill.class, new Result.Killed(true));

    assertThat(script.answers).containsExactly(Answer.Code.KILLED);
  }

  @Test
  void aScanFromBeforeTheStartNamesNoGatewayAsTheNodes() {
    script.ask(1, new Request.Start(7, true));
    script.ask(1, new Request.Hold(Duration.ofMinutes(1)));
    script.finish(Task.Prepare.class, PlayedTasks.prepared(script.scenario.plan()));
    script.probe();
    script.pass(1_000);
    long scan = script.numberOfLast(Task.Scan.class);
    Result late = scanWithGateway();
    box.pid = 0;
    script.probe();
    assertThat(script.tasks(Task.Up.class)).hasSize(1);

    script.observe(new Observation.Finished(scan, late));

    assertThat(script.files.own()).isEmpty();
  }

  /** The first process of IBGA's container passes no signal on. */
  private void expectOnlyJavaIsSignalled() {
    assertThat(script.tasks(Task.Ending.class))
        .containsExactly(new Task.Terminate(List.of(JAVA_PID), List.of()));
  }

  private Result scanWithGateway() {
    ContainerProcess first = box.inspected().process();
    Result.Found found = new Result.Found(first, Duration.ofMinutes(1), false, List.of(JAVA_PID));
    return new Result.ProcessScan(List.of(found), false, false, List.of());
  }
}
