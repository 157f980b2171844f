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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** SelfFence for the user's own gateway: it runs only while the daemon says so. */
@SystemTier
final class GatewayAgentFenceTest extends AgentOnPlayedHost {
  private static final String UNIT = "ibc.service";
  private static final String AS_UNIT = "driver: external, external: {units: [ibc.service]}";

  /** Each way in which a node loses the right to run its gateway. */
  enum Ending {
    LOGOUT,
    FENCE,
    FENCE_BESIDE_A_FROZEN_AGENT,
    HOLD_EXPIRES,
    DAEMON_DIES,
    AGENT_DIES
  }

  private AgentUnit start(String keys) throws IOException {
    install(keys);
    AgentUnit control = host.connect(GATEWAY_AGENT);
    startGateway(control);
    return control;
  }

  private AgentUnit logIn() throws IOException {
    install(SHARED_PROJECT);
    return logInGateway();
  }

  /** Returns at the moment from which nothing may run. */
  private void end(AgentUnit control, Ending ending) throws IOException {
    switch (ending) {
      case LOGOUT -> assertThat(control.ask("stop 30000")).isEqualTo("ok");
      case FENCE -> assertThat(host.connect(GATEWAY_AGENT).ask("stop 30000")).isEqualTo("ok");
      case FENCE_BESIDE_A_FROZEN_AGENT -> {
        assertThat(control.ask("hold 3000")).isEqualTo("ok");
        control.freeze();
        end(control, Ending.FENCE);
      }
      case HOLD_EXPIRES -> {
        assertThat(control.ask("hold 1")).isEqualTo("ok");
        control.awaitEnd();
      }
      case DAEMON_DIES -> {
        control.disconnect();
        control.awaitEnd();
      }
      case AGENT_DIES -> {
        control.kill();
        control.awaitEnd();
      }
    }
  }

