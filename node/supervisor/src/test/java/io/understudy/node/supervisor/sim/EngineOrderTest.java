package io.understudy.node.supervisor.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** On a busy host, an engine's tasks and Docker's events come late, and in any order. */
final class EngineOrderTest {
  private static final String TRADER = "trader";
  private static final long CONTROL = 1;
  private static final long WATCH = 2;
  private static final long DEPLOYMENT = 3;
  private static final Result FAILED = new Result.Failed("a dependency has failed", false);

  private final Script script = new Script(false, false);

  /** Returns the trader's container, which is not started if the migration fails. */
  private Box start(int migrationStatus) {
    script.ask(CONTROL, new Request.Start(7, true));
    prepare();
    script.probe();
    var _ = script.run(Host.DATABASE);
    end(script.run(Host.MIGRATION), migrationStatus);
    Box trader = migrationStatus == 0 ? script.run(TRADER) : script.create(TRADER);
    script.finish(Task.Up.class, migrationStatus == 0 ? new Result.Done() : FAILED);
    script.probe();
    return trader;
  }

  private void prepare() {
    // The migration has no restart key, so its failure is a reason to start it again.
    Plan usual = script.scenario.plan();
    Plan plan =
        new Plan(usual.services(), List.of(), usual.lasting(), List.of(), usual.dependencies());
    script.finish(Task.Prepare.class, PlayedTasks.prepared(plan));
  }

  private void end(Box box, int status) {
    box.pid = 0;
    box.exitCode = status;
    box.finishedAt = script.time;
  }

  private void stop(Box box) {
    script.report("kill", box);
    end(box, 0);
    script.report("stop", box);
    script.pass(100);
  }

  /** What the status names as stopped by its owner. */
  private List<String> askForStatus() {
    script.ask(WATCH, Request.Verb.STATUS);
    script.probe();
    return ((RunStatus) script.answers.getLast()).stopped().orElseThrow().services();
  }

  /** The steps from a status that shows a service as down to the command that starts it. */
  private void restart() {
    assertThat(askForStatus()).isEmpty();
    script.probe();
    prepare();
    script.probe();
  }

  @Test
  void aNewResultOfAHealthCheckCostsOneListingAndRestartsNothing() {
    Box trader = start(0);
    assertThat(askForStatus()).isEmpty();
    int commands = script.tasks(Task.Up.class).size();

    trader.health = "unhealthy";
    script.report("health_status: unhealthy", trader);
    assertThat(DockerEvent.FOLLOWED).contains("health_status");
    assertThat(askForStatus()).isEmpty();
    assertThat(script.tasks(Task.Probe.class).getLast().cached()).isEmpty();

    script.pass(5_000);
    assertThat(askForStatus()).isEmpty();
    assertThat(script.tasks(Task.Probe.class).getLast().cached()).isPresent();
    assertThat(AnswerLines.format(script.answers.getLast()))
        .startsWith("running [Checks - - trader] ");
    assertThat(script.tasks(Task.Up.class)).hasSize(commands);
  }

  @Test
  void theOwnersStopCounts() {
    stop(start(0));

    assertThat(askForStatus()).containsExactly(TRADER);
  }

  /** Compose stops a dependent with {@code restart: true} long before it replaces that one. */
  @Test
  void theNodesOwnReplacementThatFailsIsNoStop() {
    Box trader = start(0);
    trader.isMadeByHand = true;
    script.pass(5_000);
    restart();
    assertThat(script.tasks(Task.Up.class).getLast().services()).containsExactly(TRADER);

    stop(trader);
    script.boxes.remove(trader);
    var _ = script.create(TRADER);
    script.finish(Task.Up.class, FAILED);

    assertThat(askForStatus()).isEmpty();
  }

  @Test
  void aDeploymentThatFailsAfterMinutesIsNoStop() {
    Box trader = start(0);
    script.ask(DEPLOYMENT, new Request.Deploy(List.of(TRADER)));
    stop(trader);
    script.pass(300_000);
    script.observe(new Observation.Disconnected(DEPLOYMENT));

    assertThat(askForStatus()).isEmpty();
  }

  @Test
  void aRestartWhoseEventsAreLateIsNoCrash() {
    Box trader = start(0);
    end(trader, 0);
    assertThat(askForStatus()).isEmpty();
    script.report("stop", trader);
    script.probe();

    assertThat(script.files.crashed()).isEmpty();
  }

  @Test
  void aCrashIsRecordedBeforeTheRestart() {
    end(start(0), 1);
    restart();

    assertThat(script.files.crashed()).containsExactly(TRADER);
    assertThat(script.tasks(Task.Up.class).getLast().services()).containsExactly(TRADER);
  }

  /** A second command could start the job again just after it has succeeded. */
  @Test
  void oneCommandRepeatsAFailedJobAndStartsWhatWaitsForIt() {
    var _ = start(1);
    restart();

    assertThat(script.tasks(Task.Prepare.class)).filteredOn(each -> !each.beginsRun()).hasSize(1);
    assertThat(script.tasks(Task.Up.class).getLast().services()).contains(TRADER, Host.MIGRATION);
  }

  @Test
  void unitsStartAlthoughAnotherTaskFinishesWhileTheyWait() {
    Script units = new Script(false, true);
    Part stopping = new Part(Part.State.STOPPING, units.scenario.program(), "is stopping");
    units.ask(CONTROL, new Request.Stop(Optional.empty()));
    units.probe(stopping);
    units.finish(Task.StopUnits.class, new Result.Done());
    units.pass(Scenario.STOP_TIMEOUT);
    units.finish(Task.Kill.class, new Result.Killed(true));
    units.probe(stopping);
    units.probe(stopping);
    units.finish(Task.Kill.class, new Result.Killed(true));
    units.probe();
    units.ask(CONTROL, new Request.Start(7, true));
    units.ask(WATCH, Request.Verb.LOG);
    units.finish(Task.Report.class, new Result.Answered(Answer.OK));
    assertThat(units.tasks(Task.StartUnits.class)).isEmpty();

    units.finish(Task.KillUnits.class, new Result.Done());

    assertThat(units.tasks(Task.StartUnits.class)).hasSize(1);
  }
}
