package io.understudy.node.driver.clientportal;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.endpoint.Endpoint;
import io.understudy.node.driver.endpoint.PlayedStream;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Turn;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A session after its login: kept, lost, opened again, ended. */
@Timeout(120)
@SystemTier
final class SessionTest {
  private static final Duration END = Duration.ofSeconds(8);

  @TempDir private Path folder;
  private PlayedIbkr ibkr;
  private Endpoint endpoint;
  private ClientPortalDriver driver;

  @BeforeEach
  void startGateway() throws Exception {
    ibkr = PlayedIbkr.open(folder);
    endpoint = ibkr.endpoint();
    driver = ibkr.driver(UnaryOperator.identity(), endpoint);
    var _ = driver.start();
  }

  @AfterEach
  void fenceGateway() throws Exception {
    driver.fence(END);
    driver.close();
    JsonNode report = ibkr.report();
    ibkr.close();
    assertThat(report.path("pacingAnswers").asInt())
        .as("calls beyond IBKR's limits: %s", report.path("violationList"))
        .isZero();
  }

  @IndependentTest
  void takenSessionIsSeenAsCompetingAndTakenBackOnlyByReopen() throws Exception {
    logIn();
    ibkr.control("POST", "third-party-login/" + PlayedIbkr.USER, "{\"kind\": \"tws\"}");

    assertThat(driver.probe().session()).isEqualTo(SessionState.COMPETING);
    assertThat(driver.probe().session()).isEqualTo(SessionState.COMPETING);

    assertThat(driver.reopen(true).session()).isEqualTo(SessionState.ESTABLISHED);
    assertThat(driver.probe().usable()).isTrue();
  }

  @IndependentTest
  void loginThatYieldsGetsTheSessionOnlyWhenTheOtherHasLeft() throws Exception {
    LoginPermit yields = new LoginPermit("attempt-2", LoginTest.PERMIT.epoch(), true);
    ibkr.control("POST", "third-party-login/" + PlayedIbkr.USER, "{\"kind\": \"tws\"}");
    assertThat(driver.login(yields, new PlayedConversation(ibkr.freshCode())).kind())
        .isEqualTo(Kind.SESSION_LEFT);
    await().until(() -> driver.probe().process() == ProcessState.STOPPED);

    ibkr.control("POST", "third-party-logout/" + PlayedIbkr.USER, "{}");
    assertThat(driver.login(yields, new PlayedConversation(ibkr.freshCode())).kind())
        .isEqualTo(Kind.SUBMITTED);
    assertThat(driver.probe().usable()).isTrue();
    assertThat(ibkr.report().path("initList").findValuesAsText("compete")).containsOnly("false");
  }

  @IndependentTest
  void loginThatYieldsEndsItsProgramWithoutAClearAnswer() throws Exception {
    LoginPermit yields = new LoginPermit("attempt-2", LoginTest.PERMIT.epoch(), true);
    ibkr.control("POST", "third-party-login/" + PlayedIbkr.USER, "{\"kind\": \"tws\"}");
    ibkr.fault("{\"kind\": \"status\", \"path\": \"/iserver/auth/ssodh/init\"}");

    assertThat(driver.login(yields, new PlayedConversation(ibkr.freshCode())).kind())
        .isEqualTo(Kind.SESSION_LEFT);
    await().until(() -> driver.probe().process() == ProcessState.STOPPED);
  }

