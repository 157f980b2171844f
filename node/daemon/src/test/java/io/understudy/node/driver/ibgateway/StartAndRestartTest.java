package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.node.spi.ProgramRestart;
import io.understudy.node.spi.Secret;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the real program is reported to start, restart and close, with the stand-in's windows. */
@LongTier
class StartAndRestartTest {
  private static final LoginPermit PERMIT = new LoginPermit("attempt", new Epoch(7));
  private static final Duration STOP = Duration.ofSeconds(20);

  private static final String[] DECLARED_TIME = {"time=12\\:05", "morning=true"};

  private static final LeaseGuard LEADING =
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

  @TempDir Path directory;
  private @Nullable PlayedDesktop played;
  private @Nullable IbGatewayDriver opened;

  private PlayedDesktop ibkr() {
    return requireNonNull(played);
  }

  private IbGatewayDriver driver() {
    return requireNonNull(opened);
  }

  private void install(String... scenario) throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    played = PlayedDesktop.install(directory, scenario);
  }

  private void start() throws Exception {
    opened =
        new IbGatewayDriver(
            ibkr().settings(),
            InstantSource.system(),
            LEADING,
            new IbkrLimits(directory, InstantSource.system(), _ -> true),
            new OrderWatch());
    var _ = driver().start();
  }

  private LoginResult login() {
    return driver()
        .login(
            PERMIT,
            new LoginConversation() {
              @Override
              public Secret requestCode(Duration timeout) {
                return Secret.of(ibkr().freshCode());
              }

              @Override
              public void checkEntitled() {}

              @Override
              public void progress(String sentence) {}
            });
  }

  private void logIn() {
    LoginResult result = login();
    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(driver().probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  private void loggedIn(String... scenario) throws Exception {
    install(scenario);
    start();
    logIn();
  }

  /** Returns what the core would have seen until then. */
  private List<ProcessState> awaitEnd() throws Exception {
    List<ProcessState> seen = new ArrayList<>();
    await("the program has ended")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(250))
        .until(() -> seen.add(driver().probe().process()) && seen.contains(ProcessState.STOPPED));
    var _ = driver().start();
    return seen;
  }

  private int submissions() {
    return ibkr().report().path("submissions").asInt();
  }

  @AfterEach
  void end() throws Exception {
    if (opened != null) {
      opened.fence(STOP);
      opened.close();
    }
    if (played != null) {
      int violations = played.report().path("violations").asInt();
      played.close();
      assertThat(violations).isZero();
    }
  }

  @Test
  void theProgramReadsItsOwnSettingsWithTheOptionsOfItsInstallation() throws Exception {
    loggedIn();
    await("the settings are saved").until(() -> !ibkr().configuration().isEmpty());
    driver().logout(STOP);

    var _ = driver().start();

    assertThat(ibkr().configuration()).contains("restart=true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1s", "7s"})
  void aRestartThatShowsTheFormKeepsItsSession(String form) throws Exception {
    loggedIn("set restart-form " + form);
    ibkr().restart();
    var _ = awaitEnd();

    logIn();

    assertThat(submissions()).isEqualTo(1);
  }

  /** The core would replace a program that hangs, and its token would be lost. */
  @Test
  void aProgramThatClosesSlowlyForItsRestartDoesNotHang() throws Exception {
    loggedIn("set restart-closing 8s");
    var _ = Thread.ofVirtual().start(ibkr()::restart);

    // One poll may come before the agent has reported the window, and one as the program ends.
    assertThat(awaitEnd()).filteredOn(ProcessState.STARTING::equals).hasSizeLessThan(5);
    logIn();

    assertThat(submissions()).isEqualTo(1);
  }

  /** In another zone, the stand-in would not restart at the time that it is given. */
  @Test
  void aRestartOnRequestComesByTheDeclaredZoneAndKeepsTheSession() throws Exception {
    install("set restart-timer yes", "set restart-closing 2s");
    ibkr().declaresZone("Asia/Kathmandu");
    start();
    logIn();
    assertThat(directory.resolve("ib-gateway/live/settings/jts.ini"))
        .content()
        .contains("TimeZone=Asia/Kathmandu");

    // Once the program closes, it is too late to call the restart off.
    driver()
        .restart()
        .orElseThrow()
        .run(PERMIT.epoch(), () -> !driver().probe().detail().contains("closing for its restart"));
    var _ = awaitEnd();
    logIn();

    assertThat(submissions()).isEqualTo(1);
    assertThat(ibkr().configuration()).contains(DECLARED_TIME);
  }

  @Test
  void aRestartThatIsCalledOffLeavesTheDeclaredTime() throws Exception {
    loggedIn();
    ProgramRestart restart = driver().restart().orElseThrow();

    assertThatThrownBy(() -> restart.run(PERMIT.epoch(), this::hasDeclaredTime))
        .isInstanceOf(DriverException.class);

    assertThat(ibkr().configuration()).contains(DECLARED_TIME);
    assertThat(driver().probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  private boolean hasDeclaredTime() {
    try {
      String saved = ibkr().configuration();
      return !saved.contains("time=") || Stream.of(DECLARED_TIME).allMatch(saved::contains);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aPlannedLogoutWaitsForAProgramThatClosesSlowly() throws Exception {
    loggedIn("set logout-after 12s");

    driver().logout(Duration.ofSeconds(30));

    assertThat(ibkr().report().path("logouts").asInt()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"form", "dialog"})
  void aPushThatIbkrEndsFirstIsMissed(String expiry) throws Exception {
    install("set push-expiry " + expiry);
    ibkr().secondFactor(SecondFactorKind.PUSH, "{\"kind\": \"push\"}");
    start();

    LoginResult result = atThePush(() -> ibkr().passes(Duration.ofSeconds(181)));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SECOND_FACTOR_MISSED);
    assertThat(result.detail()).startsWith("The login ended before its second factor");
  }

  @Test
  void aLoginGoesOnAfterATapInTheLastSeconds() throws Exception {
    install("set api-after 9s");
    ibkr().pushTimeout(Duration.ofSeconds(8));
    ibkr().secondFactor(SecondFactorKind.PUSH, "{\"kind\": \"push\"}");
    start();

    LoginResult result =
        atThePush(() -> ibkr().control("push/" + PlayedDesktop.USER + "/approve", ""));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
  }

  /** Logs in, and acts when the driver has begun to wait for the phone. */
  private LoginResult atThePush(Runnable act) {
    PlayedConversation conversation = new PlayedConversation();
    CompletableFuture<LoginResult> login =
        CompletableFuture.supplyAsync(() -> driver().login(PERMIT, conversation));
    await("the push").until(() -> conversation.tap() == Tap.AWAITED);
    act.run();
    return login.join();
  }

  @Test
  void aPasskeyIsAskedForOnceAndAwaitedLikeAPush() throws Exception {
    install();
    ibkr().secondFactor(SecondFactorKind.PASSKEY, "{\"kind\": \"passkey\"}");
    start();

    CompletableFuture<LoginResult> login = CompletableFuture.supplyAsync(() -> login());
    await("the login has ended")
        .until(() -> {
          ibkr().control("push/" + PlayedDesktop.USER + "/approve", "");
          return login.isDone();
        });

    assertThat(login.join().kind()).as(login.join().detail()).isEqualTo(Kind.SUBMITTED);
  }

  @Test
  void aPasskeyThatNoAuthenticatorConfirmsCountsAsAFailedLogin() throws Exception {
    install();
    ibkr().secondFactor(SecondFactorKind.PASSKEY, "{\"kind\": \"passkey\"}");
    start();

    LoginResult result = login();

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SECOND_FACTOR_MISSED);
    assertThat(result.detail()).startsWith("No authenticator on this node");
  }

  @Test
  void aPasskeyThatIsNotConfiguredIsForAnOperator() throws Exception {
    install();
    ibkr().secondFactor(SecondFactorKind.TOTP, "{\"kind\": \"passkey\"}");
    start();

    LoginResult result = login();

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.FACTOR_UNSUPPORTED);
    assertThat(result.detail()).contains("second-factor: passkey", "web-api");
  }

  @Test
  void anExpiredTokenLeadsToAWholeLoginAfterASlowRestart() throws Exception {
    loggedIn("set restart-form 5s");
    ibkr().passes(Duration.ofDays(7));
    ibkr().restart();
    var _ = awaitEnd();

    logIn();

    assertThat(submissions()).isEqualTo(2);
  }
}
