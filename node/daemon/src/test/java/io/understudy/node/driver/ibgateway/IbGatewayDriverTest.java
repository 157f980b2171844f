package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.loop.PlayedHalt;
import io.understudy.node.program.LocalPort;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.spi.AccountSourceContract;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Mode;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver with the stand-in of IB Gateway, its real windows and the simulated broker. */
@SystemTier
class IbGatewayDriverTest {
  private static final Epoch EPOCH = new Epoch(7);
  private static final LoginPermit PERMIT = new LoginPermit("attempt", EPOCH);
  private static final Duration STOP = Duration.ofSeconds(20);
  private static final Duration PROBE_PAUSE = Duration.ofMillis(50);

  @TempDir Path directory;
  private final Lease lease = new Lease();
  private @Nullable PlayedDesktop played;
  private @Nullable IbGatewayDriver opened;

  /** The node leads until the test says otherwise. */
  private static final class Lease implements LeaseGuard {
    private volatile Duration left = Duration.ofSeconds(30);
    private volatile boolean acts = true;

    @Override
    public boolean permits(GatewayId gateway, Epoch epoch) {
      return acts && epoch.equals(EPOCH);
    }

    @Override
    public Duration left(GatewayId gateway) {
      return left;
    }
  }

  /** Hands out codes that the broker accepts, but for the first ones where the test wants that. */
  private final class Codes implements LoginConversation {
    private final List<String> sentences = new ArrayList<>();
    private int wrong;
    private int left = 2;
    private Runnable onProgress = () -> {};

    Codes(int wrong) {
      this.wrong = wrong;
    }

    @Override
    public Secret requestCode(Duration timeout) throws LoginAbandoned {
      if (left-- == 0) {
        throw new LoginAbandoned("no further code");
      }
      String right = ibkr().freshCode();
      return Secret.of(wrong-- > 0 ? "000000" : right);
    }

    @Override
    public void checkEntitled() {}

    @Override
    public void progress(String sentence) {
      sentences.add(sentence);
      onProgress.run();
    }
  }

  private PlayedDesktop ibkr() {
    return requireNonNull(played);
  }

  /** The driver of a program that waits at its login form. */
  private IbGatewayDriver started(String... scenario) throws Exception {
    install(scenario);
    return start();
  }

