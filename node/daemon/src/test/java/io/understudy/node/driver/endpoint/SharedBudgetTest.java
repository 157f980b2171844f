package io.understudy.node.driver.endpoint;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.gateway.RequestCount.Outcome;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.settings.gateway.Driver;
import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trading programs and the daemon before a broker that enforces IBKR's limits. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
final class SharedBudgetTest {
  private static final String ACCOUNT = "/v1/api/iserver/account/" + PlayedEndpoint.ACCOUNT;
  private static final String LIST = "/v1/api/iserver/account/orders";
  private static final String SNAPSHOT = "/v1/api/iserver/marketdata/snapshot?conids=";
  private static final String ORDER =
      """
      {"orders": [{"conid": 265598, "side": "BUY", "quantity": 1, "orderType": "LMT", "price": 1,
        "tif": "DAY"}]}
      """;

  @SystemTier
  @BothDrivers
  void refusedSnapshotsAreNoBanAndABanHoldsNoCancellationBack(Driver driver) throws Exception {
    try (PlayedEndpoint played = open(driver)) {
      played.control("limits", "{\"on\": false}");
      String first = place(played);
      String second = place(played);
      String contracts =
          IntStream.range(1000, 1150).mapToObj(Integer::toString).collect(Collectors.joining(","));
      for (int attempt = 0; attempt < 4; attempt++) {
        assertThat(played.ask("GET", SNAPSHOT + contracts, "").statusCode()).isEqualTo(429);
        played.passForLimits(Duration.ofSeconds(2));
      }
      assertThat(played.limits().shutOut()).isEmpty();
      assertThat(cancel(played, first).statusCode()).isEqualTo(200);

      played.control(
          "faults", "{\"kind\": \"status\", \"status\": 429, \"path\": \"/iserver/auth/status\"}");
      for (int probe = 0; probe < 3; probe++) {
        assertThat(state(played)).isEqualTo(SessionState.UNKNOWN);
        played.passForLimits(Duration.ofSeconds(2));
      }
      HttpResponse<String> refusal = played.ask("POST", ACCOUNT + "/orders", ORDER);
      assertThat(refusal.statusCode()).isEqualTo(503);
      assertThat(refusal.body()).contains("IBKR refuses every request");
      assertThat(cancel(played, second).statusCode()).isEqualTo(200);
      assertThat(played.limits().shutOut()).as("after a good answer").isEmpty();
    }
  }

  @SystemTier
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWaitingCancellationOutlastsItsProgramButNotAHalt(boolean halted) throws Exception {
    try (PlayedEndpoint played = open(Driver.WEB_API)) {
      played.control("limits", "{\"on\": false}");
      List<String> rows =
          IntStream.rangeClosed(0, 30).mapToObj("{\"orderId\": %d}"::formatted).toList();
      played.control("users/" + PlayedEndpoint.USER, "{\"orders\": " + rows + "}");
      List<RawProgram> programs = new ArrayList<>();
      while (programs.size() < 30) {
        programs.add(RawProgram.at(played));
        var _ = programs.getLast().ask("GET / HTTP/1.1\r\nHost: relay\r\n\r\n");
      }
      for (int id = 1; id <= 30; id++) {
        try (RawProgram program = programs.get(id - 1)) {
          program.send("DELETE " + ACCOUNT + "/order/" + id + " HTTP/1.1\r\nHost: relay\r\n\r\n");
        }
      }
      Callable<String> book = () -> played.control("GET", "orders/" + PlayedEndpoint.USER, "");
      await("the first ones are sent").until(book, orders -> orders.contains("Cancelled"));
      if (halted) {
        played.gate().shut();
        played.gate().open();
      }

      // It has its turn after all that still wait.
      try (RawProgram last = RawProgram.at(played)) {
        var _ = last.ask("DELETE " + ACCOUNT + "/order/0 HTTP/1.1\r\nHost: relay\r\n\r\n");
      }

      await("orders are left only after a halt")
          .until(book, orders -> orders.contains("Submitted") == halted);
    }
  }

  @SystemTier
  @Test
  void cancellationsThatWaitBehindEachOtherOnOneConnectionOutlastItToo() throws Exception {
    try (PlayedEndpoint played = open(Driver.WEB_API)) {
      played.control("limits", "{\"on\": false}");
      List<String> rows = IntStream.range(0, 8).mapToObj("{\"orderId\": %d}"::formatted).toList();
      played.control("users/" + PlayedEndpoint.USER, "{\"orders\": " + rows + "}");

      try (RawProgram program = RawProgram.at(played)) {
        program.send(
            IntStream.range(0, 8)
                .mapToObj(
                    id -> "DELETE " + ACCOUNT + "/order/" + id + " HTTP/1.1\r\nHost: relay\r\n\r\n")
                .collect(Collectors.joining()));
      }

      await("all are cancelled")
          .until(
              () -> played.control("GET", "orders/" + PlayedEndpoint.USER, ""),
              orders -> orders.contains("Cancelled") && !orders.contains("Submitted"));
    }
  }

