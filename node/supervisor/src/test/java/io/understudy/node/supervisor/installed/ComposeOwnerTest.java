package io.understudy.node.supervisor.installed;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.node.supervisor.played.PlayedCompose;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What root's agents make of the owner's Compose commands, where that Compose reads no override.
 */
@SystemTier
final class ComposeOwnerTest extends AgentOnPlayedHost {
  private static final String DOWN = " \\[Compose down 7 \\d{10}]";
  private static final String UP = " \\[Compose up 0 \\d{10}]";
  private static final String TAKEN_DOWN = "failed Compose has taken its project down";
  private static final String STRAY = "running it was not started by Understudy";

  /** What leaves no container, and is no decision about the project. */
  enum NoDown {
    SHUTDOWN,
    PRUNE,
    PRUNE_AFTER_THE_LAST_LOOK,
    FORMER_TERM
  }

  private AgentUnit lead() throws IOException {
    host.compose.removeGateway();
    AgentUnit control = startEngine("second-factor: totp, " + COMPOSE);
    control.awaitLook("running");
    assertThat(host.compose.takeUps()).containsExactly("up");
    return control;
  }

  private static void startAgain(AgentUnit control, int epoch) {
    assertThat(control.ask("stop")).isEqualTo("ok");
    assertThat(control.ask("start " + epoch + " clean")).isEqualTo("ok");
  }

  private void awaitReturn(AgentUnit control) {
    await("the engine's return")
        .until(() -> {
          assertThat(control.look()).doesNotContain("[Compose down");
          return host.docker.running().size() == 2;
        });
  }

  @IndependentTest
  void aContainerOfUpIsReplacedOnceTheCommandHasEnded() throws IOException {
    AgentUnit control = lead();
    host.beginOwnersCommand("up", "trader");
    control.awaitLook("running");

    host.compose.upByHand(TRADER);
    host.docker.flushEvents();

    String busy = "starting trader was made by hand, so the node replaces it [Compose busy 7 0]";
    await("longer than the node waits for an exec")
        .during(Duration.ofSeconds(3))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> assertThat(control.look()).isEqualTo(busy));
    assertThat(host.compose.takeUps()).isEmpty();

    host.endOwnersCommand();

