package io.understudy.node.supervisor.installed;

import static io.understudy.node.supervisor.played.PlayedCompose.GATEWAY;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.node.supervisor.played.Hang;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * SingleEngine on the host: the engine runs only while the daemon says so, and nothing else ends.
 */
@SystemTier
final class EngineAgentFenceTest extends AgentOnPlayedHost {
  private static final String UNIT = "trader.service";
  private static final String HANDOVER = "UNDERSTUDY_HANDOVER";
  private static final String AS_UNIT =
      "second-factor: totp, engine: {units: [trader.service], stop-timeout: 1s}";

  /** A frozen agent is killed after the session timeout. */
  private static final Duration SHORT_SESSION = Duration.ofSeconds(4);

  /** Each way in which a node loses the right to run the engine. */
  enum Ending {
    STOP,
    DAEMON_DIES,
    AGENT_DIES
  }

  private static String projectWith(String key) {
    return SHARED_PROJECT.replace("engine: {", "engine: {" + key + ", ");
  }

  private AgentUnit run(String keys) throws IOException {
    AgentUnit control = startEngine(keys);
    control.awaitLook("running");
    return control;
  }

  private void assertEnds(AgentUnit control, Ending ending) throws IOException {
    switch (ending) {
      case STOP -> assertThat(control.ask("stop")).isEqualTo("ok");
      case DAEMON_DIES -> {
        control.disconnect();
        control.awaitEnd();
      }
      case AGENT_DIES -> {
        control.kill();
        control.awaitEnd();
      }
    }
    assertNothingRuns();
  }

  private void assertNothingRuns() {
    assertThat(host.docker.running()).isEmpty();
    assertThat(host.systemd.runs(UNIT)).isFalse();
  }

