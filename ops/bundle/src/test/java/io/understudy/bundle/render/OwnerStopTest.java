package io.understudy.bundle.render;

import static io.understudy.bundle.played.PlayedCompose.GATEWAY;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.played.AgentUnit;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.time.Duration;

/** What the key on-stop makes of a container that its owner stops. */
@SystemTier
final class OwnerStopTest extends AgentOnPlayedHost {
  private static final String STAYS = SHARED_PROJECT + ", on-stop: stay-stopped";
  private static final String NONE_STOPPED = " \\[Stopped 7 0 -]";
  private static final String TRADER_STOPPED = "running \\[Stopped 7 \\d{10} trader]";

  private AgentUnit lead(String keys) throws IOException {
    AgentUnit control = startEngine(keys);
    control.awaitLook("running" + (keys.equals(STAYS) ? NONE_STOPPED : ""));
    host.docker.awaitFollower();
    var _ = host.compose.takeUps();
    return control;
  }

  @IndependentTest
  void aStoppedServiceStaysStoppedUntilItsOwnerOrAnOperatorStartsIt() throws IOException {
    AgentUnit control = lead(STAYS);

    host.docker.stopByHand(TRADER);
    await("longer than a restart takes")
        .during(Duration.ofSeconds(1))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> assertThat(control.ask("look")).matches(TRADER_STOPPED));
    assertThat(host.docker.running()).containsExactly(DATABASE);

    host.docker.startByHand(TRADER);
    control.awaitLook("running" + NONE_STOPPED);
    assertThat(host.compose.takeUps()).isEmpty();

    host.docker.stopByHand(TRADER);
    control.awaitLook(TRADER_STOPPED);
    assertThat(control.ask("resume")).isEqualTo("ok");
    control.awaitLook("running" + NONE_STOPPED);
    assertThat(host.docker.running()).containsExactly(DATABASE, TRADER);
  }

  @IndependentTest
  void withPodmanAStopStaysAndTheNodesOwnIsNone() throws IOException {
    host.removeDockerSocket();
    host.docker.markStops();
    AgentUnit control = startEngine(STAYS);
    control.awaitLook("running" + NONE_STOPPED);

    host.docker.stopByHand(TRADER);
    await("longer than a restart takes")
        .during(Duration.ofSeconds(1))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> assertThat(control.ask("look")).matches(TRADER_STOPPED));
    assertThat(host.docker.running()).containsExactly(DATABASE);
    assertThat(control.ask("resume")).isEqualTo("ok");
    control.awaitLook("running" + NONE_STOPPED);

    assertThat(control.ask("stop")).isEqualTo("ok");
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running" + NONE_STOPPED);
    host.docker.container(TRADER).crash();
    control.awaitLook("running recovering: trader has ended with status 1" + NONE_STOPPED);
  }

  @IndependentTest
  void aStopJustBeforeTheRunsEndIsReportedAndTheNodesOwnIsNot() throws IOException {
    AgentUnit control = lead(STAYS);

    host.docker.stopByHand(TRADER);
    assertThat(control.ask("stop")).isEqualTo("ok");

    assertThat(control.ask("look")).matches("stopped \\[Stopped 7 \\d{10} trader]");
  }

  @IndependentTest
  void aShortDownDoesNotEndAnEarlierStop() throws IOException {
    install(STAYS);
    host.runLines("understudy-override-live.service", "ExecStart");
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running" + NONE_STOPPED);
    host.docker.awaitFollower();
    host.docker.stopByHand(TRADER);
    control.awaitLook(TRADER_STOPPED);

    host.compose.downByHand();
    host.docker.flushEvents();
    assertThat(control.ask("look")).endsWith(" trader] [Compose busy 7 0]");
    host.compose.upByHand(DATABASE);

    control.awaitLook(TRADER_STOPPED);
    assertThat(host.docker.running()).containsExactly(DATABASE);
  }

  @IndependentTest
  void aUnitStaysStoppedUnlessTheFailureOfWhatItRequiresHasStoppedIt() throws IOException {
    AgentUnit control =
        startEngine(
            "second-factor: totp, engine: {units: [trader.service]}, on-stop: stay-stopped");
    control.awaitLook("running" + NONE_STOPPED);

    host.systemd.stop("trader.service");
    control.awaitLook(".* \\[Stopped 7 \\d{10} trader.service]");
    host.systemd.start("trader.service");
    control.awaitLook("running" + NONE_STOPPED);

    host.systemd.loseRequirement("trader.service", "feed.service", "redis.service");
    assertThat(control.ask("look")).matches(".*" + NONE_STOPPED);
    host.systemd.recover("redis.service");
    control.awaitLook("running recovering: .*" + NONE_STOPPED);
  }

  @IndependentTest
  void neitherACrashNorAKillIsAStop() throws IOException {
    AgentUnit control = lead(STAYS);

    host.docker.container(TRADER).crash();
    control.awaitLook("running recovering: trader has ended with status 1" + NONE_STOPPED);
    host.docker.killByHand(DATABASE);
    control.awaitLook("running recovering: database has ended with status 137" + NONE_STOPPED);

    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aRestartOfDockerIsNoStop() throws IOException {
    AgentUnit control = lead(STAYS);

    host.docker.shutDown();
    control.awaitLook("unknown Docker or Podman does not answer.*");
    host.docker.startUp();

    control.awaitLook("running recovering: .*" + NONE_STOPPED);
    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aTakeoverLeavesOutWhatItsOwnerHadStoppedAndLetsThemStartIt() throws IOException {
    install(STAYS);
    AgentUnit control = host.connect(ENGINE_AGENT);

    assertThat(control.ask("leave 1700000000 trader")).isEqualTo("ok");
    assertThat(control.ask("start 7 unclean")).isEqualTo("ok");

    control.awaitLook("running \\[Stopped 7 1700000000 trader]");
    assertThat(host.docker.running()).containsExactly(DATABASE);
    assertThat(host.docker.container(TRADER).starts()).isZero();
    host.docker.startByHand(TRADER);
    control.awaitLook("running" + NONE_STOPPED);
  }

  @IndependentTest
  void withoutTheKeyAStopIsADeploymentAndNoFailure() throws IOException {
    AgentUnit control = lead(SHARED_PROJECT);
    host.compose.ups.begin();

    host.docker.stopByHand(TRADER);

    control.awaitLook("starting trader has ended with status 0 \\[Compose busy 7 0]");
    host.compose.ups.awaitCall();
    host.compose.ups.end();
    control.awaitLook("running");
    assertThat(host.compose.takeUps()).containsExactly("up --no-deps trader");
  }

  @IndependentTest
  void aLookThatARestartOvertakesFindsNoSecondFailure() throws IOException {
    AgentUnit control = lead(SHARED_PROJECT);
    host.compose.ups.begin();
    host.docker.stopByHand(TRADER);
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

    assertThat(control.answer()).isEqualTo("running");
    assertThat(control.ask("look")).isEqualTo("running");
  }

  @IndependentTest
  void aStoppedGatewayIsReportedAfterAMomentInWhichAStartCanFollow() throws IOException {
    install(STAYS);
    AgentUnit control = logInGateway();
    host.docker.awaitFollower();

    host.docker.stopByHand(GATEWAY);

    control.awaitLook("failed .* \\[Compose busy 7 0]");
    control.awaitLook("failed .* \\[Compose stopped 7 \\d{10}]");
  }
}