  private void endDuringStart(String keys, Hang hang, Ending ending) throws IOException {
    hang.begin();
    AgentUnit control = start(keys);
    hang.awaitCall();
    end(control, ending);
    hang.end();
    assertThat(host.docker.running()).isEmpty();
    assertThat(host.systemd.runs(UNIT)).isFalse();
    assertThat(host.connect(GATEWAY_AGENT).ask("look")).isEqualTo("stopped");
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aContainerEndsWhileDockerHangs(Ending ending) throws IOException {
    AgentUnit control = logIn();
    host.docker.requests.begin();
    end(control, ending);
    assertThat(host.docker.running()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void aUnitEndsAndItsOwnerCannotStartItAgain(Ending ending) throws IOException {
    AgentUnit control = start(AS_UNIT);
    control.awaitLook("running");
    assertThat(host.systemd.runs(UNIT)).isTrue();
    end(control, ending);
    host.systemd.start(UNIT);
    assertThat(host.systemd.runs(UNIT)).isFalse();
  }

  @IndependentTest
  void theNextSupervisorEndsAGatewayWhoseSupervisorAndReleaseHaveDied() throws IOException {
    install(SHARED_PROJECT);
    host.failReleases(GATEWAY_AGENT);

    end(logInGateway(), Ending.AGENT_DIES);

    await("the gateway's end").until(() -> host.docker.running().isEmpty());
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
  void aStartThatHangsInDockerNeverGoesOn(Ending ending) throws IOException {
    endDuringStart(SHARED_PROJECT, host.docker.starts, ending);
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
  void aLateListingDoesNotTurnTheNodesOwnRemovalIntoItsOwnersDown() throws IOException {
    host.docker.starts.begin();
    AgentUnit control = start(SHARED_PROJECT);
    host.docker.starts.awaitCall();
    host.docker.inspections.begin();
    host.docker.starts.end();
    host.docker.inspections.awaitCall();
    host.docker.inspections.letOthersPass();

    end(control, Ending.LOGOUT);
    host.docker.inspections.end();

    await("a project that nobody has taken down")
        .during(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(control.ask("look")).isEqualTo("stopped"));
  }

  @IndependentTest
  void aRemovalThatDockerFinishesLateIsNotItsOwnersDown() throws IOException {
    AgentUnit control = endStartWithoutItsRemoval();

    host.compose.removeByHand(GATEWAY);
    host.docker.starts.end();
    host.docker.flushEvents();

    assertThat(control.ask("look")).isEqualTo("stopped");
  }

  @IndependentTest
  void theOwnersDownCountsAgainOnceTheNodeHasStartedWhatItCouldNotRemove() throws IOException {
    AgentUnit control = endStartWithoutItsRemoval();
    host.docker.starts.end();
    control.awaitLook("stopped.*");
    startGateway(control);
    control.awaitLook("running");

    host.compose.downByHand();

    control.awaitLook(".*\\[Compose down 7 \\d{10}]");
  }

  @IndependentTest
  void aSignalToTheContainersEarlierRunIsNoStopOfThisOne() throws IOException {
    AgentUnit control = logIn();
    host.docker.awaitFollower();

    host.docker.reportLate(GATEWAY, "kill", "die", "start");

    assertThat(control.look()).isEqualTo("running");
  }

  private AgentUnit endStartWithoutItsRemoval() throws IOException {
    host.docker.starts.begin();
    AgentUnit control = start(SHARED_PROJECT);
    host.docker.starts.awaitCall();
    host.docker.failRemovals();
    end(control, Ending.LOGOUT);
    assertThat(control.ask("look")).isEqualTo("stopped");
    return control;
  }

  @IndependentTest
  void theEndOfAnotherConnectionStopsNothing() throws IOException {
    AgentUnit control = logIn();
    AgentUnit watch = host.connect(GATEWAY_AGENT);
    assertThat(watch.ask("look")).isEqualTo("running");
    watch.disconnect();
    watch.awaitEnd();
    assertThat(control.ask("look")).isEqualTo("running");
    assertThat(host.sessions()).containsExactly("login");
  }

  @IndependentTest
  void aLogoutEndsTheToolBeforeItLogsInAgain() throws IOException {
    AgentUnit control = logIn();
    host.docker.requests.begin();

    assertThat(control.ask("stop 10000")).isEqualTo("ok");
    assertThat(host.docker.running()).isEmpty();
    assertThat(host.sessions()).containsExactly("login", "logout");
  }

  @IndependentTest
  void aGatewayThatIgnoresTheSignalIsKilledWhileDockerHangs() throws IOException {
    host.makeGatewayStubborn();
    AgentUnit control = logIn();
    host.docker.requests.begin();

    assertThat(control.ask("stop 100")).isEqualTo("ok killed");
    assertThat(host.docker.running()).isEmpty();
  }

  @IndependentTest
  void aUnitThatIgnoresItsStopIsKilled() throws IOException {
    AgentUnit control = start(AS_UNIT);
    control.awaitLook("running");
    host.systemd.ignoreStop(UNIT);
    assertThat(control.ask("stop 100")).isEqualTo("ok killed");
    assertThat(host.systemd.runs(UNIT)).isFalse();
  }

  @IndependentTest
  void aGatewayEndsWhenItsAgentDiesDuringALogout() throws IOException {
    host.makeGatewayStubborn();
    AgentUnit control = logIn();
    control.send("stop 600000");
    host.connect(GATEWAY_AGENT).awaitLook("stopping");
    end(control, Ending.AGENT_DIES);
    assertThat(host.docker.running()).isEmpty();
  }

  @IndependentTest
  void aGatewayThatSurvivesItsKillIsNeverReportedAsStopped() throws IOException {
    AgentUnit control = start(AS_UNIT);
    control.awaitLook("running");
    host.systemd.surviveKill(UNIT);
    assertThat(control.ask("stop 0")).startsWith("error: it has not ended");
    assertThat(control.ask("look")).isEqualTo("stopping");
    host.systemd.endAtLast(UNIT);
    assertThat(control.ask("look")).isEqualTo("stopped");
  }

  @IndependentTest
  void aGatewayThatItsOwnerStartsIsEndedAndStaysDownAfterABoot() throws IOException {
    AgentUnit control = logIn();
    end(control, Ending.LOGOUT);
    host.compose.upByHand(GATEWAY);
    await("its login").until(() -> host.sessions().size() == 3);
    assertThat(control.ask("look")).startsWith("running it was not started by Understudy");
    control.awaitLook("stopped.*");
    host.docker.applyRestartPolicies();
    assertThat(host.docker.running()).isEmpty();
  }

  @IndependentTest
  void onlyTheDaemonReachesTheApi() throws IOException {
    var _ = logIn();
    assertOverrideIs("gateway");
    assertThat(host.docker.running()).containsExactly(GATEWAY);
  }

  @IndependentTest
  void aGatewayThatItsOwnerRestartsIsKilledAndReported() throws IOException {
    AgentUnit control = logIn();
    host.docker.awaitFollower();

    host.docker.restartByHand(GATEWAY);

    control.awaitLook("failed ib-gateway has ended \\[Compose restarted 7 \\d{10}]");
    await("its end").until(() -> host.docker.running().isEmpty());
    assertThat(host.docker.container(GATEWAY).starts()).isEqualTo(2);
  }

  @IndependentTest
  void aToolIsPreparingUntilItRunsIbGatewayAndItsLogIsNamed() throws IOException {
    Path installing = Files.createFile(host.path("/gateway/installing"));
    AgentUnit control = start(SHARED_PROJECT);
    await("the installer").until(() -> host.sessions().contains("installer"));

    control.awaitLook("running \\[Preparing]");
    Files.delete(installing);

    control.awaitLook("running");
    assertThat(control.ask("log")).isEqualTo("ok docker logs engine-ib-gateway-1");
  }

  @IndependentTest
  void aStartWithoutDockerCostsNoAttempt() throws IOException {
    host.docker.shutDown();

    start(SHARED_PROJECT).awaitLook("failed it could not be started: .* \\[NotStarted]");
  }

  @IndependentTest
  void onlyTheNodesOwnStartThatEndsAtOnceHasSubmittedNothing() throws IOException {
    AgentUnit control = logIn();
    host.docker.container(GATEWAY).crashAfter(Duration.ofSeconds(1));
    assertThat(control.ask("look"))
        .isEqualTo("failed ib-gateway has ended at once with status 1 [NotStarted]");

    host.docker.duringGapInEvents(() -> {
      host.docker.startByHand(GATEWAY);
      host.docker.container(GATEWAY).crashAfter(Duration.ofSeconds(1));
    });
    assertThat(control.ask("look")).isEqualTo("failed ib-gateway has ended");

    assertThat(control.ask("stop 0")).isEqualTo("ok");
    startGateway(control);
    control.awaitLook("running");
    host.docker.container(GATEWAY).crashAfter(Duration.ofSeconds(3));
    assertThat(control.ask("look")).isEqualTo("failed ib-gateway has ended");
    assertThat(host.docker.container(GATEWAY).starts()).as("nothing restarts it").isEqualTo(3);
  }

  @IndependentTest
  void theOwnersContainersAreLeftAloneUntilTheyAreAdopted() throws IOException {
    install(SHARED_PROJECT.replace("engine: {", "engine: {stop-timeout: 1s, "));
    Path marker = host.markUnadopted();
    host.compose.upByHand(TRADER, GATEWAY);
    await("the owner's login").until(() -> !host.sessions().isEmpty());
    AgentUnit control = host.connect(GATEWAY_AGENT);

    for (AgentUnit agent : List.of(host.connect(ENGINE_AGENT), host.connect(GATEWAY_AGENT))) {
      assertThat(agent.ask("look")).isEqualTo("stopped");
      assertThat(agent.ask("stop")).isEqualTo("ok");
      assertThat(agent.ask("start 1 clean")).startsWith("error: ");
    }
    assertThat(host.docker.running()).containsExactly(TRADER, GATEWAY);
    assertThat(restartPolicies()).containsOnly("always");

    host.docker.refuseRequests(true);
    assertThat(control.ask("adopt"))
        .startsWith("error: the engine that you had started has not ended");
    assertThat(marker).exists();
    host.docker.refuseRequests(false);

    assertThat(control.ask("adopt")).isEqualTo("ok");
    assertThat(host.docker.running()).isEmpty();
    assertThat(restartPolicies()).containsOnly("no");
    assertThat(host.sessions()).containsExactly("login", "logout");
    assertThat(marker).doesNotExist();
  }

  private Stream<String> restartPolicies() {
    return Stream.of(TRADER, GATEWAY).map(each -> host.docker.container(each).restartPolicy());
  }

  @IndependentTest
  void aStartThatHasWaitedForAStopHasARecordOfItsOwn() throws IOException {
    AgentUnit former = start(AS_UNIT);
    former.awaitLook("running");
    host.systemd.ignoreStop(UNIT);
    AgentUnit newer = host.connect(GATEWAY_AGENT);
    former.send("stop 600000");
    newer.awaitLook("stopping");

    newer.send("start 8 clean\nhold 600000");
    host.systemd.endAtLast(UNIT);
    assertThat(List.of(newer.answer(), newer.answer())).containsOnly("ok");
    newer.awaitLook("running");
  }
}
