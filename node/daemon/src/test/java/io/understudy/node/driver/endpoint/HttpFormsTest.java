package io.understudy.node.driver.endpoint;

import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.understudy.node.driver.endpoint.RawProgram.Read;
import io.understudy.settings.gateway.Driver;
import io.understudy.testing.SystemTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The forms that requests and answers may take, with a server that records what reaches it. */
@Timeout(120)
@SystemTier
final class HttpFormsTest {
  private static final String API = "/v1/api/iserver/";
  private static final String ORDERS = API + "account/U1/orders";
  private static final String ORDER = "{\"orders\":[{\"conid\":1,\"cOID\":\"a\"}]}";
  private static final String GET = get(API + "accounts", "");
  private static final int LARGE_BYTES = 4_300_000;

  /** What has reached the server. */
  private record Seen(String target, Map<String, List<String>> headers, String body) {}

  private final List<Seen> seen = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final List<AutoCloseable> toClose = new ArrayList<>();
  private final HttpServer server;

  HttpFormsTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void close() throws Exception {
    released.complete(true);
    for (AutoCloseable each : toClose.reversed()) {
      each.close();
    }
    server.stop(0);
  }

  @BothDrivers
  void theUsualFormsOfARequestArePassedOn(Driver driver) throws Exception {
    PlayedEndpoint played = open(driver, PlayedEndpoint.SETTINGS);
    RawProgram program = connect(played);

    String chunks =
        "9\r\n%s\r\n%x\r\n%s\r\n0\r\n\r\n"
            .formatted(ORDER.substring(0, 9), ORDER.length() - 9, ORDER.substring(9));
    assertThat(program.ask(post("Transfer-Encoding: chunked\r\n") + chunks).body())
        .isEqualTo(ORDER);
    assertThat(program.ask(sized(gzip(ORDER), "Content-Encoding: gzip\r\n")).body())
        .isEqualTo(ORDER);
    assertThat(seen.getLast().headers()).doesNotContainKey("Content-encoding");

    program.send(post("Expect: 100-continue\r\nContent-Length: " + ORDER.length() + "\r\n"));
    assertThat(program.readHead()).startsWith("HTTP/1.1 100");
    for (int i = 0; i < ORDER.length(); i++) {
      program.send(ORDER.substring(i, i + 1));
    }
    assertThat(program.read().body()).isEqualTo(ORDER);

    played.passForLimits(Duration.ofSeconds(2));
    program.send(sized("1", "") + "HEAD" + GET.substring(3) + sized("2", ""));
    assertThat(program.read().body()).as("three at once").isEqualTo("1");
    assertThat(program.readHead()).startsWith("HTTP/1.1 200");
    assertThat(program.read().body()).isEqualTo("2");

    String old = "GET " + API + "accounts HTTP/1.0\r\n";
    assertThat(program.ask(old + "Connection: keep-alive\r\n\r\n").head()).contains("keep-alive");
    assertThat(program.ask(old + "\r\n").status()).isEqualTo(200);
    assertThat(program.ends()).isTrue();
  }

  @BothDrivers
  void aQueryArrivesAsItWasTypedWhereThatIsValid(Driver driver) throws Exception {
    RawProgram program = connect(open(driver, PlayedEndpoint.SETTINGS));
    String valid = API + "secdef/search?conids=1,2&a=BRK%20B&b=BRK+B&c[]=1";

    assertThat(program.ask(get(valid + "&x=a|b&y=5%", "")).status()).isEqualTo(200);

    assertThat(seen.getLast().target()).isEqualTo(valid + "&x=a%7Cb&y=5%25");
  }

