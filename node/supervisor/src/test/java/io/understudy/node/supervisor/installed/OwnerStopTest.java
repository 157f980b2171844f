package io.understudy.node.supervisor.installed;

import static io.understudy.node.supervisor.played.PlayedCompose.GATEWAY;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** What becomes of a container that its owner stops. */
@SystemTier
final class OwnerStopTest extends AgentOnPlayedHost {
  private static final String TRADER_STOPPED = "running \\[Stopped 7 \\d{10} trader]";

  private AgentUnit lead() throws IOException {
    AgentUnit control = startEngine(SHARED_PROJECT);
    control.awaitLook("running");
    host.docker.awaitFollower();
    var _ = host.compose.takeUps();
    return control;
  }

  @IndependentTest
  void aStoppedServiceStaysStoppedUntilItsOwnerOrAnOperatorStartsIt() throws IOException {
    AgentUnit control = lead();

    host.docker.stopByHand(TRADER);
    await("longer than a restart takes")
        .during(Duration.ofSeconds(1))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> assertThat(control.look()).matches(TRADER_STOPPED));
    assertThat(host.docker.running()).containsExactly(DATABASE);

    host.docker.startByHand(TRADER);
    control.awaitLook("running");
    assertThat(host.compose.takeUps()).isEmpty();

