package io.understudy.node.supervisor.installed;

import static io.understudy.node.supervisor.played.PlayedCompose.GATEWAY;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.time.Duration;

/**
 * The hold and the fence's deadline bind a gateway in every stage. Each other limit is ten minutes
 * here, so only the rule under test can end the gateway.
 */
@SystemTier
final class GatewayHoldTest extends AgentOnPlayedHost {
  private static final long TEN_MINUTES = 600_000;
  private static final long SHORT_FENCE = 200;

  private AgentUnit logInStubborn(long fenceMillis) throws IOException {
    host.makeGatewayStubborn();
    install(SHARED_PROJECT);
    declare(GATEWAY_AGENT, "fence_millis", fenceMillis);
    declare(GATEWAY_AGENT, "hang_millis", TEN_MINUTES);
    return logInGateway();
  }

  private AgentUnit beginLogout(AgentUnit control, long millis) throws IOException {
    AgentUnit watch = host.connect(GATEWAY_AGENT);
    control.send("stop " + millis);
    watch.awaitLook("stopp(ing|ed)");
    return watch;
  }

  private void awaitGatewaysEnd() {
    await("the gateway's end").until(() -> host.docker.running().isEmpty());
  }

  @IndependentTest
  void aStartWaitsForItsFirstHoldHoweverLateThatComes() throws IOException {
    install(SHARED_PROJECT);
    AgentUnit control = host.connect(GATEWAY_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    await("a start that waits")
        .during(Duration.ofSeconds(3))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> {
          assertThat(control.look()).startsWith("starting");
          assertThat(host.docker.running()).isEmpty();
        });

    assertThat(control.ask("hold " + TEN_MINUTES)).isEqualTo("ok");

    control.awaitLook("running");
  }

  @IndependentTest
  void aLogoutEndsWhenItsDaemonDies() throws IOException {
    AgentUnit control = logInStubborn(SHORT_FENCE);
    var _ = beginLogout(control, TEN_MINUTES);
    control.disconnect();
    awaitGatewaysEnd();
  }

  @IndependentTest
  void aLogoutKeepsItsTimeOnlyWhileSomeConnectionRenewsTheHold() throws IOException {
    AgentUnit control = logInStubborn(SHORT_FENCE);
    AgentUnit other = beginLogout(control, TEN_MINUTES);
    await("longer than one hold and the fence")
        .during(Duration.ofSeconds(4))
        .pollInterval(AgentUnit.LOOK_EVERY)
        .untilAsserted(() -> {
          assertThat(other.ask("hold 3000")).isEqualTo("ok");
          assertThat(host.docker.running()).containsExactly(GATEWAY);
        });
    awaitGatewaysEnd();
    assertThat(control.answer()).isEqualTo("ok killed");
  }

  @IndependentTest
  void aFrozenSupervisorIsReplacedWhenTheHoldRunsOut() throws IOException {
    AgentUnit control = logInStubborn(SHORT_FENCE);
    assertThat(control.ask("hold 3000")).isEqualTo("ok");
    control.freeze();
    awaitGatewaysEnd();
  }

  @IndependentTest
  void theReleaseKeepsTheDeadlineOfItsSupervisor() throws IOException {
    AgentUnit control = logInStubborn(TEN_MINUTES);
    var _ = beginLogout(control, 3_000);
    control.kill();
    awaitGatewaysEnd();
  }

  @IndependentTest
  void aRunningGatewayLosesARestartPolicyThatItsOwnerSets() throws IOException {
    var _ = logInStubborn(SHORT_FENCE);
    host.docker.awaitFollower();
    host.docker.setRestartPolicyByHand(GATEWAY, "unless-stopped");
    await().until(() -> host.docker.container(GATEWAY).restartPolicy().equals("no"));
  }

  @IndependentTest
  void aGatewayThatDockerRestartsAfterItsFenceIsEndedWithoutADaemon() throws IOException {
    AgentUnit control = logInStubborn(SHORT_FENCE);
    host.docker.requests.begin();
    host.docker.setRestartPolicyByHand(GATEWAY, "unless-stopped");
    control.disconnect();
    control.awaitEnd();
    assertThat(host.docker.running()).isEmpty();

    host.docker.requests.end();
    await("the end of the gateway and of its policy")
        .until(() ->
            host.docker.running().isEmpty()
                && host.docker.container(GATEWAY).restartPolicy().equals("no"));
  }
}