  @SystemTier
  @BothDrivers
  void readersOfTheOrdersShareATurnAndOneThatGaveUpUsesNone(Driver driver) throws Exception {
    try (PlayedEndpoint played = open(driver)) {
      var _ = played.session().accounts().positions(played.calls()::bulk, () -> false);
      assertThat(played.ask("GET", LIST, "").statusCode()).isEqualTo(200);
      giveUp(played, LIST + "?filters=filled");
      await().until(() -> count(played, "read", Outcome.ABANDONED) == 1);

      List<CompletableFuture<HttpResponse<String>>> readers =
          Stream.generate(() -> read(played, LIST)).limit(3).toList();

      assertThat(readers).allMatch(reader -> reader.join().statusCode() == 200);
      assertThat(count(played, "read", Outcome.SHARED)).isPositive();
      assertThat(played.session().account(played.calls(), new AbortSignal().begin(), () -> true))
          .matches(reading -> !reading.ordersKnown(), "leaves the list to the programs");
      assertThat(played.report().path("pacingAnswers").asInt()).isZero();
    }
  }

  @SystemTier
  @BothDrivers
  void theDaemonsStatusCallWaitsForTheReplyToAQuestion(Driver driver) throws Exception {
    try (PlayedEndpoint played = open(driver)) {
      played.control("faults", "{\"kind\": \"order-question\"}");
      String question = json(played.ask("POST", ACCOUNT + "/orders", ORDER)).at("/0/id").asText();
      CompletableFuture<SessionState> status =
          CompletableFuture.supplyAsync(() -> state(played), Thread::startVirtualThread);
      await().during(Duration.ofMillis(500)).until(() -> !status.isDone());

      HttpResponse<String> placed =
          played.ask("POST", "/v1/api/iserver/reply/" + question, "{\"confirmed\": true}");

      assertThat(placed.body()).contains("order_id");
      assertThat(status.join()).isEqualTo(SessionState.ESTABLISHED);
    }
  }

  @LongTier
  @BothDrivers
  void fiftyRequestsASecondForAMinuteCauseNoBanAndHoldNoCancellationBack(Driver driver)
      throws Exception {
    try (PlayedEndpoint played = open(driver)) {
      Countdown minute = Countdown.of(Duration.ofMinutes(1));
      CompletableFuture<Void> flood =
          CompletableFuture.runAsync(() -> flood(played, minute), Thread::startVirtualThread);
      int cancellations = 0;
      while (!minute.isOver()) {
        assertThat(state(played)).isEqualTo(SessionState.ESTABLISHED);
        assertThat(cancel(played, place(played)).statusCode()).isEqualTo(200);
        cancellations++;
        var _ = minute.pause(Duration.ofSeconds(2));
      }
      flood.join();

      assertThat(played.report().path("pacingAnswers").asInt()).isZero();
      assertThat(count(played, "read", Outcome.REFUSED)).isPositive();
      assertThat(of(played, "cancellation", Outcome.SENT).waited().dividedBy(cancellations))
          .isLessThan(Duration.ofSeconds(1));
    }
  }

  private static void flood(PlayedEndpoint played, Countdown time) {
    List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
    // On a slow machine, the client would otherwise open more connections than the endpoint takes.
    Semaphore connections = new Semaphore(48);
    while (!time.isOver() && time.pause(Duration.ofMillis(20))) {
      connections.acquireUninterruptibly();
      answers.add(
          read(played, SNAPSHOT + (1000 + answers.size()))
              .whenComplete((_, _) -> connections.release()));
    }
    assertThat(answers).extracting(answer -> answer.join().statusCode()).containsOnly(200, 503);
  }

  private static PlayedEndpoint open(Driver driver) throws Exception {
    PlayedEndpoint played = PlayedEndpoint.open(driver);
    assertThat(played.ask("GET", "/v1/api/iserver/accounts", "").statusCode()).isEqualTo(200);
    return played;
  }

  private static CompletableFuture<HttpResponse<String>> read(
      PlayedEndpoint played, String target) {
    return played.client().sendAsync(played.request("GET", target, ""), BodyHandlers.ofString());
  }

  /** Sends a request, and closes the connection without waiting for the answer. */
  private static void giveUp(PlayedEndpoint played, String target) throws IOException {
    try (Socket socket =
        played.trust().getSocketFactory().createSocket("127.0.0.1", played.port())) {
      String request = "GET " + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    }
  }

  private static String place(PlayedEndpoint played) throws Exception {
    HttpResponse<String> answer = played.ask("POST", ACCOUNT + "/orders", ORDER);
    assertThat(answer.body()).contains("order_id");
    return json(answer).at("/0/order_id").asText();
  }

  private static HttpResponse<String> cancel(PlayedEndpoint played, String order) throws Exception {
    return played.ask("DELETE", ACCOUNT + "/order/" + order, "");
  }

  private static JsonNode json(HttpResponse<String> answer) throws Exception {
    return new ObjectMapper().readTree(answer.body());
  }

  private static SessionState state(PlayedEndpoint played) {
    return played.session().ask(played.calls()).state();
  }

  private static long count(PlayedEndpoint played, String kind, Outcome outcome) {
    return of(played, kind, outcome).requests();
  }

  private static RequestCount of(PlayedEndpoint played, String kind, Outcome outcome) {
    return played.limits().counts().stream()
        .filter(count -> count.kind().equals(kind) && count.outcome() == outcome)
        .findAny()
        .orElseThrow();
  }
}