    control.awaitLook("running");
    assertThat(host.compose.takeUps()).containsExactly("up --no-deps trader");
    assertThat(host.docker.container(TRADER).variable("UNDERSTUDY_EPOCH")).isEqualTo("7");
  }

  @IndependentTest
  void aServiceThatUpHasAddedBecomesAPartOfTheEngine() throws IOException {
    AgentUnit control = lead();
    host.compose.edit(project -> project.withObject("/services/web").put("restart", "always"));

    host.compose.upByHand("web");

    control.awaitLook("starting web was made by hand \\[Compose busy 7 0]");
    control.awaitLook("running");
    assertThat(host.compose.takeUps()).containsExactly("up --no-deps web");
    assertThat(host.docker.container("web").variable("UNDERSTUDY_EPOCH")).isEqualTo("7");
    assertThat(host.docker.container("web").restartPolicy()).isEqualTo("no");

    host.docker.container("web").crash();
    control.awaitLook("running recovering: web has ended with status 1");
  }

  @IndependentTest
  void aNetworkThatIsNotTheBridgeIsMadeAgainOrElseNamed() throws IOException {
    AgentUnit control = lead();
    assertThat(host.compose.network())
        .containsExactly(
            "com.docker.network.bridge.name=br-engine",
            "com.docker.compose.project=engine",
            "com.docker.compose.network=default");
    String complaint = "the network engine_default is not the bridge br-engine";

    host.compose.makeNetworkPlain();
    assertThat(control.look()).isEqualTo("failed " + complaint);
    startAgain(control, 7);
    control.awaitLook("running");
    assertThat(host.compose.takeUps()).containsExactly("up --force-recreate");

    host.compose.makeNetworkPlain();
    host.docker.occupyNetworks();
    startAgain(control, 7);
    control.awaitLook("running failing: " + complaint + ": remove other containers from it");
    assertThat(host.compose.takeUps()).containsExactly("up");
  }

  @IndependentTest
  void nothingIsStartedDuringOrAfterDownAndOnlyAWholeUpIsReported() throws IOException {
    AgentUnit control = lead();
    host.beginOwnersCommand("down");
    host.compose.removeByHand(TRADER);
    control.awaitLook("starting trader has not started \\[Compose busy 7 0]");
    host.compose.downByHand();
    host.endOwnersCommand();
    control.awaitLook("starting database has not started \\[Compose busy 7 0]");

    startAgain(control, 7);
    control.awaitLook(
        "failed it could not be started: Compose is changing the project or has taken it down, or Docker does not answer"
            + DOWN);
    assertThat(host.compose.takeUps()).isEmpty();
    assertThat(control.ask("stop")).isEqualTo("ok");
    assertThat(control.look()).matches("stopped" + DOWN);

    host.compose.upByHand(DATABASE);
    await("longer than Compose needs to resolve the project")
        .during(Duration.ofSeconds(1))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> assertThat(control.look()).isEqualTo(STRAY));
    host.compose.upByHand(TRADER);
    control.awaitLook(STRAY + UP);
    assertThat(control.ask("stop")).isEqualTo("ok");
    control.awaitLook(
        "stopped what Compose has started here is not the deployment that trades; deploy with `understudy cluster sync --deploy`"
            + UP);
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void theEngineReturnsAfterWhatIsNoDown(NoDown event) throws IOException {
    AgentUnit control = lead();

    switch (event) {
      case SHUTDOWN -> {
        host.systemd.beginShutdown();
        host.compose.downByHand();
      }
      case PRUNE, PRUNE_AFTER_THE_LAST_LOOK -> {
        assertThat(control.ask("stop")).isEqualTo("ok");
        assertThat(control.look()).isEqualTo("stopped");
        host.docker.prune();
        if (event == NoDown.PRUNE) {
          assertThat(control.look()).isEqualTo("stopped");
        }
        startAgain(control, 7);
      }
      case FORMER_TERM -> {
        assertThat(control.ask("stop")).isEqualTo("ok");
        host.compose.downByHand();
        host.docker.flushEvents();
        assertThat(control.look()).isEqualTo("stopped [Compose busy 7 0]");
        startAgain(control, 8);
      }
    }

    awaitReturn(control);
  }

  @IndependentTest
  void removedContainersStayStoppedButAreNoDown() throws IOException {
    AgentUnit control = lead();
    host.docker.awaitFollower();

    host.compose.removeByHand(TRADER, DATABASE);

    control.awaitLook("running \\[Stopped 7 \\d{10} database,trader]");
    assertThat(host.compose.takeUps()).isEmpty();
  }

  @IndependentTest
  void withoutANetworkTheRemovalOfAllContainersIsADown() throws IOException {
    host.compose.edit(project -> {
      project.remove("networks");
      for (String service : List.of(DATABASE, TRADER)) {
        project.withObject("/services/" + service).put("network_mode", "host").remove("networks");
      }
    });
    AgentUnit control = lead();

    host.compose.removeByHand(TRADER, DATABASE);

    control.awaitLook(TAKEN_DOWN + DOWN);
  }

  @IndependentTest
  void aPruneAfterDownChangesNothing() throws IOException {
    AgentUnit control = lead();

    host.compose.downByHand();
    host.docker.prune();

    control.awaitLook(TAKEN_DOWN + DOWN);
    assertThat(host.compose.takeUps()).isEmpty();
  }

  @IndependentTest
  void containersWhoseNetworkWasRemovedAreMadeAgain() throws IOException {
    AgentUnit engine = startEngine(SHARED_PROJECT);
    engine.awaitLook("running");
    AgentUnit gateway = logInGateway();
    assertThat(engine.ask("stop")).isEqualTo("ok");
    assertThat(gateway.ask("stop 30000")).isEqualTo("ok");
    host.docker.pruneNetworks();
    var _ = host.compose.takeUps();

    startGateway(gateway);
    gateway.awaitLook("running");
    assertThat(host.compose.takeUps())
        .containsExactly("up --no-deps ib-gateway", "up --force-recreate --no-deps ib-gateway");

    assertThat(engine.ask("start 7 clean")).isEqualTo("ok");
    engine.awaitLook("running");
    assertThat(host.docker.container(PlayedCompose.GATEWAY).starts()).isEqualTo(1);
  }

  @IndependentTest
  void theGatewaysAgentSpeaksForASharedProject() throws IOException {
    AgentUnit engine = startEngine(SHARED_PROJECT);
    engine.awaitLook("running");
    AgentUnit gateway = logInGateway();

    host.compose.downByHand();
    host.docker.flushEvents();

    assertThat(gateway.look()).endsWith("[Compose busy 7 0]");
    assertThat(gateway.ask("stop 0")).isEqualTo("ok");
    startGateway(gateway);
    gateway.awaitLook(
        "failed it could not be started: its owner has just stopped it \\[NotStarted].*");
    assertThat(gateway.ask("stop 0")).isEqualTo("ok");
    engine.awaitLook(TAKEN_DOWN);
    gateway.awaitLook("stopped" + DOWN);
    assertThat(host.docker.running()).isEmpty();
  }
}