    host.docker.stopByHand(TRADER);
    control.awaitLook(TRADER_STOPPED);
    assertThat(control.ask("resume")).isEqualTo("ok");
    control.awaitLook("running");
    assertThat(host.docker.running()).containsExactly(DATABASE, TRADER);
  }

  @IndependentTest
  void aStopJustBeforeTheRunsEndIsReportedAndTheNodesOwnIsNot() throws IOException {
    AgentUnit control = lead();

    host.docker.stopByHand(TRADER);
    assertThat(control.ask("stop")).isEqualTo("ok");

    assertThat(control.look()).matches("stopped \\[Stopped 7 \\d{10} trader]");
  }

  @IndependentTest
  void aShortDownDoesNotEndAnEarlierStop() throws IOException {
    install(SHARED_PROJECT);
    host.runLines("understudy-override-live.service", "ExecStart");
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running");
    host.docker.awaitFollower();
    host.docker.stopByHand(TRADER);
    control.awaitLook(TRADER_STOPPED);

    host.compose.downByHand();
    host.docker.flushEvents();
    assertThat(control.look()).endsWith(" trader] [Compose busy 7 0]");
    host.compose.upByHand(DATABASE);

    control.awaitLook(TRADER_STOPPED);
    assertThat(host.docker.running()).containsExactly(DATABASE);
  }

  @IndependentTest
  void aUnitStaysStoppedUnlessTheFailureOfWhatItRequiresHasStoppedIt() throws IOException {
    AgentUnit control = startEngine("second-factor: totp, engine: {units: [trader.service]}");
    control.awaitLook("running");

    host.systemd.stop("trader.service");
    control.awaitLook(".* \\[Stopped 7 \\d{10} trader.service]");
    host.systemd.start("trader.service");
    control.awaitLook("running");

    host.systemd.loseRequirement("trader.service", "feed.service", "redis.service");
    assertThat(control.look()).doesNotContain("[Stopped");
    host.systemd.recover("redis.service");
    control.awaitLook("running recovering: [^\\[]*");
  }

  @IndependentTest
  void neitherACrashNorAKillIsAStop() throws IOException {
    AgentUnit control = lead();

    host.docker.container(TRADER).crash();
    control.awaitLook("running recovering: trader has ended with status 1");
    host.docker.killByHand(DATABASE);
    control.awaitLook("running recovering: database has ended with status 137");

    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aRestartOfDockerIsNoStop() throws IOException {
    AgentUnit control = lead();

    host.docker.shutDown();
    control.awaitLook("unknown Docker does not answer.*");
    host.docker.startUp();

    control.awaitLook("running recovering: [^\\[]*");
    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aTakeoverLeavesOutWhatItsOwnerHadStoppedAndLetsThemStartIt() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = host.connect(ENGINE_AGENT);

    assertThat(control.ask("leave 1700000000 trader")).isEqualTo("ok");
    assertThat(control.ask("start 7 unclean")).isEqualTo("ok");

    control.awaitLook("running \\[Stopped 7 1700000000 trader]");
    assertThat(host.docker.running()).containsExactly(DATABASE);
    assertThat(host.docker.container(TRADER).starts()).isZero();
    host.docker.startByHand(TRADER);
    control.awaitLook("running");
  }

  @IndependentTest
  void anOlderAgentIsToldToKeepStopsAndThisOneNeedsNoSuchLine() throws IOException {
    install(SHARED_PROJECT);
    Path conf = host.path("/etc/understudy/engine-live.conf");
    String declared = Files.readString(conf);
    assertThat(declared).contains("\nkeeps_stopped=true\n");
    Files.writeString(conf, declared.replace("keeps_stopped=true", "keeps_stopped=false"));
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running");
    host.docker.awaitFollower();
    assertThat(control.ask("look")).isEqualTo("running [Stopped 7 0 -]");

    host.docker.stopByHand(TRADER);

    control.awaitLook(TRADER_STOPPED);
  }

  @IndependentTest
  void aLookThatARestartOvertakesFindsNoSecondFailure() throws IOException {
    AgentUnit control = lead();
    host.docker.stopByHand(TRADER);
    control.awaitLook(TRADER_STOPPED);
    host.compose.ups.begin();
    assertThat(control.ask("resume")).isEqualTo("ok");
    control.awaitLook("starting trader has ended with status 0 \\[Compose busy 7 0]");
    host.compose.ups.awaitCall();

    // A look asks about the network after its last listing.
    host.docker.networkRequests.begin();
    control.send("look");
    host.docker.networkRequests.awaitCall();
    host.docker.networkRequests.letOthersPass();
    host.compose.ups.end();
    host.connect(ENGINE_AGENT).awaitLook("running");
    host.docker.networkRequests.end();

    assertThat(control.answer()).isEqualTo("running [Stopped 7 0 -]");
    assertThat(control.look()).isEqualTo("running");
  }

  @IndependentTest
  void aStoppedGatewayIsReportedAfterAMomentInWhichAStartCanFollow() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = logInGateway();
    host.docker.awaitFollower();

    host.docker.stopByHand(GATEWAY);

    control.awaitLook("failed .* \\[Compose busy 7 0]");
    control.awaitLook("failed .* \\[Compose stopped 7 \\d{10}]");
  }

  @IndependentTest
  void anInterruptedReplacementIsNoStop() throws IOException {
    AgentUnit control = lead();
    host.compose.interruptReplacement(TRADER);
    control.awaitLook("running recovering: [^\\[]*");
    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aRestartWhoseStartFailsIsNoStop() throws IOException {
    AgentUnit control = lead();
    host.docker.container(TRADER).failNextStart();
    host.docker.restartByHand(TRADER);
    control.awaitLook("running recovering: [^\\[]*");
    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void anInterruptedReplacementOfTheGatewayIsARestart() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = logInGateway();
    host.docker.awaitFollower();
    host.compose.interruptReplacement(GATEWAY);
    control.awaitLook("failed .* \\[Compose restarted 7 \\d{10}]");
  }

  @IndependentTest
  void aRestartOfTheGatewayWhoseStartFailsIsARestart() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = logInGateway();
    host.docker.awaitFollower();
    host.docker.container(GATEWAY).failNextStart();
    host.docker.restartByHand(GATEWAY);
    control.awaitLook("failed .* \\[Compose restarted 7 \\d{10}]");
  }

  @IndependentTest
  void aDeploymentLogsTheGatewayOutAndCountsAsARestart() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = logInGateway();
    AgentUnit deployment = host.connect(GATEWAY_AGENT);
    assertThat(deployment.ask("deploy")).isEqualTo("ok");
    assertThat(deployment.ask("replace")).isEqualTo("ok");
    assertThat(host.sessions()).containsExactly("login", "logout");
    assertThat(control.look()).isEqualTo("stopped [Compose busy 7 0]");

    deployment.disconnect();
    control.awaitLook("stopped \\[Compose restarted 7 \\d{10}]");
  }

  @IndependentTest
  void anInterruptedDeploymentExcusesOnlyTheStopsThatItMayHaveMade() throws IOException {
    AgentUnit control = lead();
    AgentUnit deployment = host.connect(ENGINE_AGENT);
    assertThat(deployment.ask("deploy " + DATABASE)).isEqualTo("ok");
    host.docker.stopByHand(DATABASE);
    host.docker.stopByHand(TRADER);

    deployment.disconnect();
    control.awaitLook("running recovering: database .* \\[Stopped 7 \\d{10} trader]");
    assertThat(host.docker.running()).containsExactly(DATABASE);
  }

  @IndependentTest
  void aStopThatOutlastsACompleteDeploymentIsTheOwners() throws IOException {
    AgentUnit control = lead();
    AgentUnit deployment = host.connect(ENGINE_AGENT);
    assertThat(deployment.ask("deploy " + TRADER)).isEqualTo("ok");
    host.docker.stopByHand(TRADER);

    assertThat(deployment.ask("deployed")).isEqualTo("ok");
    deployment.disconnect();
    control.awaitLook(TRADER_STOPPED);
  }
}