  private void endDuringStart(String keys, Hang hang, Ending ending) throws IOException {
    hang.begin();
    AgentUnit control = startEngine(keys);
    hang.awaitCall();
    assertEnds(control, ending);
    hang.end();
    assertNothingRuns();
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aProjectEnds(Ending ending) throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    assertThat(host.docker.running()).containsExactly(DATABASE, TRADER);
    assertEnds(control, ending);
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aUnitEndsAndItsOwnerCannotStartItAgain(Ending ending) throws IOException {
    AgentUnit control = run(AS_UNIT);
    assertThat(host.systemd.runs(UNIT)).isTrue();
    assertEnds(control, ending);
    host.systemd.start(UNIT);
    assertNothingRuns();
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aStartThatHangsInComposeNeverGoesOn(Ending ending) throws IOException {
    endDuringStart(SHARED_PROJECT, host.compose.ups, ending);
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aStartThatHangsInSystemctlNeverGoesOn(Ending ending) throws IOException {
    endDuringStart(AS_UNIT, host.systemd.startRequests, ending);
    assertThat(host.systemd.wasAskedToStart()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aStartThatHangsInSystemdNeverGoesOn(Ending ending) throws IOException {
    endDuringStart(AS_UNIT, host.systemd.startJobs, ending);
  }

  @IndependentTest
  void anotherConnectionStopsTheEngineOfAFrozenAgent() throws IOException {
    sessionTimeout = SHORT_SESSION;
    run(SHARED_PROJECT).freeze();
    assertEnds(host.connect(ENGINE_AGENT), Ending.STOP);
  }

  @IndependentTest
  void anotherConnectionEndsTheStartOfAFrozenAgent() throws IOException {
    sessionTimeout = SHORT_SESSION;
    host.compose.ups.begin();
    AgentUnit control = startEngine(projectWith("stop-timeout: 1s"));
    host.compose.ups.awaitCall();
    control.freeze();
    assertEnds(host.connect(ENGINE_AGENT), Ending.STOP);
    host.compose.ups.end();
    assertNothingRuns();
  }

  @IndependentTest
  void anEngineEndsWhenItsAgentDiesDuringAStop() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    host.compose.stops.begin();
    control.send("stop");
    host.compose.stops.awaitCall();
    host.compose.stops.letOthersPass();
    assertEnds(control, Ending.AGENT_DIES);
  }

  @IndependentTest
  void theNextSupervisorEndsAnEngineWhoseSupervisorAndReleaseHaveDied() throws IOException {
    install(SHARED_PROJECT);
    host.failReleases(ENGINE_AGENT);
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running");
    Path started = host.path("/run/understudy-engine/live/started.conf");
    assertThat(started)
        .as("a supervisor of 0.4.0 ends only a run with this mark")
        .content()
        .endsWith("\n# Started by the supervisor's service.\n");

    control.kill();
    control.awaitEnd();

    await().untilAsserted(this::assertNothingRuns);
    await("the end of its record").until(() -> !Files.exists(started));
  }

  @IndependentTest
  void anEngineEndsWhileDockerHangsAndItsDaemonIsDead() throws IOException {
    host.giveProcessTo(TRADER);
    AgentUnit control = run(projectWith("stop-timeout: 1s"));
    await("the trader's start").until(() -> !host.signals().isEmpty());
    host.docker.requests.begin();

    control.disconnect();

    await("the trader's end").until(() -> !host.docker.container(TRADER).runs());
    assertThat(host.signals()).containsExactly("start", "TERM");
  }

  @IndependentTest
  void aStartThatDockerCompletesAfterTheStopIsKilledWithoutADaemon() throws IOException {
    host.docker.starts.begin();
    AgentUnit control = startEngine(SHARED_PROJECT);
    host.docker.starts.awaitCall();
    assertEnds(control, Ending.DAEMON_DIES);

    host.docker.starts.end();

    assertThat(host.docker.container(DATABASE).starts()).isOne();
    await().untilAsserted(this::assertNothingRuns);
  }

  @IndependentTest
  void eventsSpareTheListingsOfARunningEngineUntilTheyHaveAGap() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    host.docker.awaitFollower();
    host.docker.flushEvents();
    await("a look without a listing").until(() -> listingsOfALook(control) == 0);
    for (int looks = 0; looks < 5; looks++) {
      assertThat(listingsOfALook(control)).isZero();
    }

    host.docker.duringGapInEvents(host.docker.container(TRADER)::crash);

    assertThat(control.look()).isEqualTo("running failing: trader has ended with status 1");
  }

  private int listingsOfALook(AgentUnit control) {
    int before = host.docker.listings();
    assertThat(control.look()).isEqualTo("running");
    return host.docker.listings() - before;
  }

  @IndependentTest
  void withoutDockersSocketAnEngineStartsRecoversAndStops() throws IOException {
    host.removeDockerSocket();
    AgentUnit control = run(SHARED_PROJECT);

    host.docker.container(TRADER).crash();

    assertThat(control.look()).isEqualTo("running failing: trader has ended with status 1");
    control.awaitLook("running recovering: trader has ended with status 1");
    assertThat(host.docker.running()).containsExactly(DATABASE, TRADER);
    assertEnds(control, Ending.STOP);
  }

  @IndependentTest
  void aUnitThatIgnoresItsStopIsKilled() throws IOException {
    AgentUnit control = run(AS_UNIT);
    host.systemd.ignoreStop(UNIT);
    assertEnds(control, Ending.STOP);
  }

  @IndependentTest
  void theEndOfAFormerConnectionLeavesANewerStartAlone() throws IOException {
    AgentUnit former = run(SHARED_PROJECT);
    AgentUnit newer = host.connect(ENGINE_AGENT);
    assertEnds(newer, Ending.STOP);
    assertThat(newer.ask("start 8 unclean")).isEqualTo("ok");
    newer.awaitLook("running");
    former.disconnect();
    former.awaitEnd();
    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aContainerThatSurvivesItsStopIsKilled() throws IOException {
    AgentUnit control = run(projectWith("stop-timeout: 1s"));
    host.docker.failStops();
    assertEnds(control, Ending.STOP);
  }

  @IndependentTest
  void aContainerThatSurvivesItsKillIsNeverReportedAsStopped() throws IOException {
    AgentUnit control = run(projectWith("stop-timeout: 1s"));
    host.docker.container(TRADER).surviveKill(true);
    assertStopFails(control);
    host.docker.container(TRADER).crash();
    assertThat(control.look()).isEqualTo("stopped");
  }

  @IndependentTest
  void aUnitThatSurvivesItsKillIsNeverReportedAsStopped() throws IOException {
    AgentUnit control = run(AS_UNIT);
    host.systemd.surviveKill(UNIT);
    assertStopFails(control);
    host.systemd.endAtLast(UNIT);
    assertThat(control.look()).isEqualTo("stopped");
    assertThat(control.ask("start 8 clean")).isEqualTo("ok");
  }

  private static void assertStopFails(AgentUnit control) {
    assertThat(control.ask("stop")).startsWith("error: it has not ended");
    assertThat(control.look()).isEqualTo("stopping");
    assertThat(control.ask("start 8 clean")).isEqualTo("error: its previous run has not ended yet");
  }

  @IndependentTest
  void stoppedIsAnsweredOnlyFromAFreshLook() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit watch = host.connect(ENGINE_AGENT);
    assertThat(watch.look()).isEqualTo("stopped");
    host.docker.requests.begin();
    assertThat(watch.look()).startsWith("unknown Docker does not answer");
  }

  @IndependentTest
  void aContainerThatItsOwnerStartsOnAStandbyStaysDownAfterABoot() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.look()).isEqualTo("stopped");
    host.compose.upByHand(TRADER);
    assertThat(control.look()).isEqualTo("running it was not started by Understudy");
    assertEnds(control, Ending.STOP);
    host.docker.applyRestartPolicies();
    assertNothingRuns();
  }

  @IndependentTest
  void aStopLeavesTheGatewayAndAnotherProjectAlone() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    host.compose.upByHand(GATEWAY);
    host.compose.upOfAnotherProject("website");
    assertThat(control.ask("stop")).isEqualTo("ok");
    assertThat(host.docker.running()).containsExactly(GATEWAY, "website");
    assertThat(host.docker.container("website").restartPolicy()).isEqualTo("always");
  }

