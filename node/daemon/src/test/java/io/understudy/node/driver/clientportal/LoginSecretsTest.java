package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.understudy.node.config.Browser;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Reads all logs of the JVM, so no other login may run beside it. */
@Timeout(120)
@SystemTier
final class LoginSecretsTest {
  @TempDir private Path folder;

  static Stream<Browser> browsers() {
    return Stream.of(PlayedIbkr.HTMLUNIT, PlayedIbkr.CHROMIUM);
  }

  @ParameterizedTest
  @MethodSource("browsers")
  void bundleLogsAndSentencesHoldNoSecret(Browser browser) throws Exception {
    LoginTest.assumeInstalled(browser);
    try (LoginPageWorld world = LoginPageWorld.open(folder)) {
      loginWithoutAnswer(world, browser);
    }
  }

  private static void loginWithoutAnswer(LoginPageWorld world, Browser browser) throws Exception {
    PlayedIbkr ibkr = world.ibkr();
    String code = ibkr.freshCode();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    Level level = root.getLevel();
    root.setLevel(Level.TRACE);
    root.addAppender(log);
    PlayedConversation conversation =
        new PlayedConversation(code).beforeCode(() -> silenceTheLoginService(ibkr));
    LoginResult result;
    try {
      result =
          world.login(
              change -> change.browser(browser).timings(LoginPageWorld.shortAnswer()),
              conversation);
    } finally {
      root.detachAppender(log);
      root.setLevel(level);
    }

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.NO_ANSWER);
    assertThat(conversation.checks()).as("the code was submitted").isEqualTo(2);
    StringBuilder said = new StringBuilder(result.detail()).append(conversation.sentences());
    for (ILoggingEvent event : List.copyOf(log.list)) {
      said.append(event.getFormattedMessage()).append(event.getThrowableProxy());
    }
    try (Stream<Path> files = Files.list(world.bundleOf(result))) {
      for (Path file : files.toList()) {
        said.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    assertThat(said.toString()).doesNotContain(code);
    PlayedIbkr.secrets().forEach(secret -> assertThat(said.toString()).doesNotContain(secret));
    assertThat(world.bundleOf(result).resolve("page.txt"))
        .content()
        .doesNotContain(PlayedIbkr.USER);
    assertThat(world.bundleOf(result).resolve("elements.txt"))
        .content()
        .doesNotContain(PlayedIbkr.USER);
  }

  private static void silenceTheLoginService(PlayedIbkr ibkr) {
    try {
      ibkr.fault("{\"kind\": \"hang\", \"path\": \"/sso/Authenticator\"}");
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
