package io.understudy.simulator.gateway;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.simulator.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How often a gateway may call, in force unless a test switches it off. */
final class LimitsTest {
  private static final String STATUS = "/v1/api/iserver/auth/status";
  private static final String ORDERS = "/v1/api/iserver/account/orders";
  private static final String ACCOUNTS = "/v1/api/portfolio/accounts";

  private World world;

  @BeforeEach
  void setUp(@TempDir Path folder) throws Exception {
    world = new World(folder);
    world.limits("{\"on\": true}");
  }

  @AfterEach
  void tearDown() {
    world.close();
  }

  private static void call(int times, World.Gateway gateway, String target) {
    for (int call = 0; call < times; call++) {
      assertThat(gateway.get(target).status()).as("call %s", call).isNotEqualTo(429);
    }
  }

  /** A gateway whose calls up to now do not count. */
  private World.Gateway loggedIn(String name) throws Exception {
    world.limits("{\"on\": false}");
    World.Gateway gateway = world.gateway(name);
    gateway.logIn();
    await().until(() -> world.ownCalls(name, "/v1/portal/iserver/accounts") == 1);
    world.limits("{\"on\": true}");
    return gateway;
  }

  private JsonNode shutOut() {
    return world.control("GET", "limits", "").path("shutOut");
  }

  @Test
  void theEleventhCallOfASecondShutsTheAddressOutForFifteenMinutes() throws Exception {
    World.Gateway gateway = world.gateway("a");
    call(10, gateway, STATUS);

    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
    assertThat(shutOut().at("/0/address").asText()).isEqualTo("a");
    world.pass(Duration.ofMinutes(14));
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
    assertThat(gateway.get("/sso/Login").status()).isEqualTo(429);
    world.pass(Duration.ofMinutes(1));
    assertThat(gateway.get(STATUS).status()).isEqualTo(401);
    assertThat(shutOut()).isEmpty();
    assertThat(world.report().path("pacingAnswers").asInt()).isEqualTo(3);
    assertThat(world.report().path("bans").asInt()).isEqualTo(1);
  }

  @Test
  void anySecondCounts() throws Exception {
    World.Gateway gateway = world.gateway("a");
    call(5, gateway, STATUS);
    world.pass(Duration.ofMillis(900));
    call(5, gateway, STATUS);
    world.pass(Duration.ofMillis(100));
    call(5, gateway, STATUS);

    world.pass(Duration.ofMillis(800));
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
  }

  @Test
  void aBrowserMayLoadThePartsOfTheLoginPageAtOnce() throws Exception {
    call(20, world.gateway("a"), "/sso/Login");
  }

  @Test
  void callsWithoutASessionAreCountedByTheirAddress() throws Exception {
    World.Gateway first = world.gatewayAt("198.51.100.7", "a");
    World.Gateway second = world.gatewayAt("198.51.100.7", "b");
    World.Gateway elsewhere = world.gateway("c");
    call(5, first, STATUS);
    call(5, second, STATUS);

    assertThat(second.get(STATUS).status()).isEqualTo(429);
    assertThat(first.get(STATUS).status()).isEqualTo(429);
    assertThat(elsewhere.get(STATUS).status()).isEqualTo(401);
  }

  @Test
  void theAddressesOfOneUserNameAreCountedTogether() throws Exception {
    World.Gateway first = loggedIn("a");
    world.pass(Duration.ofSeconds(30));
    World.Gateway second = loggedIn("b");
    call(5, first, STATUS);
    call(5, second, STATUS);

    assertThat(second.get(STATUS).status()).isEqualTo(429);
    assertThat(shutOut().findValuesAsText("address")).containsExactly("b");
  }

  @Test
  void aSnapshotOfTooManyContractsIsRefusedWithoutABan() throws Exception {
    World.Gateway gateway = loggedIn("a");
    String hundred = "/v1/api/iserver/marketdata/snapshot?conids=1" + ",1".repeat(99);

    HttpResponse refusal = gateway.get(hundred + ",1");

    assertThat(refusal.status()).isEqualTo(429);
    assertThat(refusal.text()).isEqualTo("{\"error\":\"Exceed number of conids\"}");
    assertThat(World.body(gateway.get(hundred))).hasSize(100);
  }

  @Test
  void moreThanFiftyCallsForHistoryInAMinuteAreRefusedWithoutABan() throws Exception {
    World.Gateway gateway = world.gateway("a");
    String history = "/v1/api/iserver/marketdata/history?conid=1&period=1d&bar=1h";
    for (int second = 0; second < 5; second++) {
      call(10, gateway, history);
      world.pass(Duration.ofSeconds(1));
    }

    assertThat(gateway.get(history).status()).isEqualTo(429);
    call(1, gateway, STATUS);
    world.pass(Duration.ofSeconds(55));
    call(10, gateway, history);
  }

