package io.understudy.simulator.gateway;

import static io.understudy.simulator.gateway.World.ACCOUNT;
import static io.understudy.simulator.gateway.World.USER;
import static io.understudy.simulator.gateway.World.body;
import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TradingTest {
  private static final String ORDERS = "/v1/api/iserver/account/" + ACCOUNT + "/orders";
  private static final String ORDER =
      "{\"orders\": [{\"conid\": 265598, \"orderType\": \"LMT\", \"side\": \"BUY\", \"tif\": \"GTC\","
          + " \"quantity\": 5, \"price\": 190, \"cOID\": \"own-1\"}]}";
  private static final String CONFIRMED = "{\"confirmed\": true}";

  private World world;
  private World.Gateway gateway;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    world = new World(folder);
    gateway = world.gateway("a");
    gateway.logIn();
    gateway.get("/v1/api/iserver/accounts");
  }

  @AfterEach
  void stop() {
    world.close();
  }

  @Test
  void anOrderIsAcceptedOnceForEachOwnId() {
    assertThat(body(gateway.post(ORDERS, ORDER)).at("/0/order_status").asText())
        .isEqualTo("Submitted");
    assertThat(gateway.post(ORDERS, ORDER).text()).contains("own-1 is already registered");
  }

  @Test
  void anOrderOfAnEngineAfterOneOfItsSuccessorIsAViolation() {
    for (String reference : List.of("1@old", "2@old", "1@new", "by-hand", "2@new")) {
      gateway.post(ORDERS, ORDER.replace("own-1", reference));
    }
    assertThat(world.report().path("violations").asInt(-1)).isZero();

    gateway.post(ORDERS, ORDER.replace("own-1", "3@old"));
    gateway.post(ORDERS, ORDER.replace("own-1", "3@new"));

    assertThat(world.report().at("/violationsByPromise/SingleEngine").asInt()).isOne();
    assertThat(world.report().at("/violationList/0/what").asText())
        .isEqualTo("the order 3@old came after one of the engine new");
  }

  @Test
  void aRecordedOrderThatTheNextInstanceRepeatsIsAViolation() throws Exception {
    for (String reference : List.of("once-1@old", "once-2@old", "once-2@new", "once-3@new")) {
      gateway.post(ORDERS, ORDER.replace("own-1", reference));
    }

    assertThat(world.report().at("/violationsByPromise/NoWorseThanReboot").asInt()).isOne();
  }

  @Test
  void theStreamTellsAllOrdersOfTheDay() throws Exception {
    gateway.post(ORDERS, ORDER);

    try (Stream stream = new Stream(gateway.address())) {
      stream.send("sor+{\"days\":7}");
      await().until(() -> stream.messages("sor").size() == 1);
      assertThat(stream.messages("sor").getFirst().path("args")).hasSize(2);
    }
  }

  @Test
  void theStreamReportsEachChangeOfAnOrderUntilItIsToldToStop() throws Exception {
    try (Stream stream = new Stream(gateway.address())) {
      stream.send("sor");
      await().until(() -> stream.messages("sor").size() == 1);

      String id = body(gateway.post(ORDERS, ORDER)).at("/0/order_id").asText();
      world.control("POST", "fills/" + USER, "{\"orderId\": " + id + "}");
      stream.send("uor+{}");
      stream.awaitAllSent();
      gateway.post(ORDERS, ORDER.replace("own-1", "own-2"));
      stream.awaitAllSent();

      assertThat(stream.messages("sor").stream().skip(1))
          .map(message ->
              message.findValuesAsText("order_ref") + " " + message.findValuesAsText("status"))
          .containsExactly("[own-1] [Submitted]", "[own-1] [Filled]");
    }
  }

  @Test
  void theListGivesAnOrdersAveragePriceAsText() {
    String id = body(gateway.post(ORDERS, ORDER)).at("/0/order_id").asText();
    String fill = "{\"orderId\": %s, \"quantity\": 1, \"price\": \"%s\"}";
    world.control("POST", "fills/" + USER, fill.formatted(id, "100.25"));
    world.control("POST", "fills/" + USER, fill.formatted(id, "100.75"));

    assertThat(world.control("GET", "orders/" + USER, "").findValues("avgPrice"))
        .singleElement()
        .satisfies(price -> assertThat(price.textValue()).isEqualTo("100.50"));
  }

  @Test
  void theStreamRepeatsTicksOfTheSubscribedContract() throws Exception {
    try (Stream stream = new Stream(gateway.address())) {
      stream.send("smd+265598+{\"fields\":[\"31\"]}");
      await().until(() -> stream.messages("smd+265598").size() > 1);
      assertThat(stream.messages("smd+265598").getFirst().path("31").asDouble()).isPositive();
    }
  }

  @Test
  void anArchiveTakesOnlyEndedOrdersWithoutAListedExecution() {
    for (String reference : List.of("old", "executed")) {
      String id =
          body(gateway.post(ORDERS, ORDER.replace("own-1", reference))).at("/0/order_id").asText();
      world.control("POST", "fills/" + USER, "{\"orderId\": " + id + "}");
    }
    gateway.post(ORDERS, ORDER.replace("own-1", "working"));
    gateway.post(ORDERS, ORDER.replace("own-1", "newest"));

    JsonNode archived = world.control("POST", "archive/" + USER, "{\"keep\": 1}");

    assertThat(archived.path("orders").findValuesAsText("reference")).containsExactly("old");
    assertThat(archived.path("executions").findValuesAsText("reference")).containsExactly("old");
    assertThat(world.control("GET", "book/" + USER, "").findValuesAsText("reference"))
        .contains("executed", "working", "newest")
        .doesNotContain("old");
  }

  @Test
  void theIdsOfOneSecondDoNotAscend() {
    List<JsonNode> last = new ArrayList<>();
    await()
        .until(() -> {
          for (int i = 0; i < 2; i++) {
            world.control("POST", "manual-trades/" + USER, "{\"conid\": 265598, \"quantity\": 1}");
          }
          last.clear();
          world
              .control("POST", "archive/" + USER, "{\"keep\": 0}")
              .path("executions")
              .forEach(last::add);
          return last.stream()
                  .map(fill -> Instant.parse(fill.path("time").asText()).getEpochSecond())
                  .distinct()
                  .count()
              == 1;
        });

    assertThat(last.get(1).path("id").asText()).isLessThan(last.get(0).path("id").asText());
  }

  @Test
  void noExecutionIdRepeatsAfterAnArchive() {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      world.control("POST", "manual-trades/" + USER, "{\"conid\": 265598, \"quantity\": 1}");
      ids.addAll(world.control("POST", "archive/" + USER, "{\"keep\": 0}").findValuesAsText("id"));
    }

    assertThat(ids).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void anOrderIsChangedAndItsFillsAreListedWithThoseMadeByHand() {
    String id = body(gateway.post(ORDERS, ORDER)).at("/0/order_id").asText();
    String change = ORDERS.replace("orders", "order/" + id);
    String wanted = "{\"quantity\": 7, \"price\": 2.5}";
    assertThat(body(gateway.post(change, wanted)).at("/0/order_id").asText()).isEqualTo(id);
    world.control("POST", "fills/" + USER, "{\"orderId\": " + id + "}");
    world.control(
        "POST",
        "manual-trades/" + USER,
        """
        {"conid": 5, "ticker": "SPY", "assetClass": "OPT", "expiry": "20270115", "strike": 500,
         "putOrCall": "P", "quantity": -2, "price": 3}
        """);

    assertThat(gateway.post(change, wanted).text()).contains("doesn't exist");
    gateway.get("/v1/api/iserver/account/trades");
    assertThat(body(gateway.get("/v1/api/iserver/account/trades")))
        .map(trade -> texts(trade, "side", "size", "price", "order_ref"))
        .containsExactly("B 7.0 2.5 own-1", "S 2 3 ");
    String positions =
        ORDERS.replace("iserver/account", "portfolio").replace("orders", "positions");
    assertThat(body(gateway.get(positions + "/0?waitForSecDef=true")))
        .filteredOn(row -> row.path("conid").asInt() == 5)
        .map(row -> texts(row, "ticker", "assetClass", "expiry", "strike", "putOrCall", "position"))
        .containsExactly("SPY OPT 20270115 500 P -2");
  }

  private static String texts(JsonNode row, String... fields) {
    return String.join(" ", List.of(fields).stream().map(name -> row.path(name).asText()).toList());
  }

  @Test
  void theEndOfTheDayEndsTheLogin() {
    assertThat(gateway.get("/v1/api/iserver/accounts").status()).isEqualTo(200);
    world.control("POST", "end-of-day/" + USER, "");
    assertThat(gateway.get("/v1/api/iserver/accounts").status()).isEqualTo(401);
  }

  @Test
  void aSubscriptionEndsWithTheBrokerageSession() throws Exception {
    try (Stream stream = new Stream(gateway.address())) {
      stream.send("sor+{}");
      stream.awaitAllSent();

      openAnotherBrokerageSession();
      gateway.post(ORDERS, ORDER);
      stream.awaitAllSent();

      assertThat(stream.messages("sor")).hasSize(1);
    }
  }

  @Test
  void anOrderIsPlacedWhenItsQuestionIsConfirmed() {
    String reply = "/v1/api/iserver/reply/" + question();

    assertThat(gateway.post(reply, "{\"confirmed\": \"true\"}").status()).isEqualTo(500);
    assertThat(gateway.post(reply, CONFIRMED).text()).contains("Submitted");
    assertThat(gateway.post(reply, CONFIRMED).text()).contains("reply id not found");
  }

  @Test
  void anyOtherRequestVoidsAQuestion() {
    String beforeAnOrder = question();
    String beforeALook = question();
    gateway.status();

    assertThat(gateway.post("/v1/api/iserver/reply/" + beforeAnOrder, CONFIRMED).status())
        .isEqualTo(503);
    assertThat(gateway.post("/v1/api/iserver/reply/" + beforeALook, CONFIRMED).status())
        .isEqualTo(503);
    assertThat(world.report().path("voidedQuestions").asInt()).isEqualTo(2);
    assertThat(world.control("GET", "orders/" + USER, "").toString()).doesNotContain("own-1");
  }

  @Test
  void aQuestionIsSuppressedUntilAResetOrTheEndOfTheBrokerageSession() {
    String suppress = "/v1/api/iserver/questions/suppress";
    gateway.post(suppress, "{\"messageIds\": [\"o163\"]}");
    gateway.post(suppress + "/reset", "");
    assertThat(question()).isNotEmpty();

    gateway.post(suppress, "{\"messageIds\": [\"o163\"]}");
    assertThat(gateway.post(ORDERS, ORDER.replace("own-1", "own-2")).text()).contains("Submitted");

    openAnotherBrokerageSession();
    assertThat(question()).isNotEmpty();
  }

  @Test
  void aForgetfulSessionAcceptsTheIdOfAnEarlierOneAndListsOnlyWhatStillWorks() {
    world.control("POST", "faults", "{\"kind\": \"forgetful-sessions\"}");
    gateway.post(ORDERS, ORDER);
    String filled =
        body(gateway.post(ORDERS, ORDER.replace("own-1", "own-2"))).at("/0/order_id").asText();
    world.control("POST", "fills/" + USER, "{\"orderId\": " + filled + "}");
    assertThat(gateway.post(ORDERS, ORDER).text()).contains("already registered");

    openAnotherBrokerageSession();

    gateway.get("/v1/api/iserver/account/orders");
    assertThat(gateway.get("/v1/api/iserver/account/orders").text())
        .contains("own-1")
        .doesNotContain("own-2");
    assertThat(gateway.get("/v1/api/iserver/account/order/status/" + filled).status())
        .isEqualTo(503);
    assertThat(gateway.post(ORDERS, ORDER).text()).contains("Submitted");
  }

  @Test
  void anOrderWhoseAnswerIsDroppedIsPlaced() {
    world.control("POST", "faults", "{\"kind\": \"answer-dropped\", \"count\": 1}");

    // The gateway program never answers such a call, so it is not waited for.
    try (HttpClient client = HttpClient.newHttpClient()) {
      var answer =
          client.sendAsync(
              HttpRequest.newBuilder(gateway.address().resolve(ORDERS))
                  .POST(BodyPublishers.ofString(ORDER))
                  .build(),
              BodyHandlers.discarding());
      await().until(() -> world.control("GET", "orders/" + USER, "").toString().contains("own-1"));
      assertThat(gateway.post(ORDERS, ORDER).text()).contains("already registered");
      assertThat(answer).isNotDone();
      client.shutdownNow();
    }
  }

  @Test
  void anOrderWhoseAnswerIsDelayedIsPlacedAndAnswered() {
    world.control("POST", "faults", "{\"kind\": \"answer-delayed\", \"delay\": \"300ms\"}");
    long start = System.nanoTime();

    assertThat(gateway.post(ORDERS, ORDER).text()).contains("Submitted");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(300));
  }

  /** Sends the order while IBKR asks questions; returns the id of the question, if one came. */
  private String question() {
    world.control("POST", "faults", "{\"kind\": \"order-question\"}");
    return body(gateway.post(ORDERS, ORDER)).at("/0/id").asText();
  }

  private void openAnotherBrokerageSession() {
    world.control("POST", "third-party-logout/" + USER, "");
    gateway.post("/v1/api/iserver/auth/ssodh/init", "{\"publish\": true}");
    gateway.get("/v1/api/iserver/accounts");
  }

  @Test
  void anAccountIsWorthItsCashAndItsPositions() {
    world.control("POST", "users/" + USER, "{\"cash\": {\"" + ACCOUNT + "\": \"25000.50\"}}");
    world.control(
        "POST",
        "positions/" + USER + "/" + ACCOUNT,
        "[{\"conid\": 1, \"position\": \"10\", \"mktPrice\": \"200\"},"
            + " {\"conid\": 2, \"position\": \"-5\", \"mktPrice\": \"100\"}]");

    JsonNode summary = body(gateway.get("/v1/api/portfolio/" + ACCOUNT + "/summary"));
    assertThat(summary.at("/netliquidation/amount").asDouble()).isEqualTo(26_500.5);
    assertThat(summary.at("/netliquidation/currency").asText()).isEqualTo("USD");
    assertThat(summary.at("/grosspositionvalue/amount").asDouble()).isEqualTo(2_500);
    assertThat(summary.at("/totalcashvalue/amount").asDouble()).isEqualTo(25_000.5);
  }

  @Test
  void theStreamTellsOfADisplacementInBinaryFrames() throws Exception {
    try (Stream stream = new Stream(gateway.address())) {
      await().until(() -> stream.messages("sts").size() == 1);
      assertThat(stream.messages("system").getFirst().path("success").asText()).isEqualTo(USER);
      assertThat(stream.messages("sts").getFirst().at("/args/authenticated").asBoolean()).isTrue();

      world.control("POST", "third-party-login/" + USER, "");

      await().until(() -> stream.messages("sts").size() == 2);
      JsonNode displaced = stream.messages("sts").getLast().path("args");
      assertThat(displaced.path("authenticated").asBoolean()).isFalse();
      assertThat(displaced.path("competing").asBoolean()).isTrue();
      assertThat(stream.textFrames).isEmpty();
    }
  }

  @Test
  void withoutALoginTheStreamOpensAndIsSilent() throws Exception {
    gateway.get("/clear");

    try (Stream stream = new Stream(gateway.address())) {
      stream.send("tic");
      assertThat(stream.received).isEmpty();
    }
  }

  /** A client of the WebSocket; the JDK's, so that ours is checked against another one. */
  private static final class Stream implements WebSocket.Listener, AutoCloseable {
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<String> textFrames = new CopyOnWriteArrayList<>();
    private final StringBuilder partial = new StringBuilder();
    private final HttpClient client = HttpClient.newHttpClient();
    private final WebSocket socket;

    Stream(URI server) throws Exception {
      URI address = URI.create("ws://" + server.getAuthority() + "/v1/api/ws");
      socket = client.newWebSocketBuilder().buildAsync(address, this).get(10, TimeUnit.SECONDS);
    }

    void send(String text) throws Exception {
      var _ = socket.sendText(text, true).get(10, TimeUnit.SECONDS);
    }

    /** Waits until the broker has read all that was sent, and all that it had to say has come. */
    void awaitAllSent() throws Exception {
      int before = messages("tic").size();
      send("tic");
      await().until(() -> messages("tic").size() > before);
    }

    List<JsonNode> messages(String topic) {
      return received.stream()
          .map(World::read)
          .filter(message -> message.path("topic").asText().equals(topic))
          .toList();
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      textFrames.add(data.toString());
      from.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
      partial.append(UTF_8.decode(data));
      if (last) {
        received.add(partial.toString());
        partial.setLength(0);
      }
      from.request(1);
      return null;
    }

    @Override
    public void close() {
      socket.abort();
      client.shutdownNow();
    }
  }
}
