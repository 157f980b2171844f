package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.tuple;

import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.gateway.RequestCount.Outcome;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits.Request;
import io.understudy.node.driver.rest.IbkrLimits.Urgency;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Refusals and bans. Time stands still here unless a test moves it. */
@Timeout(60)
final class IbkrLimitsTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final GatewayId PAPER = new GatewayId("paper");
  private static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");
  private static final String STATUS = "/v1/api/iserver/auth/status";
  private static final String LIST = "/v1/api/iserver/account/orders";
  private static final String PLACE = "/v1/api/iserver/account/U1/orders";
  private static final String ORDER = "/v1/api/iserver/account/U1/order/7";
  private static final String SNAPSHOT = "/v1/api/iserver/marketdata/snapshot";

  @TempDir private Path folder;
  private final AtomicLong nanoTime = new AtomicLong(-5);
  private final Set<GatewayId> leading = new CopyOnWriteArraySet<>(Set.of(LIVE, PAPER));
  private IbkrLimits limits;

  @BeforeEach
  void start() {
    limits = limitsAt(NOON);
  }

  private IbkrLimits limitsAt(Instant time) {
    return new IbkrLimits(folder, InstantSource.fixed(time), nanoTime::get, leading::contains);
  }

  private void passSeconds(long seconds) {
    var _ = nanoTime.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  private Turn program(String method, String path) {
    return limits.await(LIVE, method, path, Optional.empty(), () -> false);
  }

  private Turn daemon(String path) {
    return limits.await(new Request(LIVE, path, Urgency.URGENT), Duration.ZERO, () -> false);
  }

  private static void answer(Turn turn, int status) {
    assertThat(turn).isInstanceOf(Turn.Granted.class);
    ((Turn.Granted) turn).answered(status, () -> false);
  }

  private static Turn.Refused refused(Turn turn) {
    assertThat(turn).isInstanceOf(Turn.Refused.class);
    return (Turn.Refused) turn;
  }

  private void refuseStatus(int times) {
    for (int time = 0; time < times; time++) {
      passSeconds(2);
      answer(daemon(STATUS), 429);
    }
  }

  @Test
  void eachGatewayHasItsOwnBudget() {
    answer(program("GET", LIST), 200);

    answer(limits.await(PAPER, "GET", LIST, Optional.empty(), () -> false), 200);
  }

  @Test
  void aNodeThatNoLongerLeadsUsesNoSessionAndCanStillEndIt() {
    leading.remove(LIVE);

    for (Turn turn :
        List.of(
            program("POST", PLACE),
            program("DELETE", ORDER),
            program("GET", LIST),
            daemon(LIST),
            daemon(RestSession.INIT))) {
      assertThat(refused(turn).failure().sentence()).isEqualTo("this node no longer leads");
    }
    answer(daemon(STATUS), 200);
    answer(daemon(IbkrLimits.LOGOUT), 200);
    answer(limits.await(PAPER, "GET", LIST, Optional.empty(), () -> false), 200);
  }

  @Test
  void aRequestThatWaitsDuringAFreezeDoesNotLeaveAfterTheLease() {
    answer(program("GET", LIST), 200);
    AtomicInteger polls = new AtomicInteger();

    Turn turn =
        limits.await(
            new Request(LIVE, LIST + "?accountId=U1", Urgency.BULK),
            Duration.ofMinutes(1),
            () -> {
              if (polls.incrementAndGet() == 2) {
                passSeconds(33);
                leading.remove(LIVE);
              }
              return false;
            });

    assertThat(refused(turn).failure().sentence()).isEqualTo("this node no longer leads");
  }

  @Test
  void aLongWaitIsRefusedAtOnceWithItsTrueLength() {
    answer(program("GET", "/v1/api/iserver/scanner/params"), 200);
    passSeconds(100);

    Duration wait = refused(program("GET", "/v1/api/iserver/scanner/params")).retryAfter();

    assertThat(wait.toSeconds()).isEqualTo(800);
    var _ = nanoTime.addAndGet(wait.toNanos());
    answer(program("GET", "/v1/api/iserver/scanner/params"), 200);
  }

  @Test
  void anOrderThatHasWaitedTooLongIsNotSentEvenIfItCouldBe() {
    for (int order = 0; order < 8; order++) {
      answer(program("POST", PLACE), 200);
    }
    AtomicInteger checks = new AtomicInteger();

    Turn late =
        limits.await(
            LIVE,
            "POST",
            PLACE,
            Optional.empty(),
            () -> {
              passSeconds(checks.incrementAndGet() == 2 ? 6 : 0);
              return false;
            });

    assertThat(refused(late).failure().kind()).isEqualTo(Reply.Failure.TIMEOUT);
  }

  @Test
  void aCancellationIsStillSentAfterALongBurstOfOthers() {
    for (int cancellation = 0; cancellation < 9; cancellation++) {
      answer(program("DELETE", ORDER), 200);
    }

    Turn late =
        limits.await(
            LIVE,
            "DELETE",
            ORDER,
            Optional.empty(),
            () -> {
              passSeconds(20);
              return false;
            });

    assertThat(nanoTime.get()).as("it had to wait").isPositive();
    answer(late, 200);
  }

  @Test
  void requestsAreCountedByKindAndOutcome() {
    answer(program("GET", LIST), 429);
    answer(program("DELETE", ORDER), 200);
    AtomicInteger checks = new AtomicInteger();
    var _ =
        refused(
            limits.await(LIVE, "GET", LIST, Optional.empty(), () -> checks.incrementAndGet() > 1));
    var _ = refused(daemon(LIST));

    assertThat(limits.counts())
        .filteredOn(count -> count.requests() > 0)
        .extracting(RequestCount::kind, RequestCount::outcome, RequestCount::requests)
        .containsExactlyInAnyOrder(
            tuple("read", Outcome.TOO_MANY, 1L),
            tuple("cancellation", Outcome.SENT, 1L),
            tuple("read", Outcome.ABANDONED, 1L),
            tuple("daemon", Outcome.REFUSED, 1L));
  }

  @Test
  void refusedRequestsOfProgramsAreNoBan() {
    for (int time = 0; time < 10; time++) {
      answer(program("GET", SNAPSHOT), 429);
      passSeconds(2);
    }

    assertThat(limits.shutOut()).isEmpty();
    assertThat(limits.wantsProbe()).isFalse();
  }

  @Test
  void refusedProbesAreNoBanWhileOtherRequestsAreServed() {
    refuseStatus(2);
    answer(program("GET", SNAPSHOT), 200);
    refuseStatus(2);

    assertThat(limits.shutOut()).isEmpty();
  }

  @Test
  void afterThreeRefusedProbesOnlyCancellationsAndLogoutsLeaveFromAnyGateway() {
    refuseStatus(3);

    assertThat(limits.shutOut().orElseThrow().until()).isEqualTo(NOON.plusSeconds(600));
    Turn.Refused order = refused(limits.await(PAPER, "POST", PLACE, Optional.empty(), () -> false));
    assertThat(order.failure().kind()).isEqualTo(Reply.Failure.SHUT_OUT);
    assertThat(order.retryAfter()).as("until the next probe").isEqualTo(Duration.ofSeconds(4));
    var _ = refused(daemon(IbkrLimits.SUBMISSION));
    answer(daemon(IbkrLimits.LOGOUT), 429);
    answer(program("DELETE", ORDER), 429);
    assertThat(limits.shutOut()).isPresent();

    answer(program("DELETE", ORDER), 200);
    assertThat(limits.shutOut()).isEmpty();
  }

  @Test
  void aBanIsProbedLessAndLessOftenAndOutlastsItsTimeIfIbkrStillRefuses() {
    refuseStatus(3);
    int probes = 0;
    for (int second = 0; second < 900; second++) {
      passSeconds(1);
      if (limits.wantsProbe()) {
        answer(daemon(STATUS), 429);
        probes++;
      }
      assertThat(limits.shutOut()).isPresent();
      var _ = refused(daemon(STATUS));
    }

    assertThat(probes).isBetween(30, 40);
  }

  @Test
  void aBanEndsAtTheFirstGoodAnswerEvenWithoutASessionAndAfterARestart() {
    refuseStatus(3);
    limits = limitsAt(NOON.plusSeconds(60));
    assertThat(limits.shutOut().orElseThrow().until()).isEqualTo(NOON.plusSeconds(600));
    answer(daemon(STATUS), 503);
    assertThat(limits.shutOut()).isPresent();

    passSeconds(30);
    answer(daemon(STATUS), 401);

    assertThat(limits.shutOut()).isEmpty();
    assertThat(limits.wantsProbe()).isFalse();
    assertThat(limitsAt(NOON.plusSeconds(90)).shutOut()).isEmpty();
  }

  @Test
  void anAnswerFromBeforeTheBanDoesNotEndIt() {
    Turn slow = program("GET", SNAPSHOT);
    refuseStatus(3);

    answer(slow, 200);

    assertThat(limits.shutOut()).isPresent();
  }

  @Test
  void aRefusedLoginPageMakesTheDaemonProbe() {
    limits.tooMany();
    assertThat(limits.wantsProbe()).isTrue();

    refuseStatus(2);
    assertThat(limits.shutOut()).isPresent();
  }

  @Test
  void refusalsThatNoAnswerConfirmsAreForgotten() {
    refuseStatus(3);
    passSeconds(590);
    answer(daemon(STATUS), 403);
    passSeconds(20);

    assertThat(limits.wantsProbe()).isFalse();
    refuseStatus(1);
    assertThat(limits.shutOut()).isEmpty();
  }

  @Test
  void theDaemonsStatusIsNotHeldUpByAValidationThatHasNoTurn() {
    answer(program("GET", RestSession.VALIDATE), 200);
    passSeconds(50);
    AtomicInteger checks = new AtomicInteger();

    try (RestCalls calls =
        new RestCalls(
            LIVE,
            HttpClient.newHttpClient(),
            limits,
            _ -> new Reply.Failed(Reply.Failure.BROKEN, "broken"))) {
      Reply reply =
          calls.urgent(
              RestSession.VALIDATE,
              () -> fail("It has no turn"),
              Duration.ofSeconds(5),
              () -> checks.incrementAndGet() > 1);

      assertThat(reply)
          .isInstanceOfSatisfying(
              Reply.Failed.class,
              failed -> assertThat(failed.kind()).isEqualTo(Reply.Failure.TIMEOUT));
    }
  }

  @Test
  void theFileOfAnOlderVersionIsReadUnlessItsTimeIsOverOrTheClockWasSetBack() throws IOException {
    Files.writeString(folder.resolve("ibkr-shut-out"), "2026-03-02T12:10:00Z\nIBKR refuses\n");

    assertThat(limitsAt(NOON.plusSeconds(599)).shutOut())
        .contains(new ShutOut.Spell(NOON.plusSeconds(600), "IBKR refuses"));
    assertThat(limitsAt(NOON.plusSeconds(600)).shutOut()).isEmpty();
    assertThat(limitsAt(NOON.minusSeconds(3600)).shutOut()).isEmpty();
  }
}
