package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.Secret;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the agent leaves open in the stand-in of IB Gateway, and how an operator answers it. */
@LongTier
@Timeout(240)
@SuppressWarnings("NullAway.Init") // Each test begins with start.
class OpenWindowsTest {
  @TempDir Path directory;
  private PlayedDesktop played;
  private IbGatewayDriver driver;

  private void start(String... scenario) throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    played = PlayedDesktop.install(directory, scenario);
    LeaseGuard lease =
        new LeaseGuard() {
          @Override
          public boolean permits(GatewayId gateway, Epoch epoch) {
            return true;
          }

          @Override
          public Duration left(GatewayId gateway) {
            return Duration.ofSeconds(30);
          }
        };
    InstantSource clock = InstantSource.system();
    driver =
        new IbGatewayDriver(
            played.settings(), clock, lease, new IbkrLimits(directory, clock), new OrderWatch());
    driver.start();
  }

  private void logIn() {
    LoginResult result =
        driver.login(
            new LoginPermit("attempt", new Epoch(7)),
            new LoginConversation() {
              @Override
              public Secret requestCode(Duration timeout) {
                return Secret.of(played.freshCode());
              }

              @Override
              public void checkEntitled() {}

              @Override
              public void progress(String sentence) {}
            });
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @AfterEach
  void stop() throws Exception {
    if (driver != null) {
      driver.fence(Duration.ofSeconds(20));
      driver.close();
      played.close();
    }
  }

  /** By the stand-in's own log, as "WINDOW got: BUTTON". */
  private List<String> answers() throws IOException {
    return Files.readAllLines(directory.resolve("ib-gateway/live/settings/launcher.log")).stream()
        .filter(line -> line.contains(" - Window "))
        .map(line -> line.replaceFirst(".* - Window ", ""))
        .toList();
  }

  @Test
  void agreementsAndQuestionsAboutOrdersStayOpenAndShowInTheStatus() throws Exception {
    start();
    logIn();
    for (String window :
        List.of(
            "disclaimer",
            "agreement",
            "order-type-question",
            "advisor-warning",
            "order-confirmation",
            "tip-of-the-day")) {
      played.order("show " + window);
    }
    // The agent has seen the others when it answers the last one.
    await("the tip is closed").until(() -> answers().contains("tip-of-the-day got: Close"));
    assertThat(answers()).containsExactly("tip-of-the-day got: Close");
  }
}