  @IndependentTest
  void silentIbkrIsUnknownAndTheGatewayCanStillBeFenced() throws Exception {
    logIn();
    ibkr.fault("{\"kind\": \"hang\"}");

    assertThat(driver.probe().process()).isEqualTo(ProcessState.LISTENING);
    assertThat(driver.probe().session()).isEqualTo(SessionState.UNKNOWN);
    assertThat(driver.reach()).isEqualTo(Reachability.UNREACHABLE);
    assertThatThrownBy(() -> driver.reopen(true))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("no answer within");

    long before = System.nanoTime();
    driver.fence(END);
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(5));
    assertThat(driver.probe().harmless()).isTrue();
  }

  @IndependentTest
  void logoutAfterABurstOfReadsLeavesRoomForTheNextLeadersLogin() throws Exception {
    logIn();
    GatewayId gateway = ibkr.settings().gateway();
    for (int read = 0; read < 5; read++) {
      Turn turn =
          ibkr.limits()
              .await(gateway, "GET", "/v1/api/trsrv/stocks", Optional.empty(), () -> false);
      ((Turn.Granted) turn).close();
    }
    // The reads then count for longer than the gateway program needs to end.
    ibkr.passForLimits(Duration.ofSeconds(-8));

    driver.logout(END);

    assertThat(ibkr.limits().awaitRoomForNextLeader(gateway, Countdown.of(Duration.ZERO))).isTrue();
  }

  @IndependentTest
  void logoutThatIbkrDoesNotConfirmSaysSoAndLeavesNoGateway() throws Exception {
    logIn();
    ibkr.fault("{\"kind\": \"hang\"}");

    assertThatThrownBy(() -> driver.logout(END))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("did not confirm the logout")
        .hasMessageContaining("cleared and ended");
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);
  }

  @IndependentTest
  void aBanOutlastsTheSessionAndEndsWhenIbkrAnswersAgain() throws Exception {
    logIn();
    ibkr.fault("{\"kind\": \"status\", \"status\": 429}");
    GatewayStatus first = driver.probe();
    assertThat(first.session()).isEqualTo(SessionState.UNKNOWN);
    assertThat(first.shutOutUntil()).as("one refusal is no ban").isEmpty();
    await().until(() -> driver.probe().shutOutUntil().isPresent());
    assertThat(driver.probe().detail()).contains("too many (429)");
    assertThatThrownBy(driver::positions).hasMessageContaining("IBKR refuses every request");

    assertThatThrownBy(() -> driver.logout(END))
        .hasMessageContaining("did not confirm the logout (status 429)");
    GatewayStatus stopped = driver.start();
    assertThat(stopped.harmless()).isTrue();
    assertThat(stopped.shutOutUntil()).isPresent();
    assertThat(submit().kind()).isEqualTo(Kind.SHUT_OUT);

    ibkr.noFaults();
    ibkr.passForLimits(Duration.ofSeconds(30));
    assertThat(driver.probe().shutOutUntil()).isEmpty();
  }

  @IndependentTest
  void aProgramThatLeftALoginUnansweredIsStartedAnewBeforeTheNextOne() throws Exception {
    ibkr.fault("{\"kind\": \"page\", \"variant\": \"wedged-program\"}");
    assertThat(submit().kind()).isEqualTo(Kind.NO_ANSWER);

    assertThat(submit().kind()).isEqualTo(Kind.SUBMITTED);
  }

  @IndependentTest
  void aProgramThatBroughtTheEmptyFormBackIsStartedAnewBeforeTheNextLogin() throws Exception {
    Path pidFile = ibkr.stateDirectory().resolve("client-portal/live/gateway.pid");
    ibkr.fault("{\"kind\": \"page\", \"variant\": \"empty-form-after-password\"}");
    assertThat(submit().kind()).isEqualTo(Kind.FORM_RETURNED);
    String former = Files.readString(pidFile);
    ibkr.noFaults();

    assertThat(submit().kind()).isEqualTo(Kind.SUBMITTED);
    assertThat(Files.readString(pidFile)).isNotEqualTo(former);
  }

  @IndependentTest
  void theSingleSignOnIsNotAskedForSoonAfterTheGatewayProgramDidSo() {
    assertThat(submit().kind()).isEqualTo(Kind.SUBMITTED);

    IbkrLimits.Request validation =
        new IbkrLimits.Request(
            ibkr.settings().gateway(), "/v1/api/sso/validate", IbkrLimits.Urgency.URGENT);
    assertThat(ibkr.limits().await(validation, Duration.ofSeconds(3), () -> false))
        .as("IBKR allows it once a minute")
        .isInstanceOf(Turn.Refused.class);
  }

  @IndependentTest
  void whereNothingIsUpTheSingleSignOnIsAskedWhetherItHasEnded() throws Exception {
    logIn();
    // Time passes below for the limits of the driver only.
    ibkr.control("POST", "limits", "{\"on\": false}");
    for (String page : List.of("/iserver/auth/status", "/v1/api/tickle")) {
      ibkr.fault(
          """
          {"kind": "status", "status": 200, "path": "%s",
           "body": "{\\"authenticated\\": false, \\"connected\\": false, \\"competing\\": false}"}
          """
              .formatted(page));
    }
    assertThat(driver.probe().session()).isEqualTo(SessionState.NOT_ESTABLISHED);

    ibkr.fault("{\"kind\": \"status\", \"status\": 401, \"path\": \"/sso/validate\"}");
    ibkr.passForLimits(Duration.ofMinutes(2));
    assertThat(driver.probe().session()).isEqualTo(SessionState.LOGGED_OUT);
  }

  @IndependentTest
  void serverErrorsAreUnknown() throws Exception {
    logIn();
    ibkr.fault("{\"kind\": \"status\", \"status\": 503, \"path\": \"/iserver/auth/status\"}");
    ibkr.fault("{\"kind\": \"status\", \"status\": 503, \"path\": \"/tickle\"}");

    assertThat(driver.probe().session()).isEqualTo(SessionState.UNKNOWN);
    assertThat(driver.probe().detail()).contains("503");
  }

  @IndependentTest
  void gatewayThatHangsIsStartingAndUnknownAndStartsAnew() throws Exception {
    logIn();
    String source = ibkr.stateDirectory().resolve("client-portal/live/run").toRealPath().toString();
    ibkr.control("POST", "gateways", "{\"source\": \"" + source + "\", \"fault\": \"hang\"}");

    assertThat(driver.reach())
        .as("before a probe has seen the hang")
        .isEqualTo(Reachability.UNKNOWN);
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STARTING);
    assertThat(driver.probe().session()).isEqualTo(SessionState.UNKNOWN);

    assertThat(driver.start().session()).isEqualTo(SessionState.LOGGED_OUT);
    assertThat(driver.probe().process()).isEqualTo(ProcessState.LISTENING);
  }

  @IndependentTest
  void gatewayThatDiedIsStoppedAndStartsAgain() throws Exception {
    logIn();
    String source = ibkr.stateDirectory().resolve("client-portal/live/run").toRealPath().toString();
    ibkr.control("POST", "gateways", "{\"source\": \"" + source + "\", \"fault\": \"exit 3\"}");
    await().until(() -> driver.probe().process() == ProcessState.STOPPED);
    assertThat(driver.probe().detail()).contains("ended with 3");

    assertThat(driver.start().session()).isEqualTo(SessionState.LOGGED_OUT);
  }

  @IndependentTest
  void loginThatLeadsToNoBrokerageSessionIsNotEstablished() throws Exception {
    ibkr.fault("{\"kind\": \"never-authenticated\"}");
    assertThat(submit().kind()).isEqualTo(Kind.SUBMITTED);

    assertThat(driver.probe().session()).isEqualTo(SessionState.NOT_ESTABLISHED);
  }

  @IndependentTest
  void sessionThatDoesNotStartByItselfIsOpenedWithoutCompeting() throws Exception {
    ibkr.user("{\"sessionStart\": \"explicit\"}");
    assertThat(submit().kind()).isEqualTo(Kind.SUBMITTED);
    assertThat(driver.probe().session()).isEqualTo(SessionState.NOT_ESTABLISHED);

    assertThat(driver.reopen(false).session()).isEqualTo(SessionState.ESTABLISHED);
  }

  @IndependentTest
  void loginAfterWhichEveryCallIsRefusedIsLoggedOut() throws Exception {
    ibkr.fault("{\"kind\": \"login-then-401\"}");
    assertThat(submit().kind()).isEqualTo(Kind.SUBMITTED);

    assertThat(driver.probe().session()).isEqualTo(SessionState.LOGGED_OUT);
    assertThat(driver.reopen(true).session()).isEqualTo(SessionState.LOGGED_OUT);
  }

  @IndependentTest
  void positionsOfManyPagesAreAllRead() throws Exception {
    logIn();
    ibkr.fault("{\"kind\": \"small-pages\"}");
    StringBuilder rows = new StringBuilder("[");
    for (int row = 1; row <= 95; row++) {
      rows.append(row == 1 ? "" : ",")
          .append("{\"conid\": ")
          .append(1000 + row)
          .append(", \"position\": \"")
          .append(row)
          .append(".5\"}");
    }
    ibkr.positions(rows.append("]").toString());

    assertThat(driver.positions()).hasSize(95);

    ibkr.positions("[]");
    assertThat(driver.positions()).as("read anew, not from a cache").isEmpty();
  }

  @IndependentTest
  void anAdvisorsPositionsAreThoseOfTheClientsToo() throws Exception {
    ibkr.user(
        """
        {"accounts": ["F7654321", "U1000001", "U1000002"], "positions": {
          "F7654321": [],
          "U1000001": [{"conid": 265598, "position": "100", "mktPrice": "200.5"}],
          "U1000002": [{"conid": 8314, "position": "0.2537", "mktPrice": "200"}]}}
        """);
    logIn();

    assertThat(driver.positions())
        .extracting(Position::account)
        .containsExactly("U1000001", "U1000002");
  }

  @IndependentTest
  void tradingProgramsSeeTheProgramsCertificateAlsoWhileItIsDown() throws Exception {
    logIn();
    endpoint.listen();
    String address = "://localhost:" + endpoint.address().orElseThrow().getPort();
    HttpRequest accounts =
        HttpRequest.newBuilder(URI.create("https" + address + "/v1/api/iserver/accounts")).build();
    GatewayCertificate own =
        GatewayCertificate.kept(new RunDirectory(ibkr.settings()).certificate(), Instant.now())
            .orElseThrow();
    try (HttpClient program = HttpClient.newBuilder().sslContext(own.clientContext()).build()) {
      assertThat(program.send(accounts, HttpResponse.BodyHandlers.ofString()).body())
          .contains(PlayedIbkr.ACCOUNT);
      try (PlayedStream stream =
          PlayedStream.open(program, URI.create("wss" + address + "/v1/api/ws"))) {
        assertThat(stream.next()).contains(PlayedIbkr.USER);
      }

      driver.fence(END);

      assertThat(program.send(accounts, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(503);
    }
  }

  @IndependentTest
  void openOrdersCountOnceIbkrHasLoadedThem() throws Exception {
    ibkr.user("{\"orders\": [{\"orderId\": 1, \"status\": \"Submitted\"}]}");
    logIn();
    var _ = driver.positions();

    assertThat(driver.orders(ImmutableSet.of(), () -> true).open()).hasSize(1);
    assertThat(driver.listsOrders()).isTrue();
    ibkr.gate.shut();
    assertThat(driver.listsOrders()).as("a shut gate does not wait for the list").isFalse();
  }

  @IndependentTest
  void theAccountIsReadAfterAReconciliation() throws Exception {
    logIn();
    ibkr.user("{\"cash\": {\"" + PlayedIbkr.ACCOUNT + "\": \"1000.50\"}}");
    ibkr.user("{\"orders\": [{\"orderId\": 1, \"status\": \"Submitted\"}]}");
    ibkr.positions(
        "[" + position("1", "10", "20", "USD") + "," + position("2", "-5", "10", "USD") + "]");
    assertThatThrownBy(() -> driver.account(() -> true))
        .hasMessageContaining("by a reconciliation");

    assertThat(driver.positions()).hasSize(2);
    AccountFigures figures = driver.account(() -> true).accounts().getFirst();
    assertThat(figures.account()).isEqualTo(PlayedIbkr.ACCOUNT);
    assertThat(figures.currency()).isEqualTo("USD");
    assertThat(figures.netLiquidation()).isEqualByComparingTo("1150.50");
    assertThat(figures.grossExposure().orElseThrow()).isEqualByComparingTo("250");
    assertThat(figures.netExposure().orElseThrow()).isEqualByComparingTo("150");

    await().until(() -> account().ordersKnown());
    ibkr.user(
        "{\"orders\": [{\"orderId\": 1, \"status\": \"Filled\"},"
            + " {\"orderId\": 2, \"status\": \"Inactive\"}]}");
    await().until(() -> account().orders().equals(new OrderCounts(1, 1, 1)));

    ibkr.positions("[" + position("1", "10", "20", "EUR") + "]");
    var _ = driver.positions();
    assertThat(driver.account(() -> true).accounts().getFirst().grossExposure())
        .as("euros are no dollars")
        .isEmpty();
  }

  private AccountReading account() {
    try {
      return driver.account(() -> true);
    } catch (DriverException e) {
      throw new AssertionError(e);
    }
  }

  private static String position(String conid, String quantity, String price, String currency) {
    return "{\"conid\": %s, \"position\": \"%s\", \"mktPrice\": \"%s\", \"currency\": \"%s\"}"
        .formatted(conid, quantity, price, currency);
  }

  @IndependentTest
  void paperAccountIsRefusedWhereLiveIsConfigured() throws Exception {
    logIn();
    ibkr.user("{\"paper\": true}");

    assertThatThrownBy(driver::positions)
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("paper account and live is configured");
  }

  @IndependentTest
  void positionsWithoutASessionAreRefused() {
    assertThatThrownBy(driver::positions)
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("401");
  }

  private LoginResult submit() {
    return driver.login(LoginTest.PERMIT, new PlayedConversation(ibkr.freshCode()));
  }

  private void logIn() {
    LoginResult result = submit();
    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    await().until(() -> driver.probe().usable());
  }
}
