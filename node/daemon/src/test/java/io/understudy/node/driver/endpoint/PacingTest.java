package io.understudy.node.driver.endpoint;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that wait for IBKR's limits. Time stands still here unless a test moves it. */
@Timeout(60)
final class PacingTest {
  private static final Request LIST = Request.of("GET", "/v1/api/iserver/account/orders");
  private static final Request ORDER =
      Request.of("POST", "/v1/api/iserver/account/U1/orders", "{}");

  private final AtomicLong nanoTime = new AtomicLong();
  private final List<Request> sent = new CopyOnWriteArrayList<>();
  private final Semaphore answers = new Semaphore(1000);
  private volatile Response.Source source = Response.Source.IBKR;
  private Pacing pacing;

  /** A trading program with one request. */
  private final class Program {
    private final CompletableFuture<Response> answer = new CompletableFuture<>();
    private volatile boolean connected = true;
    private volatile boolean admitted = true;
    private volatile boolean seen;

    /** Returns when the request waits. */
    Program(Request request) {
      Caller caller =
          new Caller(
              () -> {
                seen = true;
                return admitted;
              },
              () -> connected);
      Thread.ofVirtual().start(() -> answer.complete(pacing.send(request, caller)));
      await().until(() -> seen);
    }

    /** The number of the call that answered it. */
    String call() {
      return answer.join().text();
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    IbkrLimits limits = new IbkrLimits(folder, InstantSource.system(), nanoTime::get, _ -> true);
    pacing = new Pacing(new GatewayId("live"), 16, limits, this::ibkr);
  }

  private Response ibkr(Request request, Caller unused) {
    sent.add(request);
    byte[] number = Integer.toString(sent.size()).getBytes(StandardCharsets.UTF_8);
    answers.acquireUninterruptibly();
    return new Response(200, Headers.NONE, number, source);
  }

  private Response send(Request request) {
    return pacing.send(request, new Caller(() -> true, () -> true));
  }

  private void passSeconds(int seconds) {
    var _ = nanoTime.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  @ParameterizedTest
  @CsvSource({"GET, /v1/api/iserver/account/orders", "POST, /v1/portal/tickle"})
  void identicalReadsThatWaitShareOneCall(String method, String target) {
    Request read = Request.of(method, target);
    var _ = send(read);
    List<Program> programs =
        List.of(new Program(read), new Program(read.withHeader("User-Agent", "other")));

    passSeconds(6);

    assertThat(programs).extracting(Program::call).containsOnly("2");
    assertThat(sent).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"Cookie, api=other", "Authorization, Bearer other", "Accept-Encoding, gzip"})
  void programsWithOtherHeadersShareAList(String name, String value) {
    var _ = send(LIST);
    List<Program> programs = List.of(new Program(LIST), new Program(LIST.withHeader(name, value)));

    passSeconds(6);

    assertThat(programs).extracting(Program::call).containsOnly("2");
  }

  @Test
  void aReadDoesNotJoinAnIdenticalOneThatAnotherCallIsAnswering() {
    Request other = LIST.withHeader("Accept", "*/*");
    var _ = send(LIST);
    var _ = answers.drainPermits();
    List<Program> early = List.of(new Program(LIST), new Program(other));
    passSeconds(6);
    await().until(() -> sent.size() == 2);

    Program late = new Program(other);
    answers.release(2);

    assertThat(early).extracting(Program::call).containsOnly("2");
    passSeconds(6);
    assertThat(late.call()).isEqualTo("3");
  }

  @Test
  void aBrowserNeedsItsOwnTurnAndIsToldWhenThatIs() {
    var _ = send(LIST);
    Program first = new Program(LIST);

    Response refusal = send(LIST.withHeader("Origin", "https://localhost"));

    assertThat(refusal.status()).isEqualTo(503);
    assertThat(refusal.header("Retry-After")).contains("11");
    passSeconds(6);
    assertThat(first.call()).isEqualTo("2");
  }

  @Test
  void aReadNeverGetsAnAnswerThatWasRequestedBeforeIt() {
    Request positions = Request.of("GET", "/v1/api/portfolio/U1/positions/0");
    var _ = answers.drainPermits();
    Program early = new Program(positions);
    await().until(() -> sent.size() == 1);

    Program late = new Program(positions);
    answers.release(2);

    assertThat(List.of(early.call(), late.call())).containsExactly("1", "2");
  }

  @Test
  void anAbandonedReadUsesNoTurn() {
    var _ = send(LIST);
    Program gone = new Program(LIST.withHeader("Cookie", "api=other"));
    gone.connected = false;
    assertThat(gone.answer.join().status()).isEqualTo(503);

    passSeconds(6);

    assertThat(send(LIST).text()).isEqualTo("2");
  }

