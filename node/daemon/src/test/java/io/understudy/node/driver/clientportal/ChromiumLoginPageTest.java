package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.testing.LongTier;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The login page in Chromium, which needs the processor for itself: one login after the other. */
@Timeout(120)
@LongTier
final class ChromiumLoginPageTest {
  @TempDir private Path folder;
  private LoginPageWorld world;
  private PlayedIbkr ibkr;

  @BeforeEach
  void startGateway() throws Exception {
    world = LoginPageWorld.open(folder);
    ibkr = world.ibkr();
  }

  @AfterEach
  void endGateway() throws Exception {
    world.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "two-step-form cookie-banner device-chooser",
        "late-password maintenance-notice chooser-continue",
        "chooser-stays"
      })
  void variantsOfThePageAreMastered(String variants) throws Exception {
    LoginTest.assumeInstalled(PlayedIbkr.CHROMIUM);
    for (String variant : Splitter.on(' ').split(variants)) {
      world.variant(variant);
    }

    LoginResult result =
        world.login(
            change ->
                change
                    .browser(PlayedIbkr.CHROMIUM)
                    .timings(LoginPageWorld.preSubmit(Duration.ofMillis(600))),
            new PlayedConversation(ibkr.freshCode()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(world.submissions()).isEqualTo(1);
  }

  @Test
  void browserComesFromTheAddressThatAllCallsComeFrom() throws Exception {
    LoginTest.assumeInstalled(PlayedIbkr.CHROMIUM);
    try (ServerSocket other =
        new ServerSocket(ibkr.gatewayPort(), 1, InetAddresses.forString("::1"))) {
      LoginResult result =
          world.login(
              change -> change.browser(PlayedIbkr.CHROMIUM),
              new PlayedConversation(ibkr.freshCode()));

      assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
      other.setSoTimeout(1);
      assertThatThrownBy(other::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }
}
