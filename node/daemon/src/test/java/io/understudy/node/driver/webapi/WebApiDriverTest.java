package io.understudy.node.driver.webapi;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.endpoint.PlayedStream;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.simulator.InstallWebApiKeys;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SystemTier
final class WebApiDriverTest {
  private static final LoginPermit PERMIT = new LoginPermit("attempt-1", new Epoch(7));

  private final PlayedWebApi ibkr;
  private final WebApiDriver driver;

  WebApiDriverTest() throws Exception {
    ibkr = PlayedWebApi.open();
    driver = ibkr.driver();
  }

  @BeforeEach
  void start() throws Exception {
    var _ = driver.start();
  }

  @AfterEach
  void close() throws Exception {
    driver.fence(Duration.ofSeconds(5));
    driver.close();
    ibkr.close();
  }

  private LoginResult logIn() {
    return driver.login(PERMIT, new PlayedConversation());
  }

  private LoginResult logInYielding() {
    return driver.login(
        new LoginPermit("attempt-2", PERMIT.epoch(), true), new PlayedConversation());
  }

  @Test
  void aTradingProgramWithoutKeysIsPassedOn() throws Exception {
    assertThat(ask("GET", "/v1/api/iserver/accounts", "").statusCode()).isEqualTo(503);

    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
    await("the session is established").until(() -> driver.probe().usable());

    assertThat(ask("GET", "/v1/api/iserver/accounts", "").body()).contains(PlayedWebApi.ACCOUNT);
    HttpResponse<String> order =
        ask(
            "POST",
            "/v1/api/iserver/account/" + PlayedWebApi.ACCOUNT + "/orders",
            "{\"orders\":[{\"conid\":265598,\"orderType\":\"LMT\",\"side\":\"BUY\",\"tif\":\"DAY\",\"quantity\":1,\"price\":1.5,\"cOID\":\"a\"}]}");
    assertThat(order.body()).contains("Submitted");
    assertThat(
            ask("GET", "/v1/api/iserver/account/orders?accountId=" + PlayedWebApi.ACCOUNT, "")
                .statusCode())
        .isEqualTo(200);
    assertThat(ask("POST", "/v1/api/logout", "").statusCode()).isEqualTo(403);
    assertThat(ask("GET", "/sso/Login", "").statusCode()).isEqualTo(404);
    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
  }