  @IndependentTest
  void containersWithStateLieInTheSliceThatTheCopierPauses() throws IOException {
    var _ = run(projectWith("state: [/srv/ledger]"));
    assertOverrideIs("engine-with-state");
  }

  @IndependentTest
  void onlyAServiceThatHasCrashedIsToldSo() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    assertThat(host.docker.container(TRADER).variable(HANDOVER)).isEqualTo("clean");
    host.docker.container(TRADER).crash();
    control.awaitLook("running recovering: trader has ended with status 1");
    assertOverrideIs("engine-after-a-crash");
    assertThat(host.docker.container(TRADER).variable(HANDOVER)).isEqualTo("unclean");
  }

  @IndependentTest
  void theNodesOwnComposeIsNotTakenForTheOwners() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    host.compose.stops.begin();
    control.send("stop");
    host.compose.stops.awaitCall();
    // The agent searches for commands only after an event.
    host.docker.stopByHand(TRADER);

    assertThat(host.connect(ENGINE_AGENT).look()).isEqualTo("stopping");
    host.compose.stops.end();
    assertThat(control.answer()).isEqualTo("ok");
  }

  @IndependentTest
  void aDownCountsOnlyAfterAMomentInWhichAnUpCanFollow() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    host.compose.downByHand();

    String first = await().until(() -> control.look(), look -> !look.equals("running"));
    assertThat(first).isEqualTo("starting database has not started [Compose busy 7 0]");
    control.awaitLook("failed Compose has taken its project down");
    assertNothingRuns();
  }

  @IndependentTest
  void aDownDuringABootIsNoDecision() throws IOException {
    host.beginBoot();
    AgentUnit control = run(SHARED_PROJECT);
    host.compose.downByHand();
    await("the engine's restart")
        .until(() -> {
          assertThat(control.look()).doesNotContain("has taken its project down");
          return host.docker.running().contains(TRADER);
        });
  }

  @IndependentTest
  void anEngineEndsWhileItsEnvIsAPipeThatNobodyServes() throws IOException {
    AgentUnit control = run(projectWith("stop-timeout: 1s"));
    host.run("mkfifo opt/engine/.env");
    assertEnds(control, Ending.DAEMON_DIES);
  }

  @IndependentTest
  void anErrorOfDockersIsNeverReadAsStopped() throws IOException {
    install(SHARED_PROJECT);
    host.compose.upByHand(TRADER);
    host.docker.failListings();
    assertThat(host.connect(ENGINE_AGENT).look()).startsWith("unknown Docker does not answer");
  }

  @IndependentTest
  void theContainerOfAHookEndsToo() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    assertThat(host.compose.runHookOf(TRADER).runs()).isTrue();
    assertEnds(control, Ending.STOP);
  }

  @IndependentTest
  void endedJobsAreNeverInspected() throws IOException {
    int jobs = 300;
    host.compose.upByHand(DATABASE, TRADER);
    host.compose.leaveEndedJobs(TRADER, jobs);
    install(SHARED_PROJECT);
    assertEnds(host.connect(ENGINE_AGENT), Ending.STOP);
    assertThat(host.docker.inspectionCount()).isLessThan(jobs);
  }

  @IndependentTest
  void aStopEndsAJobThatDockerIsJustStarting() throws IOException {
    install(SHARED_PROJECT);
    host.compose.beginJob(TRADER);
    assertEnds(host.connect(ENGINE_AGENT), Ending.STOP);

    host.docker.completeStarts();
    assertNothingRuns();
  }

  @IndependentTest
  void aProjectStartsOnlyOnceAnInterruptedSyncIsUndone() throws IOException {
    install(SHARED_PROJECT);
    // The real step uses a folder of the real host.
    host.run(
        """
        install -D /dev/null var/lib/understudy-sync/live/placing
        sed -i "2i [ \\"\\${*:2}\\" != 'sync settle' ] || { . $PWD/settle; exit; }" etc/understudy/engine-agent.sh
        echo 'echo no space left; false' >settle
        """);
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("failed .* between two versions: no space left");
    assertEnds(control, Ending.STOP);

    host.run("echo \"rm $PWD/var/lib/understudy-sync/live/placing\" >settle");
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running");
  }

  @IndependentTest
  void anotherProcessEndsARunWithAllOfItsFiles() throws IOException {
    AgentUnit control = run(AS_UNIT);
    host.serve(ENGINE_AGENT, "stop");
    assertNothingRuns();

    host.systemd.start(UNIT);
    control.awaitLook("stopped");
    assertNothingRuns();
  }

  @IndependentTest
  void noServiceIsRestartedUntilItCanBeToldOfItsCrash() throws IOException {
    AgentUnit control = run(SHARED_PROJECT);
    host.run("mkdir -p run/understudy-engine/live/crashed/obstacle");
    host.docker.container(TRADER).crash();
    control.awaitLook("running failing: trader .* cannot be written .*");

    host.run("rm -r run/understudy-engine/live/crashed");
    await("the restart")
        .until(() -> !control.look().isEmpty() && host.docker.running().contains(TRADER));
    assertThat(host.docker.container(TRADER).variable(HANDOVER)).isEqualTo("unclean");
  }
}