  @BothDrivers
  void whatIsRefusedIsExplained(Driver driver) throws Exception {
    PlayedEndpoint played = open(driver, PlayedEndpoint.SETTINGS);
    RawProgram program = connect(played);
    String large = " ".repeat(1_100_000);
    String chunk = "%x\r\n%s\r\n0\r\n\r\n".formatted(large.length(), large);

    assertRefused(program.ask(sized(large, "")), 413, "1 MiB");
    assertRefused(program.ask(post("Transfer-Encoding: chunked\r\n") + chunk), 413, "1 MiB");
    assertRefused(program.ask(sized(gzip(large), "Content-Encoding: gzip\r\n")), 400, "1 MiB");
    assertRefused(program.ask(sized(ORDER, "Content-Encoding: br\r\n")), 415, "gzip");
    assertRefused(
        program.ask(post("Expect: 100-continue\r\nContent-Length: 10000000\r\n")), 413, "1 MiB");
    assertRefused(connect(played).ask(get(API + "1,".repeat(4500), "")), 414, "8 KiB");
    assertRefused(
        connect(played).ask(get(API, "A: " + "a".repeat(17_000) + "\r\n")), 431, "16 KiB");
    assertRefused(connect(played).ask("hello\r\n\r\n"), 400, "not valid HTTP");
    try (RawProgram plain =
        new RawProgram(new Socket(InetAddress.getLoopbackAddress(), played.port()))) {
      assertRefused(plain.ask(GET), 400, "https://");
    }
    assertThat(seen).isEmpty();
  }

  @BothDrivers
  void answersKeepTheirHeadersAndMayBeCompressedOrLarge(Driver driver) throws Exception {
    PlayedEndpoint played = open(driver, PlayedEndpoint.SETTINGS);
    RawProgram program = connect(played);

    Read moved = program.ask(get(API + "moved", "Cookie: api=1\r\nX-Own: 2\r\n"));
    assertThat(moved.status()).isEqualTo(302);
    assertThat(moved.head()).contains("Location: /there", "Set-Cookie: a=1", "Set-Cookie: b=2");
    assertThat(seen.getLast().headers())
        .containsEntry("Cookie", List.of("api=1"))
        .containsEntry("X-own", List.of("2"));

    Read packed = program.ask(get(API + "packed", "Accept-Encoding: br, gzip\r\n"));
    assertThat(seen.getLast().headers()).containsEntry("Accept-encoding", List.of("gzip"));
    assertThat(packed.head()).contains("Content-Encoding: gzip");
    assertThat(packed.body()).isEqualTo(gzip(ORDER));

    assertThat(program.ask(get(API + "large", "")).body().equals(large())).isTrue();
    assertThat(program.ask(GET).status()).as("on the same connection").isEqualTo(200);
  }

  @Test
  void aLargeAnswerThatBreaksOffNeverLooksComplete() throws Exception {
    RawProgram program = connect(open(Driver.CLIENT_PORTAL, PlayedEndpoint.SETTINGS));

    assertThatIOException().isThrownBy(() -> program.ask(get(API + "large-broken", "")));
  }

  /** The JDK's client sends a read again in this situation. */
  @Test
  void anOrderIsNotSentAgainWhenAKeptConnectionBreaks() throws Exception {
    RawProgram program = connect(open(Driver.CLIENT_PORTAL, PlayedEndpoint.SETTINGS));
    assertThat(program.ask(GET).status()).isEqualTo(200);

    Read answer = program.ask(sized(ORDER, "").replace("U1", "dropped"));

    assertRefused(answer, 502, "whether IBKR has the request is not known");
    assertThat(seen).extracting(Seen::body).containsOnlyOnce(ORDER);
  }

  @Test
  void theGatewayProgramGetsEveryPathAndMethod() throws Exception {
    RawProgram program = connect(open(Driver.CLIENT_PORTAL, PlayedEndpoint.SETTINGS));
    List<String> targets = List.of("/", "/demo/", "/sso/Login?RL=1", "/v1/portal//one/user/");

    for (String target : targets) {
      assertThat(program.ask("OPTIONS" + get(target, "").substring(3)).status()).isEqualTo(200);
    }

    assertThat(seen).extracting(Seen::target).isEqualTo(targets);
  }