  @Test
  void aTokenRequestWithoutAnAnswerSpendsNoBudgetAndTheProbeSeesTheOutage() throws Exception {
    assertThat(driver.reach()).isEqualTo(Reachability.UP);
    ibkr.control("faults", "{\"kind\": \"outage\"}");
    ibkr.control("clock", "{\"offset\": \"21s\"}");

    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.PAGE_NOT_LOADED);
    assertThat(driver.reach()).isEqualTo(Reachability.OUTAGE);
  }

  @Test
  void anAnswerWithoutATokenIsNoRefusalOfTheKeys() throws Exception {
    ibkr.control(
        "faults", "{\"kind\": \"status\", \"status\": 200, \"body\": \"Back soon\", \"count\": 1}");

    assertThat(logIn())
        .extracting(LoginResult::kind, LoginResult::cause)
        .containsExactly(LoginResult.Kind.PAGE_NOT_LOADED, LoginCause.IBKR);
    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @Test
  void anAddressThatIbkrRefusesDoesNotReachIt() throws Exception {
    ibkr.control("faults", "{\"kind\": \"status\", \"status\": 403}");

    assertThat(driver.reach()).isEqualTo(Reachability.UNREACHABLE);
  }

  @Test
  void aNodeWithoutASessionFindsOutWhenABanBeginsAndWhenItEnds() throws Exception {
    // The request for a token, and then two probes.
    ibkr.control("faults", "{\"kind\": \"status\", \"status\": 429, \"count\": 3}");
    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.PAGE_NOT_LOADED);

    await("the ban is believed").until(() -> driver.probe().shutOutUntil().isPresent());
    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.SHUT_OUT);

    await("the ban has ended").until(() -> driver.probe().shutOutUntil().isEmpty());
    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @Test
  void nothingPassesWhileTheGateIsShut() throws Exception {
    var _ = logIn();
    await("the session is established").until(() -> driver.probe().usable());
    ibkr.gate.shut();

    assertThat(ask("GET", "/", "").statusCode()).isEqualTo(503);
    HttpResponse<String> refusal = ask("GET", "/v1/api/iserver/accounts", "");
    assertThat(refusal.statusCode()).isEqualTo(503);
    assertThat(refusal.headers().firstValue("Retry-After")).isPresent();
    assertThat(driver.probe().usable()).isTrue();
  }

  @Test
  void aClientOfOauth2LogsInAndTrades() throws Exception {
    ibkr.byClient = true;
    LoginResult result = logIn();
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
    await("the session is established").until(() -> driver.probe().usable());

    assertThat(ask("GET", "/v1/api/iserver/accounts", "").body()).contains(PlayedWebApi.ACCOUNT);
    driver.logout(Duration.ofSeconds(5));
    assertThat(ibkr.report().path("violationList").toString()).isEqualTo("[]");
  }

  @Test
  void theTokenOfADayIsRenewedWithoutALogin() throws Exception {
    var _ = logIn();
    await("the session is established").until(() -> driver.probe().usable());
    // The broker would drop a session that was silent for all that time.
    ibkr.control("faults", "{\"kind\": \"stranded-session\"}");

    try (HttpClient client = HttpClient.newBuilder().sslContext(ibkr.trustingContext()).build();
        PlayedStream stream =
            PlayedStream.open(
                client, URI.create("wss://127.0.0.1:" + ibkr.port() + "/v1/api/ws"))) {
      assertThat(stream.next()).contains(PlayedWebApi.USER);
      ibkr.passes(Duration.ofHours(23).plusMinutes(5));
      await("there is another token")
          .until(() ->
              driver.probe().usable()
                  && ibkr.report().path("logins").path("succeeded").asInt() == 2);
      assertThat(stream.nextWith(PlayedStream.END))
          .as("so that the program subscribes again")
          .isEqualTo(PlayedStream.END);
    }
    ibkr.passes(Duration.ofHours(2));

    assertThat(driver.probe().session()).isEqualTo(SessionState.ESTABLISHED);
    assertThat(ask("GET", "/v1/api/iserver/account/orders", "").statusCode()).isEqualTo(200);
    assertThat(ask("GET", "/v1/api/iserver/accounts", "").body()).contains(PlayedWebApi.ACCOUNT);
    assertThat(ibkr.report().path("violationList").toString()).isEqualTo("[]");
  }

  @Test
  void troubleWithTheSessionIsNoFailedLoginAndQuotesIbkr() throws Exception {
    ibkr.control(
        "faults",
        """
        {"kind": "status", "status": 500, "path": "/iserver/auth/ssodh/init", "count": 1,
         "body": "{\\"error\\": \\"failed to generate sso dh token\\"}"}
        """);

    LoginResult result = logIn();

    assertThat(result.kind().verdict()).isEqualTo(LoginAttempt.Verdict.NOT_SUBMITTED);
    assertThat(result.reportsSuccess()).isFalse();
    assertThat(result.detail()).contains("500: failed to generate sso dh token");
    assertThat(logIn().kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  @Test
  void aTradingProgramTakesTheSessionFromNobody() throws Exception {
    var _ = logIn();
    await("the session is established").until(() -> driver.probe().usable());
    ibkr.control("third-party-login/" + PlayedWebApi.USER, "{\"kind\": \"tws\"}");

    var _ = ask("POST", "/v1/api/iserver/auth/ssodh/init", "{\"publish\":true,\"compete\":true}");

    assertThat(driver.probe().session()).isEqualTo(SessionState.COMPETING);
    assertThat(driver.reopen(true).usable()).isTrue();
    ibkr.leads = false;
    assertThatExceptionOfType(DriverException.class)
        .isThrownBy(() -> {
          var _ = driver.reopen(true);
        });
  }

  @Test
  void aLoginThatYieldsGetsTheSessionOnlyWhenTheOtherHasLeft() throws Exception {
    ibkr.control("third-party-login/" + PlayedWebApi.USER, "{\"kind\": \"tws\"}");
    assertThat(logInYielding().kind()).isEqualTo(LoginResult.Kind.SESSION_LEFT);

    ibkr.control("third-party-logout/" + PlayedWebApi.USER, "{}");
    assertThat(logInYielding().kind()).isEqualTo(LoginResult.Kind.SUBMITTED);
    await("the session is established").until(() -> driver.probe().usable());
    assertThat(ibkr.report().path("initList").findValuesAsText("compete")).containsOnly("false");
  }

  @Test
  void keysThatIbkrDoesNotHaveAreRefusedWithTheReason() throws Exception {
    var _ = InstallWebApiKeys.install(ibkr.keys(), "OTHERCONS");

    LoginResult result = logIn();

    assertThat(result.kind()).isEqualTo(LoginResult.Kind.CREDENTIALS_REFUSED);
    assertThat(result.detail()).contains("invalid consumer", "two weeks");
    assertThat(driver.probe().session()).isEqualTo(SessionState.LOGGED_OUT);
  }

  @Test
  void aMissingKeyIsNamedBeforeAnythingIsSent() throws Exception {
    Files.delete(ibkr.keys().resolve("dhparam.pem"));

    LoginResult result = logIn();

    assertThat(result.kind()).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
    assertThat(result.detail()).contains("dhparam.pem: no such file");
    assertThat(ibkr.report().path("submissions").asInt()).isZero();
  }

  private HttpResponse<String> ask(String method, String path, String body, String... headers)
      throws Exception {
    try (HttpClient client = HttpClient.newBuilder().sslContext(ibkr.trustingContext()).build()) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + ibkr.port() + path))
              .method(method, HttpRequest.BodyPublishers.ofString(body));
      for (int i = 0; i < headers.length; i += 2) {
        var _ = request.header(headers[i], headers[i + 1]);
      }
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