  private void install(String... scenario) throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    played = PlayedDesktop.install(directory, scenario);
  }

  private IbGatewayDriver driver() throws Exception {
    return new IbGatewayDriver(
        ibkr().settings(),
        InstantSource.system(),
        lease,
        new IbkrLimits(directory, InstantSource.system(), _ -> true),
        new OrderWatch());
  }

  private IbGatewayDriver start() throws Exception {
    IbGatewayDriver driver = driver();
    opened = driver;
    GatewayStatus ready = driver.start();
    assertThat(ready.process()).as(ready.detail()).isEqualTo(ProcessState.LISTENING);
    assertThat(ready.session()).isEqualTo(SessionState.LOGGED_OUT);
    return driver;
  }

  private IbGatewayDriver loggedIn(String... scenario) throws Exception {
    return loggedIn(started(scenario));
  }

  private IbGatewayDriver loggedIn(IbGatewayDriver driver) {
    LoginResult result = driver.login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
    return driver;
  }

  private ImmutableList<ProcessHandle> processes() {
    GatewayFolder folder = new GatewayFolder(directory, new GatewayId("live"));
    return OwnProcesses.find(folder.markers(), folder.pidFile());
  }

  @AfterEach
  void nothingIsLeft() throws Exception {
    if (opened != null) {
      opened.fence(STOP);
      opened.close();
      assertThat(processes()).isEmpty();
    }
    if (played != null) {
      assertThat(played.report().path("violations").asInt())
          .as(played.report().path("violationList").toString())
          .isZero();
      played.close();
    }
  }

  @IndependentTest
  void readingTheAccountShowsAGatewayThatTellsTheTimeAndNoPositions() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ibkr().order("api no-lists");

    assertThatThrownBy(() -> driver.account(() -> true))
        .isInstanceOfSatisfying(
            DriverException.class,
            e -> assertThat(e.kind()).isEqualTo(DriverException.Kind.UNANSWERED));
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  @Test
  void logsInFromTheFormAndClosesTheProgramToLogOut() throws Exception {
    IbGatewayDriver driver = loggedIn();
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
    assertThat(driver.positions())
        .containsExactly(
            new Position(
                PlayedDesktop.ACCOUNT,
                "265598",
                "STK",
                new BigDecimal(100),
                new Instrument("AAPL", "STK", "USD", "", "", "")));
    assertThat(driver.orders(ImmutableSet.of(), () -> true).open()).isEmpty();
    assertThat(driver.account(() -> true).accounts()).hasSize(1);
    assertThat(IbGatewayDriver.picture(directory, "live")).startsWith(0x89, 'P', 'N', 'G');

    driver.logout(STOP);
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);
    assertThat(processes()).isEmpty();
    assertThat(ibkr().report().path("logins").path("succeeded").asInt()).isEqualTo(1);
  }

  @Test
  void aProgramWithoutASessionIsLoggedOutAtOnce() throws Exception {
    started().logout(STOP);
    assertThat(processes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set second-factor-page morph",
        "set connecting dialog",
        "set hyphens yes",
        "set toggles-after 3s",
        "at login show password-notice",
        "at login show unknown",
        "set api-after 6s"
      })
  void copesWithProgramsThatDiffer(String difference) throws Exception {
    assertThat(loggedIn(difference).probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"set wrong-code dialog", "set wrong-code text"})
  void submitsAnotherCodeAfterARefusedOne(String difference) throws Exception {
    LoginResult result = started(difference).login(PERMIT, new Codes(1));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @Test
  void submitsNothingWhileTheClockIsWrong() throws Exception {
    install();
    ibkr().comparesClocks(Duration.ofSeconds(10));
    IbGatewayDriver driver = start();
    ibkr().passes(Duration.ofSeconds(45));
    assertThatThrownBy(driver::trial).hasMessageEndingWith("set the clock");

    LoginResult result = driver.login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.ABANDONED);
    assertThat(result.detail()).contains(" s behind IBKR's").endsWith("set the clock");
    assertThat(driver.probe().brokerClockOffset())
        .hasValueSatisfying(offset -> assertThat(offset).isGreaterThan(Duration.ofSeconds(40)));
    assertThat(ibkr().report().path("logins").path("total").asInt()).isZero();

    ibkr().passes(Duration.ofSeconds(-45));
    driver.trial();
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @Test
  void anOutageIsSeenBeforeTheFirstLogin() throws Exception {
    install();
    ibkr().comparesClocks(Duration.ofSeconds(10));
    IbGatewayDriver driver = start();
    assertThat(driver.reach()).isEqualTo(Reachability.UP);
    ibkr().control("faults", "{\"kind\": \"status\"}");

    assertThat(driver.reach()).isEqualTo(Reachability.OUTAGE);
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.IBKR_AWAY);
    assertThat(ibkr().report().path("submissions").asInt()).isZero();
  }

  @Test
  void saysThatCodesAreRefused() throws Exception {
    LoginResult result = started().login(PERMIT, new Codes(2));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.CODE_REFUSED);
  }

  @Test
  void takesTheSessionFromAnotherLoginAndSaysWhoseItWas() throws Exception {
    IbGatewayDriver driver = started();
    ibkr().rivalLogin();
    Codes codes = new Codes(0);
    List<SessionState> seen = new ArrayList<>();
    codes.onProgress = () -> seen.add(driver.probe().session());
    LoginResult result = driver.login(PERMIT, codes);
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
    assertThat(seen)
        .as("this login takes the session, and nobody has taken it from us")
        .contains(SessionState.UNKNOWN)
        .doesNotContain(SessionState.COMPETING);
    assertThat(codes.sentences)
        .anyMatch(sentence ->
            sentence.contains("from 203.0.113.9, which is not a node of this cluster, since 20"));
  }

  /** Its button would take the session from another login, if there were one. */
  private static void loseTheSession(IbGatewayDriver driver) throws Exception {
    awaitSession(driver, SessionState.NOT_ESTABLISHED);
    assertThatThrownBy(() -> driver.reopen(false))
        .hasMessageContaining("only a login shows")
        .isInstanceOfSatisfying(
            DriverException.class,
            failure -> assertThat(failure.kind()).isEqualTo(DriverException.Kind.PERMANENT));
    assertThat(driver.start().session()).isEqualTo(SessionState.LOGGED_OUT);
  }

  @IndependentTest
  void aLostConnectionIsNoOtherLogin() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ibkr().order("lose-connection");
    loseTheSession(driver);
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  @IndependentTest
  void aSessionThatAnotherLoginTookIsTakenBackOnce() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ibkr().rivalLogin();
    loseTheSession(driver);
    LoginResult retaken = driver.login(PERMIT, new Codes(0));
    assertThat(retaken.kind()).isEqualTo(LoginResult.Kind.SESSION_RETAKEN);
    assertThat(retaken.detail()).contains("from 203.0.113.9, which is not a node of this cluster");
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);

    ibkr().rivalLogin();
    loseTheSession(driver);
    assertLeftAlone(driver);
  }

  @IndependentTest
  void aSessionThatAnotherLoginTookIsLeftToItWhereThatIsWanted() throws Exception {
    played = PlayedDesktop.install(directory);
    ibkr().yields();
    IbGatewayDriver driver = start();
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
    ibkr().rivalLogin();
    loseTheSession(driver);
    assertLeftAlone(driver);

    assertThat(driver.start().session()).isEqualTo(SessionState.LOGGED_OUT);
    assertThat(driver.login(new LoginPermit("retry", EPOCH, true), new Codes(0)).kind())
        .isEqualTo(LoginResult.Kind.SESSION_LEFT);

    assertThat(driver.start().session()).isEqualTo(SessionState.LOGGED_OUT);
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
    assertThat(driver.probe().session())
        .as("an operator has ordered another login")
        .isEqualTo(SessionState.ESTABLISHED);
  }

  /** The handoff names no session, so by itself it would count as a rival's. */
  @IndependentTest
  void aSessionOlderThanOursIsTakenInAnyZoneAndThroughTheHandoff() throws Exception {
    install("set existing-session handoff", "set session-zone America/New_York");
    ibkr().yields();
    IbGatewayDriver driver = loggedIn(start());
    ibkr().passes(Duration.ofMinutes(-30));
    ibkr().rivalLogin();
    ibkr().passes(Duration.ofMinutes(30));
    loseTheSession(driver);

    assertThat(loggedIn(driver).probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  private void assertLeftAlone(IbGatewayDriver driver) {
    int displaced = ibkr().report().path("displacements").asInt();
    LoginResult left = driver.login(PERMIT, new Codes(0));
    assertThat(left.kind()).as(left.detail()).isEqualTo(LoginResult.Kind.SESSION_LEFT);
    assertThat(left.detail()).contains("from 203.0.113.9, which is not a node of this cluster");
    assertThat(ibkr().report().path("displacements").asInt()).isEqualTo(displaced);
  }

  @Test
  void aNodeThatNoLongerLeadsDoesNotTakeTheSessionBack() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ibkr().order("lose-connection");
    awaitSession(driver, SessionState.NOT_ESTABLISHED);
    lease.acts = false;
    assertThatThrownBy(() -> driver.reopen(true))
        .hasMessageContaining("no fresh lease for epoch 7");
  }

  @IndependentTest
  void messagesThatSomebodyMustReadAreForAnOperator() throws Exception {
    LoginResult result = started("at login ask login-messages").login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.MESSAGES_UNREAD);
  }

  @IndependentTest
  void aLockThatHoldsTheLoginUpIsForAnOperator() throws Exception {
    LoginResult result = started("at login ask app-locked").login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.MESSAGES_UNREAD);
    assertThat(result.detail()).startsWith("IB Gateway has locked itself");
  }

  @IndependentTest
  void aLockedProgramServesWhileItsApiAnswers() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ibkr().order("show app-locked");
    GatewayStatus status =
        await("the program is locked")
            .pollInterval(PROBE_PAUSE)
            .until(driver::probe, probed -> probed.detail().contains("locked"));
    assertThat(status.detail()).endsWith("its windows are locked until the next login");
    assertThat(status.session()).isEqualTo(SessionState.ESTABLISHED);

    driver.logout(STOP);
    assertThat(ibkr().report().path("logouts").asInt()).isEqualTo(1);
  }

  /** A program that is killed leaves its session at IBKR. */
  @Test
  void aFenceGivesTheProgramMostOfTheTimeToEndItsSession() throws Exception {
    IbGatewayDriver driver = loggedIn("set logout-after 7s");
    driver.fence(Duration.ofSeconds(12));
    assertThat(ibkr().report().path("logouts").asInt()).isEqualTo(1);
  }

  @Test
  void setsThePortInTheProgramsOwnSettings() throws Exception {
    int standard = Mode.LIVE.ibGatewayPort();
    assumeTrue(LocalPort.isFree(standard), "port " + standard + " is in use on this machine");
    played = PlayedDesktop.installUnset(directory);
    LoginResult result = start().login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @IndependentTest
  void allowsOrdersAndPlansTheDailyRestart() throws Exception {
    var _ = loggedIn();
    assertThat(ibkr().configuration())
        .contains("read-only=false", "restart=true", "time=12\\:05", "morning=true")
        .contains("master-client=10007");
  }

  @IndependentTest
  void inactiveOrdersAreCancelledAndShownButAreNotOpen() throws Exception {
    IbGatewayDriver driver = started();
    ibkr()
        .control(
            "users/" + PlayedDesktop.USER,
            """
            {"orders": [
              {"orderId": 71, "conid": 265598, "status": "Submitted"},
              {"orderId": 72, "conid": 265598, "status": "Inactive"},
              {"orderId": 73, "conid": 265598, "status": "Inactive", "cannot_cancel_order": true}]}
            """);
    var _ = loggedIn(driver);
    assertThat(driver.orders(ImmutableSet.of(), () -> true).open())
        .extracting(WorkingOrder::id)
        .containsExactly("71");

    Cancellation result = PlayedHalt.cancelOrders(driver);

    assertThat(result.sentence()).isEqualTo("2 cancelled, 1 inactive");
    assertThat(result.outcome()).isEqualTo(Cancellation.Outcome.CANCELLED);
    assertThat(ibkr().orders().findValuesAsText("status"))
        .containsExactly("Cancelled", "Cancelled", "Inactive");
  }

  @IndependentTest
  void aUsersMasterClientKeepsItsRoleAndTheExecutionsAreUnknown() throws Exception {
    IbGatewayDriver driver = started("set master-client 0");
    ibkr().control("users/" + PlayedDesktop.USER, AccountSourceContract.TWO_ORDERS);
    ibkr().control("fills/" + PlayedDesktop.USER, AccountSourceContract.FIRST_ORDER);
    var _ = loggedIn(driver);

    assertThat(ibkr().configuration()).contains("master-client=0", "restart=true");
    assertThat(driver.executions(Instant.EPOCH, () -> true)).isEqualTo(Executions.UNKNOWN);
  }

  @IndependentTest
  void aWrongPasswordIsARefusalAlthoughItsTextBeginsLikeAFailedConnection() throws Exception {
    IbGatewayDriver driver = started();
    ibkr().control("users/" + PlayedDesktop.USER, "{\"password\": \"changed\"}");

    LoginResult result = driver.login(PERMIT, new Codes(0));

    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.CREDENTIALS_REFUSED);
  }

  @IndependentTest
  void anExpiredPasswordLocksLoginsWithTheWordsOfIbkr() throws Exception {
    IbGatewayDriver driver =
        started("set password-refusal The password of trader has expired and must be reset.");

    LoginResult result = driver.login(PERMIT, new Codes(0));

    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.LOCKED_OUT);
    assertThat(result.lockedUntil()).as("only an operator ends it").isEmpty();
    assertThat(result.detail()).contains("The password of [user] has expired and must be reset.");
    assertThat(ibkr().report().path("submissions").asInt()).isEqualTo(1);
    assertThat(processes()).isEmpty();
    assertThat(driver.probe().program().orElseThrow().deadlines())
        .as("it was no warning")
        .isEmpty();
  }

  @IndependentTest
  void anOutageIsSeenWithoutAPasswordAndItsRefusalIsAServerFault() throws Exception {
    IbGatewayDriver driver = started();
    assertThat(driver.reach()).as("no server is named yet").isEqualTo(Reachability.UNKNOWN);
    var _ = loggedIn(driver);
    assertThat(driver.reach()).isEqualTo(Reachability.UP);
    ibkr().control("faults", "{\"kind\": \"outage\", \"for\": \"1h\"}");
    awaitSession(driver, SessionState.NOT_ESTABLISHED);

    await("the probe sees the outage").until(() -> driver.reach() == Reachability.OUTAGE);
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.IBKR_AWAY);
    assertThat(ibkr().report().path("submissions").asInt()).as("the first login").isEqualTo(1);

    LoginResult result = driver.login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SERVER_FAULT);
    assertThat(result.detail()).contains("Server disconnected");

    ibkr().control("clock", "{\"offset\": \"2h\"}");
    assertThat(driver.reach()).isEqualTo(Reachability.UP);
  }

  @IndependentTest
  void waitsUntilTheNotificationIsConfirmed() throws Exception {
    install();
    ibkr().secondFactor(SecondFactorKind.PUSH, "{\"kind\": \"push\"}");
    Codes phone = new Codes(0);
    phone.left = 0;
    phone.onProgress =
        () -> {
          if (phone.sentences.getLast().contains("on the phone")) {
            ibkr().control("push/" + PlayedDesktop.USER + "/approve", "");
          }
        };
    LoginResult result = start().login(PERMIT, phone);
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @IndependentTest
  void choosesTheAuthenticatorFromTheListOfDevices() throws Exception {
    install();
    ibkr()
        .secondFactor(
            SecondFactorKind.TOTP,
            "{\"kind\": \"device-chooser\", \"tolerance\": 1, \"secret\": \"%s\"}"
                .formatted(PlayedDesktop.SECRET_TEXT));
    assertThat(loggedIn(start()).probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  @IndependentTest
  void theWeeklyLoginSubmitsNothingWhileTheClockIsWrong() throws Exception {
    install();
    ibkr().comparesClocks(Duration.ofSeconds(10));
    IbGatewayDriver driver = restarting(loggedIn(start()));
    ibkr().passes(Duration.ofDays(8));
    assertThat(driver.login(PERMIT, new Codes(0)).detail()).endsWith("set the clock");
    assertThat(ibkr().report().path("submissions").asInt()).isEqualTo(1);
  }

  @IndependentTest
  void aLoginDuringTheRestartKeepsItsSessionWhereThatIsWanted() throws Exception {
    install();
    ibkr().yields();
    IbGatewayDriver driver = restarting(loggedIn(start()));
    ibkr().rivalLogin();
    assertLeftAlone(driver);
  }

  /** The program has ended for its daily restart, and the core prepares a login. */
  private IbGatewayDriver restarting(IbGatewayDriver driver) throws Exception {
    ibkr().restart();
    awaitSession(driver, SessionState.LOGGED_OUT);
    assertThat(driver.start().process())
        .as("it would log in without a permit")
        .isEqualTo(ProcessState.STOPPED);
    return driver;
  }

  @IndependentTest
  void theDailyRestartNeedsNoSecondFactorAndNoOtherLogin() throws Exception {
    IbGatewayDriver driver = restarting(loggedIn());
    Codes none = new Codes(0);
    none.left = 0;
    LoginResult result = driver.login(PERMIT, none);
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
    assertThat(ibkr().report().path("submissions").asInt()).isEqualTo(1);
  }

  @IndependentTest
  void onceAWeekTheDailyRestartLeadsToAWholeLogin() throws Exception {
    IbGatewayDriver driver = restarting(loggedIn());
    ibkr().passes(Duration.ofDays(8));
    LoginResult result = driver.login(PERMIT, new Codes(0));
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
    assertThat(ibkr().report().path("submissions").asInt()).isEqualTo(2);
  }

  @IndependentTest
  void aNodeThatNoLongerLeadsStartsARestartedProgramLoggedOut() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ibkr().restart();
    awaitSession(driver, SessionState.LOGGED_OUT);
    lease.acts = false;
    assertThat(driver.start().detail()).isEqualTo("IB Gateway waits at its login form");
    lease.acts = true;
    assertThat(driver.login(PERMIT, new Codes(0)).kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
    assertThat(ibkr().report().path("submissions").asInt()).as("a whole login").isEqualTo(2);
  }

  private static void awaitSession(IbGatewayDriver driver, SessionState wanted) {
    var _ =
        await("the session is " + wanted)
            .pollInterval(PROBE_PAUSE)
            .until(driver::probe, status -> status.session() == wanted);
  }

  @Test
  void theAgentClosesTheProgramWhenTheLeaseRunsOut() throws Exception {
    IbGatewayDriver driver = loggedIn();
    ProcessHandle program =
        processes().stream()
            .filter(process -> process.info().command().orElse("").endsWith("java"))
            .findFirst()
            .orElseThrow();
    lease.left = Duration.ofSeconds(3);
    assertThat(program.onExit()).succeedsWithin(STOP);
    assertThat(driver.probe().detail()).startsWith("IB Gateway ended with 0");
  }

  @Test
  void endsAProgramOfAnEarlierRunOfTheDaemon() throws Exception {
    started().close();
    ImmutableList<ProcessHandle> before = processes();
    assertThat(before).hasSize(2);

    IbGatewayDriver next = driver();
    opened = next;
    assertThat(next.probe().process()).isEqualTo(ProcessState.UNKNOWN);
    next.fence(STOP);
    assertThat(before).noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void saysWhyThereIsNoPicture() {
    assertThatThrownBy(() -> IbGatewayDriver.picture(directory, "live"))
        .hasMessageContaining("No daemon answers on");
  }
}
