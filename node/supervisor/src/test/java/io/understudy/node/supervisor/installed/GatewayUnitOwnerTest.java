package io.understudy.node.supervisor.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** What follows when the owner stops, starts or restarts a gateway that consists of units. */
@SystemTier
final class GatewayUnitOwnerTest extends AgentOnPlayedHost {
  private static final String TOOL = "ibc.service";
  private static final String DISPLAY = "xvfb.service";
  private static final String UNITS =
      "driver: external, external: {units: [ibc.service, xvfb.service]}";
  private static final String STOPPED = " \\[Compose stopped 7 \\d{10}]";
  private static final String RESTARTED = " \\[Compose restarted 7 \\d{10}]";

  private AgentUnit logIn() throws IOException {
    install(UNITS);
    AgentUnit control = host.connect(GATEWAY_AGENT);
    logInAgain(control);
    return control;
  }

  private void logInAgain(AgentUnit control) {
    assertThat(control.ask("stop 1000")).isEqualTo("ok");
    startGateway(control);
    control.awaitLook("running");
    assertThat(List.of(TOOL, DISPLAY)).allMatch(host.systemd::runs);
  }

  @IndependentTest
  void aStopLastsUntilItsOwnerStartsTheUnitAlsoForANewAgent() throws IOException {
    AgentUnit control = logIn();

    host.systemd.stop(TOOL);
    control.awaitLook("failed ibc.service has ended \\[Compose busy 7 0]");
    assertThat(control.ask("stop 1000")).isEqualTo("ok");
    control.awaitLook("stopped" + STOPPED);
    control.kill();
    control.awaitEnd();
    control = host.connect(GATEWAY_AGENT);
    assertThat(control.ask("look")).matches("stopped" + STOPPED);

    host.systemd.start(TOOL);
    assertThat(host.systemd.runs(TOOL)).isFalse();
    assertThat(control.ask("look")).matches("stopped" + RESTARTED);
    logInAgain(control);
  }

  @IndependentTest
  void theEarlierStopOfAUnitThatItNeverMissedMakesNoCrashAStop() throws IOException {
    AgentUnit control = logIn();
    host.systemd.stop(DISPLAY);
    host.systemd.backdateEnd(DISPLAY, Duration.ofMinutes(2));
    assertThat(control.ask("look")).as("during the nightly restart").isEqualTo("running");

    host.systemd.endByItself(TOOL, "signal");

    assertThat(control.ask("look")).isEqualTo("failed ibc.service has failed (signal)");
  }

  @IndependentTest
  void anOperatorsLoginEndsAStop() throws IOException {
    AgentUnit control = logIn();
    host.systemd.stop(TOOL);
    control.awaitLook("failed .*" + STOPPED);

    logInAgain(control);

    assertThat(control.ask("stop 1000")).isEqualTo("ok");
    assertThat(control.ask("look")).as("the node's own stop").isEqualTo("stopped");
  }

  @IndependentTest
  void aRestartLogsNothingInAndIsReported() throws IOException {
    AgentUnit control = logIn();

    for (String unit : List.of(TOOL, DISPLAY)) {
      host.systemd.restart(unit);

      assertThat(host.systemd.runs(unit)).isFalse();
      assertThat(control.ask("look")).matches("failed " + unit + " has ended" + RESTARTED);
      logInAgain(control);
    }
  }

  @IndependentTest
  void theNodeWaitsForASlowRestartOfSeveralUnits() throws IOException {
    AgentUnit control = logIn();
    host.systemd.ignoreStop(TOOL);

    host.systemd.restart(DISPLAY);
    host.systemd.restart(TOOL);
    assertThat(control.ask("look")).isEqualTo("running [Compose busy 7 0]");

    host.systemd.endAtLast(TOOL);
    assertThat(control.ask("look")).matches("failed .*" + RESTARTED);
  }

  @IndependentTest
  void neitherItsOwnEndNorWhatFollowsFromItNorAShutdownIsAStop() throws IOException {
    AgentUnit control = logIn();

    for (String result : List.of("success", "exit-code", "signal", "oom-kill")) {
      host.systemd.endByItself(DISPLAY, result);
      // As StopWhenUnneeded= does.
      host.systemd.stop(TOOL);
      host.systemd.start(DISPLAY);

      assertThat(host.systemd.runs(DISPLAY)).isFalse();
      assertThat(control.ask("look")).as(result).isEqualTo("failed ibc.service has ended");
      logInAgain(control);
    }

    host.systemd.beginShutdown();
    host.systemd.stop(TOOL);
    assertThat(control.ask("look")).isEqualTo("failed ibc.service has ended");
  }
}
