package io.understudy.simulator.gateway;

import static io.understudy.simulator.gateway.World.ACCOUNT;
import static io.understudy.simulator.gateway.World.PASSWORD;
import static io.understudy.simulator.gateway.World.USER;
import static io.understudy.simulator.gateway.World.body;
import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.simulator.http.Headers;
import io.understudy.simulator.http.HttpCaller;
import io.understudy.simulator.http.HttpResponse;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoginTest {
  private World world;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    world = new World(folder);
  }

  @AfterEach
  void stop() {
    world.close();
  }

  @Test
  void theGatewayOpensTheBrokerageSessionByItselfAndWithCompete() throws Exception {
    World.Gateway gateway = world.gateway("a");
    assertThat(gateway.get("/v1/api/iserver/auth/status").status()).isEqualTo(401);

    gateway.logIn();

    JsonNode status = gateway.status();
    assertThat(status.path("connected").asBoolean()).isTrue();
    assertThat(status.path("competing").asBoolean()).isFalse();
    JsonNode init = world.report().path("initList").path(0);
    assertThat(init.path("compete").asBoolean()).isTrue();
    assertThat(init.path("byItself").asBoolean()).isTrue();
    assertThat(world.report().at("/logins/succeeded").asInt()).isEqualTo(1);
    assertThat(world.ownCalls("a", "/sso/Authenticator")).as("tells of its key").isEqualTo(1);
    world.assertNoViolation();
  }

  @Test
  void theTwoPrefixesAnswerAlike() throws Exception {
    World.Gateway gateway = world.gateway("a");
    gateway.logIn();

    assertThat(body(gateway.get("/v1/portal/iserver/auth/status"))).isEqualTo(gateway.status());
    assertThat(body(gateway.get("/v1/portal/sso/validate")).path("RESULT").asBoolean()).isTrue();
    assertThat(body(gateway.post("/v1/api/tickle", "")).at("/iserver/authStatus"))
        .isEqualTo(gateway.status());
  }

  @Test
  void aLogoutKeepsTheSingleSignOnAndAClearForgetsIt() throws Exception {
    World.Gateway gateway = world.gateway("a");
    gateway.logIn();

    assertThat(body(gateway.post("/v1/api/logout", "")).path("status").asBoolean()).isTrue();
    assertThat(gateway.status().path("authenticated").asBoolean()).isFalse();
    assertThat(gateway.get("/v1/api/sso/validate").status()).isEqualTo(200);

    assertThat(gateway.get("/clear").text()).isEqualTo("cleared");
    assertThat(gateway.get("/v1/api/sso/validate").status()).isEqualTo(401);
  }

  @Test
  void anAddressThatNobodyConfirmedIsRefusedAfterTheLoginSucceeded() throws Exception {
    World.Gateway unconfirmed = world.gateway("a");
    world.control("POST", "addresses", "{\"address\": \"a\", \"confirmed\": false}");
    unconfirmed.passLoginPage();
    await().until(() -> world.ownCalls("a", "/v1/portal/sso/validate") == 3);
    assertThat(unconfirmed.get("/v1/api/iserver/auth/status").status()).isEqualTo(401);
    assertThat(world.report().path("initList")).isEmpty();

    world.pass(Duration.ofSeconds(30));
    world.gateway("b").logIn();

    world.control(
        "POST",
        "addresses",
        "{\"user\": \"" + USER + "\", \"address\": \"a\", \"confirmed\": true}");
    assertThat(unconfirmed.get("/v1/api/iserver/auth/status").status()).isEqualTo(200);
  }

  @Test
  void aCodeIsRefusedTheSecondTimeAndTheJudgeSaysSo() throws Exception {
    World.Gateway first = world.gateway("a");
    first.logIn();
    first.post("/v1/api/logout", "");
    World.Gateway second = world.gateway("b");

    String loginId = second.submitCredentials(PASSWORD).path("loginId").asText();
    JsonNode answer = second.submitCode(loginId, world.code());

    assertThat(answer.path("text").asText()).isEqualTo("Incorrect security code");
    assertThat(world.report().at("/violationsByPromise/OneCodePerStep").asInt()).isEqualTo(1);
    assertThat(world.report().path("violations").asInt()).isEqualTo(1);
    assertThat(world.report().at("/violationList/0/source").asText()).isEqualTo("b");
  }

  @Test
  void aCodeThatIsTooOldIsAcceptedOnlyWithTolerance() throws Exception {
    World.Gateway gateway = world.gateway("a");
    String loginId = gateway.submitCredentials(PASSWORD).path("loginId").asText();
    String old = World.code(world.now().minusSeconds(30));
    assertThat(gateway.submitCode(loginId, old).path("state").asText()).isEqualTo("error");

    world.control(
        "POST",
        "users/" + USER,
        "{\"secondFactor\": {\"kind\": \"totp\", \"tolerance\": 1,"
            + " \"secret\": \"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ\"}}");
    String code = world.code();
    world.pass(Duration.ofSeconds(30));

    assertThat(gateway.submitCode(loginId, code).path("state").asText()).isEqualTo("finished");
  }

  @Test
  void tenRefusalsLockTheUserEvenForTheRightPassword() throws Exception {
    World.Gateway gateway = world.gateway("a");
    for (int attempt = 0; attempt < 10; attempt++) {
      assertThat(gateway.submitCredentials("wrong").path("text").asText())
          .isEqualTo("Invalid username password combination");
    }

    assertThat(gateway.submitCredentials(PASSWORD).path("text").asText())
        .contains("account is locked");
    world.pass(Duration.ofHours(23));
    assertThat(gateway.submitCredentials(PASSWORD).path("state").asText()).isEqualTo("error");
    world.pass(Duration.ofHours(24));
    assertThat(gateway.submitCredentials(PASSWORD).path("state").asText()).isEqualTo("code");
    assertThat(world.report().at("/violationsByPromise/LoginBudget").asInt())
        .as("the fourth to the tenth, two while locked, and one above the budget")
        .isEqualTo(10);
  }

  @Test
  void theWrongModeIsToldAndIsNoFailure() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.control("POST", "users/" + USER, "{\"paper\": true}");

    JsonNode answer = gateway.submitCredentials(PASSWORD);

    assertThat(answer.path("state").asText()).isEqualTo("wrong-mode");
    assertThat(answer.path("text").asText()).contains("select the correct Login mode");
    assertThat(world.control("GET", "users", "").at("/0/failures").asInt()).isZero();
  }

  private void page(String variant, String more) {
    world.control(
        "POST", "faults", "{\"kind\": \"page\", \"variant\": \"" + variant + "\"" + more + "}");
  }

  private int failures() {
    return world.control("GET", "users", "").at("/0/failures").asInt();
  }

  @Test
  void theModeIsCheckedBeforeThePassword() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.control("POST", "users/" + USER, "{\"paper\": true}");

    assertThat(gateway.submitCredentials("wrong").path("state").asText()).isEqualTo("wrong-mode");
  }

  @Test
  void aUserNameWithCapitalsIsRefused() throws Exception {
    World.Gateway gateway = world.gateway("a");
    var login = Map.of("ACTION", "LOGIN", "user", "Ana", "password", PASSWORD, "paper", "false");

    assertThat(gateway.authenticator(login).path("text").asText())
        .isEqualTo("Invalid username password combination");
  }

  @Test
  void rightCredentialsCanBeRefusedOnceForNoReason() throws Exception {
    World.Gateway gateway = world.gateway("a");
    page("spurious-refusal", "");

    assertThat(gateway.submitCredentials(PASSWORD).path("text").asText())
        .isEqualTo("Invalid username password combination");
    assertThat(gateway.submitCredentials(PASSWORD).path("state").asText()).isEqualTo("code");
  }

  @Test
  void refusalsAreWordedAsWanted() throws Exception {
    World.Gateway gateway = world.gateway("a");
    page("refusal-text", ", \"count\": 1");
    assertThat(gateway.submitCredentials("wrong").path("text").asText()).isEqualTo("failed");

    page("refusal-text", ", \"body\": \"Authentication failed\"");
    String loginId = gateway.submitCredentials(PASSWORD).path("loginId").asText();
    assertThat(gateway.submitCode(loginId, "000000").path("text").asText())
        .isEqualTo("Authentication failed");
  }

  @Test
  void anAnswerCanTakeASecond() throws Exception {
    World.Gateway gateway = world.gateway("a");
    page("slow-answers", "");
    long start = System.nanoTime();

    gateway.submitCredentials(PASSWORD);

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(999));
  }

  @Test
  void aServerOutOfReachIsNoFailure() throws Exception {
    World.Gateway gateway = world.gateway("a");
    page("network-error", "");

    assertThat(gateway.submitCredentials("wrong").path("text").asText())
        .isEqualTo("Network connectivity error: Unable to reach server");
    assertThat(failures()).isZero();
  }

  @Test
  void thePageIsEnglishUnlessItFollowsTheBrowser() throws Exception {
    World.Gateway gateway = world.gateway("a");
    assertThat(refusalInGerman(gateway)).isEqualTo("Invalid username password combination");

    page("browser-language", "");

    assertThat(refusalInGerman(gateway)).contains("Benutzername und Passwort");
    assertThat(gateway.submitCredentials("wrong").path("text").asText())
        .isEqualTo("Invalid username password combination");
  }

  private static String refusalInGerman(World.Gateway gateway) throws IOException {
    Headers headers = new Headers();
    headers.set("Accept-Language", "de-DE,de;q=0.9");
    byte[] form = ("ACTION=LOGIN&user=" + USER + "&password=wrong").getBytes(UTF_8);
    HttpResponse answer =
        new HttpCaller(gateway.address(), Optional.of(Duration.ofSeconds(10)))
            .call("POST", "/sso/Authenticator", headers, form);
    return body(answer).path("text").asText();
  }

  @Test
  void aWedgedProgramNeverAnswersAndItsSuccessorDoes() throws Exception {
    World.Gateway wedged = world.gateway("a");
    page("wedged-program", "");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() ->
              new HttpCaller(wedged.address(), Optional.of(Duration.ofMillis(300)))
                  .call(
                      "POST",
                      "/sso/Authenticator",
                      new Headers(),
                      "ACTION=LOGIN&user=ana".getBytes(UTF_8)))
          .isInstanceOf(SocketTimeoutException.class);
    }

    await().until(() -> world.report().path("submissions").asInt() == 2);
    wedged.close();
    await().until(() -> world.control("GET", "gateways", "").isEmpty());

    assertThat(world.gateway("a").submitCredentials(PASSWORD).path("state").asText())
        .isEqualTo("code");
  }

  @Test
  void theCodeOfTheAppIsNotTheOneOfTheTextMessage() throws Exception {
    World.Gateway gateway = world.gateway("a");
    page("chooser-without-app", "");
    String loginId = gateway.submitCredentials(PASSWORD).path("loginId").asText();
    var choice = Map.of("ACTION", "DEVICE", "loginId", loginId, "device", "4.2");
    assertThat(gateway.authenticator(choice).path("prompt").asText()).isEqualTo("Security Code");

    assertThat(gateway.submitCode(loginId, world.code()).path("text").asText())
        .isEqualTo("Incorrect security code");
    assertThat(gateway.submitCode(loginId, "246810").path("state").asText()).isEqualTo("finished");
  }

  @Test
  void aVariantOfThePageCanConcernOneGatewayAlone() throws Exception {
    page("sms", ", \"source\": \"a\"");

    assertThat(world.gateway("a").submitCredentials(PASSWORD).path("prompt").asText())
        .isEqualTo("Security Code");
    assertThat(world.gateway("b").submitCredentials(PASSWORD).path("prompt").asText())
        .isEqualTo("Mobile Authenticator App Code");
  }

  @Test
  void anUnknownVariantIsRefusedWithTheListOfAll() {
    JsonNode answer =
        world.control("POST", "faults", "{\"kind\": \"page\", \"variant\": \"none\"}");

    assertThat(answer.path("error").asText()).startsWith("variant: none").contains("two-step-form");
  }

  @Test
  void aPushWaitsForThePersonAndCountsAsAFailureWhenMissed() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.control("POST", "users/" + USER, "{\"secondFactor\": {\"kind\": \"push\"}}");
    String loginId = gateway.submitCredentials(PASSWORD).path("loginId").asText();
    var poll = Map.of("ACTION", "POLL", "loginId", loginId);
    world.pass(Duration.ofSeconds(170));
    assertThat(gateway.authenticator(poll).path("state").asText()).isEqualTo("push");

    world.control("POST", "push/" + USER + "/approve", "");
    assertThat(gateway.authenticator(poll).path("state").asText()).isEqualTo("finished");

    String missed = gateway.submitCredentials(PASSWORD).path("loginId").asText();
    world.pass(Duration.ofMinutes(3));
    assertThat(
            gateway
                .authenticator(Map.of("ACTION", "POLL", "loginId", missed))
                .path("state")
                .asText())
        .as("the challenge form takes the place of the push")
        .isEqualTo("challenge");
    assertThat(world.control("GET", "users", "").at("/0/failures").asInt()).isEqualTo(1);
  }

  @Test
  void positionsStayCachedUntilTheyAreInvalidated() throws Exception {
    World.Gateway gateway = world.gateway("a");
    gateway.logIn();
    String path = "/v1/api/portfolio/" + ACCOUNT + "/positions/";
    String page = path + "0?waitForSecDef=true";
    JsonNode before = body(gateway.get(page));
    assertThat(before.at("/0/position").decimalValue()).isEqualByComparingTo("100");
    assertThat(body(gateway.get(path + "1"))).isEmpty();

    world.control(
        "POST",
        "positions/" + USER + "/" + ACCOUNT,
        "[{\"conid\": 265598, \"ticker\": \"AAPL\", \"position\": \"90\"}]");

    assertThat(body(gateway.get(page))).isEqualTo(before);
    assertThat(body(gateway.get("/v1/api/portfolio2/" + ACCOUNT + "/positions")).at("/0/position"))
        .hasToString("90");
    gateway.post(path + "invalidate", "");
    assertThat(body(gateway.get(page)).at("/0/position")).hasToString("90");
  }

  @Test
  void ordersNeedAPreflightCall() throws Exception {
    World.Gateway gateway = world.gateway("a");
    gateway.logIn();
    assertThat(gateway.get("/v1/api/iserver/accounts").status()).isEqualTo(200);

    assertThat(body(gateway.get("/v1/api/iserver/account/orders")).path("orders")).isEmpty();
    assertThat(body(gateway.get("/v1/api/iserver/account/orders")).path("orders")).hasSize(1);
  }

  @Test
  void theLocalRoutesAreThoseOfTheGenuineGateway() throws Exception {
    World.Gateway gateway = world.gateway("a");

    HttpResponse root = gateway.get("/");
    assertThat(root.status()).isEqualTo(302);
    assertThat(root.headers().first("Location")).contains("/sso/Login?forwardTo=22&RL=1&ip2loc=US");
    assertThat(gateway.get("/demo/").status()).isEqualTo(200);
    assertThat(gateway.get("/other").headers().first("Location"))
        .contains(world.brokerAddress() + "/other");
    assertThat(gateway.post("/v1/api/iserver/reauthenticate", "").text())
        .isEqualTo("{\"error\":\"not logged in\"}");
    gateway.logIn();
    assertThat(gateway.post("/v1/portal/iserver/reauthenticate?force=true", "").text())
        .isEqualTo("{\"message\":\"triggered\"}");
  }

  @Test
  void theDateOfTheAnswersFollowsTheClockThatIsSet() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.control("POST", "clock", "{\"offset\": \"90s\"}");

    assertThat(gateway.get("/v1/api/tickle").headers().first("Date"))
        .contains("Mon, 05 Jan 2026 12:01:31 GMT");
  }

  @Test
  void aBrokerageSessionWithoutCallsIsDroppedAfterSixMinutes() throws Exception {
    World.Gateway gateway = world.gateway("a");
    gateway.logIn();

    world.pass(Duration.ofMinutes(7));

    await().until(() -> !gateway.status().path("authenticated").asBoolean());
    assertThat(gateway.status().path("connected").asBoolean()).isTrue();
  }
}