  @Test
  void aFaultRefusesTheNextCallsOfAPageWithoutABan() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.control(
        "POST",
        "faults",
        "{\"kind\": \"status\", \"status\": 429, \"path\": \"/iserver/auth\", \"count\": 2}");

    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
    call(1, gateway, ACCOUNTS);
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
    call(1, gateway, STATUS);
  }

  @Test
  void aPageMayBeAskedForAsOftenAsIbkrDocumentsIt() throws Exception {
    World.Gateway gateway = world.gateway("a");
    call(1, gateway, ORDERS);
    call(1, gateway, ACCOUNTS);
    world.pass(Duration.ofSeconds(5));
    call(1, gateway, ORDERS);
    call(1, gateway, "/v1/api/sso/validate");
    world.pass(Duration.ofSeconds(59));
    call(1, gateway, ACCOUNTS);

    assertThat(gateway.get("/v1/api/sso/validate").status()).isEqualTo(429);
  }

  @Test
  void whatTheProgramCallsByItselfBreaksNoLimitAlone() throws Exception {
    String accounts = "/v1/portal/iserver/accounts";
    World.Gateway gateway = loggedIn("a");

    // Six calls each, sso/validate among them, in the same instant of the broker's clock.
    gateway.post("/v1/api/iserver/reauthenticate", "");
    gateway.post("/v1/api/iserver/reauthenticate", "");

    await().until(() -> world.ownCalls("a", accounts) == 3);
    assertThat(world.report().path("pacingAnswers").asInt()).isZero();
  }

  @Test
  void whatTheDaemonDidStandsInTheReport() throws Exception {
    World.Gateway gateway = world.gateway("a");
    assertThat(gateway.getAsDaemon(ACCOUNTS).status()).isEqualTo(401);
    assertThat(gateway.getAsDaemon(ACCOUNTS).status()).isEqualTo(429);
    assertThat(gateway.get(ACCOUNTS).status()).isEqualTo(429);

    JsonNode report = world.report();
    assertThat(report.at("/violationsByPromise/WithinLimits").asInt()).isEqualTo(1);
    assertThat(report.at("/violationList/0/what").asText())
        .isEqualTo(
            "a exceeded /portfolio/accounts once in 5 s: "
                + "daemon /portfolio/accounts, daemon /portfolio/accounts");
    assertThat(report.path("pacingAnswersByCaller").toString())
        .isEqualTo("{\"program\":0,\"daemon\":1,\"client\":1}");
  }

  @Test
  void aTestMayChangeTheLimits() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.limits("{\"perSecond\": 2, \"penalty\": \"3s\"}");
    call(2, gateway, STATUS);
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
    world.pass(Duration.ofSeconds(3));
    call(2, gateway, STATUS);
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);

    world.limits("{\"forgive\": true}");
    call(2, gateway, STATUS);
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);
    world.limits("{\"on\": false}");
    call(3, gateway, STATUS);
  }

  @Test
  void aTestMayShortenAllTimes() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.limits("{\"speed\": 5}");
    call(1, gateway, ORDERS);
    world.pass(Duration.ofSeconds(1));
    call(1, gateway, ORDERS);
    world.pass(Duration.ofMillis(999));
    assertThat(gateway.get(ORDERS).status()).isEqualTo(429);

    world.pass(Duration.ofMinutes(3));
    call(1, gateway, ORDERS);
  }

  @Test
  void aTestMayShutAnAddressOut() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.limits("{\"shutOut\": \"a\"}");

    assertThat(gateway.get("/sso/Login").status()).isEqualTo(429);
    assertThat(world.gateway("b").get("/sso/Login").status()).isEqualTo(200);
  }

  @Test
  void aCallerWithoutANameIsShutOutByTheAddressOfItsConnection() {
    assertThat(World.request(world.brokerAddress(), "POST", STATUS, "").status()).isEqualTo(401);

    world.limits("{\"shutOut\": \"127.0.0.1\"}");

    assertThat(World.request(world.brokerAddress(), "POST", STATUS, "").status()).isEqualTo(429);
  }

  @Test
  void theFaultPacingIsInForceUntilItIsRemoved() throws Exception {
    World.Gateway gateway = world.gateway("a");
    world.limits("{\"on\": false}");
    world.control("POST", "faults", "{\"kind\": \"pacing\", \"perSecond\": 2}");
    call(2, gateway, STATUS);
    assertThat(gateway.get(STATUS).status()).isEqualTo(429);

    world.control("DELETE", "faults/pacing", "");
    call(3, gateway, STATUS);
  }
}