  @BothDrivers
  void manyLargeRequestsAreRefusedAndAnOrderStillPasses(Driver driver) throws Exception {
    PlayedEndpoint played = open(driver, PlayedEndpoint.SETTINGS);
    String body = " ".repeat(1_000_000);
    String large = sized(body, "").replace(ORDERS, API + "slow");
    List<RawProgram> waiting = List.of(connect(played), connect(played));
    for (RawProgram each : waiting) {
      each.send(large);
    }
    await("both are at the server").until(() -> seen.size() == 2);
    RawProgram program = connect(played);

    assertRefused(program.ask(large), 503, "too many large requests");
    assertThat(program.ask(sized(ORDER, "")).body()).isEqualTo(ORDER);

    released.complete(true);
    for (RawProgram each : waiting) {
      assertThat(each.read().status()).isEqualTo(200);
    }
    assertThat(program.ask(large).status()).as("the memory is free again").isEqualTo(200);
  }

  @BothDrivers
  void idleConnectionsMakeRoomOnlyWhenItIsNeeded(Driver driver) throws Exception {
    PlayedEndpoint played =
        open(
            driver,
            new EndpointSettings(
                PlayedEndpoint.GATEWAY, Optional.empty(), Optional.empty(), true, 4));
    RawProgram busy = connect(played);
    busy.send(get(API + "slow", ""));
    await("it is at the server").until(() -> seen.size() == 1);
    RawProgram older = connect(played);
    RawProgram idle = connect(played);
    played.passForLimits(Duration.ofHours(1));
    assertThat(idle.ask(GET).status()).isEqualTo(200);
    assertThat(older.ask(GET).status()).as("there was room").isEqualTo(200);
    played.passForLimits(Duration.ofHours(1));

    assertThat(connect(played).ask(GET).status()).isEqualTo(200);

    assertThat(idle.ends()).isTrue();
    assertThat(older.ask(GET).status()).isEqualTo(200);
    released.complete(true);
    assertThat(busy.read().status()).isEqualTo(200);
  }