  @Test
  void aSharedReadOutlivesTheConnectionThatAskedFirst() {
    var _ = send(LIST);
    Program first = new Program(LIST);
    Program second = new Program(LIST);

    first.connected = false;
    passSeconds(6);

    assertThat(second.call()).isEqualTo("2");
  }

  @Test
  void anAnswerThatWasTooLargeToHoldIsNotShared() {
    var _ = send(LIST);
    source = Response.Source.STREAMED;
    Program first = new Program(LIST);
    Program second = new Program(LIST);
    passSeconds(6);
    assertThat(first.call()).isEqualTo("2");

    passSeconds(6);

    assertThat(second.call()).isEqualTo("3");
  }

  @Test
  void aWaitingOrderIsDroppedWhenItsProgramHasGoneOrTheGateIsShut() {
    for (int order = 0; order < 8; order++) {
      assertThat(pacing.send(ORDER, new Caller(() -> true, () -> false)).status())
          .as("an order that need not wait is sent, although its connection has closed")
          .isEqualTo(200);
    }
    Program gone = new Program(ORDER);
    Program shutOut = new Program(ORDER);

    gone.connected = false;
    shutOut.admitted = false;

    assertThat(gone.answer.join().status()).isEqualTo(503);
    assertThat(shutOut.answer.join().source()).isEqualTo(Response.Source.NOT_SERVING);
    assertThat(sent).hasSize(8);
  }

  @Test
  void readsThatWaitLeaveConnectionsForOtherPagesAndForOrders() {
    var _ = send(LIST);
    List<Program> readers = Stream.generate(() -> new Program(LIST)).limit(8).toList();

    assertThat(send(LIST).header("Retry-After")).contains("5");
    assertThat(send(Request.of("GET", "/v1/api/portfolio/U1/summary")).status()).isEqualTo(200);
    assertThat(send(ORDER).status()).isEqualTo(200);

    passSeconds(6);
    assertThat(readers).extracting(Program::call).containsOnly("4");
    assertThat(send(Request.of("GET", "/v1/api/iserver/accounts")).status()).isEqualTo(200);
  }

  @Test
  void aValidationThatGetsNoTurnGetsTheLastGoodAnswer() {
    LastValidation stage = new LastValidation(pacing, nanoTime::get);
    Request validate = Request.of("GET", "/v1/portal/sso/validate");
    Caller caller = new Caller(() -> true, () -> true);

    assertThat(stage.send(validate, caller).text()).isEqualTo("1");
    passSeconds(30);
    assertThat(stage.send(validate, caller).text()).isEqualTo("1");
    passSeconds(31);
    assertThat(stage.send(validate, caller).text()).isEqualTo("2");
    stage.note(401, "");
    assertThat(stage.send(validate, caller).status()).isEqualTo(503);
  }

  @ParameterizedTest
  @CsvSource({
    "sso/validate, 429, {}, 200",
    "sso/validate, 502, {}, 200",
    "sso/validate, 200, '{\"RESULT\":false}', 503",
    "portfolio/U1/summary, 401, {}, 503",
  })
  void theLastValidationIsKeptUntilIbkrSaysThatTheLoginIsOver(
      String page, int status, String body, int expected) {
    Response ibkrs =
        new Response(
            status, Headers.NONE, body.getBytes(StandardCharsets.UTF_8), Response.Source.IBKR);
    Iterator<Response> script = List.of(ibkrs, Response.problem(503, "No turn.")).iterator();
    LastValidation stage = new LastValidation((_, _) -> script.next(), nanoTime::get);
    Caller caller = new Caller(() -> true, () -> true);
    stage.note(200, "{\"RESULT\":true}");

    assertThat(stage.send(Request.of("GET", "/v1/api/" + page), caller)).isSameAs(ibkrs);

    assertThat(stage.send(Request.of("GET", "/v1/api/sso/validate"), caller).status())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"/", "/status", "/demo/", "/demo/index.html"})
  void theGatewayProgramsOwnPagesAreNotCounted(String target) {
    for (int request = 0; request < 20; request++) {
      assertThat(send(Request.of("GET", target)).status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({"/css/a", "/qa/api/a", "/portal.proxy/v1/gstat/bulletins", "/sso/Login"})
  void allThatTheGatewayProgramPassesOnIsCounted(String target) {
    // Whoever would have to wait gives up.
    AtomicLong checks = new AtomicLong();
    Caller impatient = new Caller(() -> true, () -> checks.incrementAndGet() < 2);

    for (int request = 0; request < 11; request++) {
      checks.set(0);
      var _ = pacing.send(Request.of("PUT", target), impatient);
    }

    assertThat(sent).hasSizeBetween(1, 10);
  }
}
