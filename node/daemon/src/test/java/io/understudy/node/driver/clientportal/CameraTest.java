package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.testing.SystemTier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pictures of login pages, which hold secrets. */
@Timeout(120)
@SystemTier
final class CameraTest {
  /** Two pages of the same shape. */
  private static final String FIRST = page("123456", "Hello ana</p><p>4711");

  private static final String SECOND = page("654321", "Hello naa</p><p>7114");

  @TempDir private Path folder;

  private static String page(String field, String text) {
    String html =
        "<body><form><input value='%s'></form><p>%s</p><p>Log in</p></body>".formatted(field, text);
    return "data:text/html;base64,"
        + Base64.getEncoder().encodeToString(html.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void hideWhatMayBeSecretAndLeaveThePageAsItIs() throws Exception {
    LoginTest.assumeInstalled(PlayedIbkr.CHROMIUM);
    GatewayCertificate certificate = GatewayCertificate.in(folder, Instant.now(), () -> false);
    try (LoginBrowser browser =
        ChromiumBrowser.start(
            PlayedIbkr.CHROMIUM,
            certificate,
            folder,
            folder.resolve("profile"),
            Duration.ofSeconds(30))) {
      Camera camera = new Camera(browser);
      List<byte[]> pictures = new ArrayList<>();
      for (String page : List.of(FIRST, SECOND)) {
        browser.driver().get(page);
        pictures.add(camera.picture(page.equals(FIRST) ? "ana" : "naa"));
        assertThat(browser.driver().getPageSource()).contains("Hello").doesNotContain("sheet");
      }
      assertThat(pictures.getFirst()).startsWith(0x89, 'P', 'N', 'G');
      assertThat(pictures.getFirst()).isEqualTo(pictures.getLast());

      camera.beginUse();
      assertThatThrownBy(() -> camera.picture("ana")).hasMessageContaining("ask again");
    }
  }

  @Test
  void canBeTakenWhileALoginWaitsForItsCode() throws Exception {
    LoginTest.assumeInstalled(PlayedIbkr.CHROMIUM);
    List<byte[]> pictures = new ArrayList<>();
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver = ibkr.driver(change -> change.browser(PlayedIbkr.CHROMIUM))) {
      var _ = driver.start();
      assertThatThrownBy(driver::picture).hasMessageContaining("No login page is open");
      LoginResult result =
          driver.login(
              LoginTest.PERMIT,
              new PlayedConversation(ibkr.freshCode())
                  .beforeCode(() -> {
                    try {
                      pictures.add(driver.picture());
                    } catch (DriverException e) {
                      throw new AssertionError(e);
                    }
                  }));
      assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
      assertThat(pictures).hasSize(1);
      driver.fence(Duration.ofSeconds(8));
    }
  }
}