  @BothDrivers
  void aBusyConnectionEndsWithItsAnswerWhileRoomIsNeeded(Driver driver) throws Exception {
    PlayedEndpoint played =
        open(
            driver,
            new EndpointSettings(
                PlayedEndpoint.GATEWAY, Optional.empty(), Optional.empty(), true, 2));
    RawProgram busy = connect(played);
    busy.send(get(API + "slow", ""));
    await("it is at the server").until(() -> seen.size() == 1);
    RawProgram surplus = connect(played);

    RawProgram.Read answer = surplus.ask(GET);

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.head()).containsIgnoringCase("connection: close");
    assertThat(surplus.ends()).isTrue();
    released.complete(true);
    assertThat(busy.read().status()).isEqualTo(200);
  }

  @BothDrivers
  void aProgramShowsTheTokenWhereOneIsWanted(Driver driver) throws Exception {
    RawProgram program = connect(open(driver, PlayedEndpoint.withToken("let-me-in")));
    String upgrade =
        "Upgrade: websocket\r\nConnection: upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: a\r\n";

    assertRefused(program.ask(GET), 401, "Bearer TOKEN");
    assertRefused(
        program.ask(get(API + "accounts", "Authorization: Bearer let-me\r\n")), 401, "token");
    assertRefused(program.ask(get("/?/../v1/api/tickle", "")), 401, "token");
    assertThat(seen).isEmpty();
    assertThat(program.ask(get("/", "")).status()).as("for drills").isEqualTo(200);
    assertThat(program.ask(get(API + "accounts", "Authorization: Bearer let-me-in\r\n")).status())
        .isEqualTo(200);
    assertThat(seen.getLast().headers().toString()).doesNotContain("let-me-in");
    assertRefused(program.ask(get("/v1/api/ws", upgrade)), 401, "token");
  }

  @BothDrivers
  void nothingPassesWithoutAnOpenGateAndASession(Driver driver) throws Exception {
    PlayedEndpoint played = open(driver, PlayedEndpoint.SETTINGS);
    RawProgram waiting = connect(played);
    waiting.send(sized(ORDER, "").replace(ORDERS, API + "slow"));
    await("it is at the server").until(() -> seen.size() == 1);
    RawProgram half = connect(played);
    half.send(post("Expect: 100-continue\r\nContent-Length: " + ORDER.length() + "\r\n"));
    assertThat(half.readHead()).startsWith("HTTP/1.1 100");

    played.gate().shut();

    assertRefused(waiting.read(), 504, "whether IBKR has the request is not known");
    assertRefused(half.ask(ORDER), 503, PlayedGate.REASON);
    Read probe = connect(played).ask(get("/", ""));
    assertRefused(probe, 503, PlayedGate.REASON);
    assertThat(probe.head()).contains("Retry-After: ");
    played.gate().open();
    played.endLogin();
    assertRefused(connect(played).ask(GET), 503, "Not passed on");
    try (RawProgram drill =
        new RawProgram(new Socket(InetAddress.getLoopbackAddress(), played.port()))) {
      assertRefused(drill.ask(get("/", "")), 503, "https://");
    }
    assertThat(seen).hasSize(1);
  }

  @Test
  void aConnectionThatTheRelayHasTurnedAwayIsNeverAdmitted() throws Exception {
    PlayedEndpoint played = open(Driver.CLIENT_PORTAL, PlayedEndpoint.SETTINGS);
    Socket marked = new Socket(InetAddress.getLoopbackAddress(), played.port());
    toClose.add(marked);
    marked.getOutputStream().write("\r\n\r\n\0\r\nQUIT\n!\0\0\0".getBytes(ISO_8859_1));
    RawProgram program =
        new RawProgram(
            played
                .trust()
                .getSocketFactory()
                .createSocket(marked, "127.0.0.1", played.port(), true));

    assertRefused(program.ask(GET), 503, PlayedGate.REASON);
    assertThat(seen).isEmpty();
  }

  private static void assertRefused(Read answer, int status, String words) {
    assertThat(answer.body()).startsWith("{\"error\":").contains(words);
    assertThat(answer.status()).isEqualTo(status);
  }

  private PlayedEndpoint open(Driver driver, EndpointSettings settings) throws Exception {
    URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    PlayedEndpoint played = PlayedEndpoint.before(address, driver, settings);
    toClose.add(played);
    return played;
  }

  private RawProgram connect(PlayedEndpoint played) throws IOException {
    RawProgram program = RawProgram.at(played);
    toClose.add(program);
    return program;
  }

  private static String get(String target, String headers) {
    return "GET " + target + " HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n";
  }

  private static String post(String headers) {
    return "POST" + get(ORDERS, headers).substring(3);
  }

  private static String sized(String body, String headers) {
    return post(headers + "Content-Length: " + body.length() + "\r\n") + body;
  }

  private static String large() {
    return "0123456789".repeat(LARGE_BYTES / 10);
  }

  private static String gzip(String plain) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(plain.getBytes(ISO_8859_1));
    }
    return packed.toString(ISO_8859_1);
  }

  /** Repeats the request's body, except on the pages that are named here. */
  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1);
    seen.add(new Seen(exchange.getRequestURI().toString(), exchange.getRequestHeaders(), body));
    String page = exchange.getRequestURI().getPath().replace(API, "");
    switch (page) {
      case "slow" -> {
        var _ = released.join();
        body = "{}";
      }
      case "account/dropped/orders" -> throw new IOException("closes the connection");
      case "moved" -> {
        exchange.getResponseHeaders().add("Location", "/there");
        exchange.getResponseHeaders().put("Set-Cookie", List.of("a=1", "b=2"));
      }
      case "packed" -> {
        exchange.getResponseHeaders().add("Content-Encoding", "gzip");
        body = gzip(ORDER);
      }
      case "large", "large-broken" -> body = large();
      default -> {}
    }
    exchange.sendResponseHeaders(page.equals("moved") ? 302 : 200, body.isEmpty() ? -1 : 0);
    exchange.getResponseBody().write(body.getBytes(ISO_8859_1));
    if (page.equals("large-broken")) {
      throw new IOException("the server drops the connection");
    }
    exchange.close();
  }
}
