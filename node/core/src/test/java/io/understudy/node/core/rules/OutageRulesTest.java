package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader that cannot log in because of IBKR's own trouble. */
final class OutageRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofSeconds(2);

  private FakeEnsemble ensemble;
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
  }

  private void fails(Kind kind) {
    node.loginEnds(LoginResult.of(kind, "Server disconnected"));
    node.waits(Duration.ofSeconds(4));
    node.ends(Effect.StartGateway.class);
  }

  private boolean logsInAfter(Duration time) {
    node.clockIs(node.now().wall().plus(time));
    node.waits(MOMENT);
    return node.asks(Effect.Login.class);
  }

  private LoginLedger ledger() throws DriverException {
    return node.records().ledger().value();
  }

  /** The driver ends the login so, and the program is ready for the next one. Returns its time. */
  private Instant failsAndAnnounces(Kind kind) {
    return failsAndAnnounces(kind, "IbkrAway");
  }

  private Instant failsAndAnnounces(Kind kind, String code) {
    node.loginEnds(LoginResult.of(kind, "Server disconnected"));
    node.runsPrograms(Duration.ofSeconds(4));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.record().reason().code()).isEqualTo(code);
    String sentence = node.record().reason().sentence();
    assertThat(sentence).startsWith("Server disconnected; ");
    return Instant.parse(sentence.substring(sentence.lastIndexOf(" by ") + 4));
  }

  private void logsInAt(Instant announced) {
    node.clockIs(announced.minusSeconds(4));
    assertThat(logsInAfter(Duration.ZERO)).isFalse();
    assertThat(logsInAfter(Duration.ZERO)).isTrue();
  }

  /** A probe is blind if it always answers, always fails, or shows nothing. */
  @ParameterizedTest
  @CsvSource({
    "SERVER_FAULT, UP, IbkrAway",
    "NO_ANSWER, UNKNOWN, LoginUnanswered",
    "FORM_RETURNED, UP, LoginUnanswered",
    "SERVER_FAULT, OUTAGE, IbkrAway"
  })
  void theDelayAfterAnUnseenOutageIsAtMostItsLengthAndTwoLoginsRemain(
      Kind kind, Reachability probe, String code) throws DriverException {
    node.logsIn();
    node.ibkrIs(probe);
    Instant first = node.lastAttempt();
    NavigableSet<Long> logins = new TreeSet<>(List.of(0L));
    while (logins.size() < LoginPauses.FAILURES_A_DAY_MAX - 2) {
      logsInAt(failsAndAnnounces(kind, code));
      logins.add(Duration.between(first, node.lastAttempt()).toSeconds());
    }

    for (long outage = 0; outage <= 90 * 60; outage++) {
      assertThat(logins.higher(outage))
          .as("the login after an outage of %d s", outage)
          .isLessThanOrEqualTo(outage + Math.max(outage, 5 * 60));
    }
  }

  @Test
  void theManualShowsTheTimesOfTheLogins() throws IOException {
    Duration time = Duration.ZERO;
    StringBuilder row = new StringBuilder("| minutes after the first |");
    for (int failures = 0; failures < LoginPauses.FAILURES_A_DAY_MAX; failures++) {
      time = time.plus(LoginPauses.after(failures));
      row.append(" %s |".formatted(time.toSeconds() / 60.0).replace(".0 ", " "));
    }
    assertThat(Files.readString(Path.of("../../docs/install/ibkr.md"))).contains(row);
  }

  @Test
  void theCapEndsWithTheDayAndWithoutAnOperator() throws DriverException {
    node.logsIn();
    Instant first = node.lastAttempt();
    for (int failures = 1; failures < LoginPauses.FAILURES_A_DAY_MAX; failures++) {
      logsInAt(failsAndAnnounces(Kind.SERVER_FAULT));
    }
    assertThat(failsAndAnnounces(Kind.SERVER_FAULT)).isAfter(first.plus(Duration.ofHours(25)));

    node.clockIs(first.plus(Duration.ofHours(24)).plusSeconds(1800));
    assertThat(logsInAfter(Duration.ZERO)).isFalse();
    assertThat(logsInAfter(Duration.ofHours(1))).isTrue();
  }

  @Test
  void aToolIsStartedThreeTimesADayWithoutASession() throws DriverException {
    node =
        OneNode.begunWithTool(
            new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    node.logsIn();
    Instant first = node.lastAttempt();

    for (Duration pause : List.of(Duration.ofSeconds(90), Duration.ofMinutes(45))) {
      Instant next = failsAndAnnounces(Kind.NO_ANSWER, "ToolFailed");
      assertThat(next).isCloseTo(node.lastAttempt().plus(pause), within(1, ChronoUnit.SECONDS));
      logsInAt(next);
    }

    assertThat(failsAndAnnounces(Kind.NO_ANSWER, "ToolFailed"))
        .isAfter(first.plus(Duration.ofDays(1)));
    assertThat(LoginPauses.failuresOfTheDay(ledger(), node.now().wall())).hasSize(9);
  }

  @ParameterizedTest
  @CsvSource({"1, 9", "2, 4", "3, 3", "0, 3"})
  void aToolIsStartedAsOftenAsItsSubmissionsFitIntoADay(int submissions, int starts)
      throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunWithTool(ensemble, SecondFactorKind.NONE, submissions);
    node.logsIn();
    Instant nextDay = node.lastAttempt().plus(Duration.ofDays(1));

    for (int start = 1; start < starts; start++) {
      Instant next = failsAndAnnounces(Kind.NO_ANSWER, "ToolFailed");
      assertThat(next).isBefore(nextDay);
      logsInAt(next);
    }

    assertThat(failsAndAnnounces(Kind.NO_ANSWER, "ToolFailed")).isAfter(nextDay);
  }

  @ParameterizedTest
  @CsvSource({"NO_ANSWER", "SECOND_FACTOR_MISSED"})
  void aToolThatWaitsForATapKeepsItsStartsForTheOperator(Kind kind) throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunWithTool(ensemble, SecondFactorKind.PUSH);
    node.logsIn();

    node.loginEnds(LoginResult.of(kind, "Nobody has tapped"));
    node.waits(Duration.ofSeconds(1));

    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
  }

  @Test
  void aToolsLastStartOfTheDayWaitsForIbkrsReturn() throws DriverException {
    node =
        OneNode.begunWithTool(
            new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    node.logsIn();
    node.ibkrIs(Reachability.OUTAGE);
    logsInAt(failsAndAnnounces(Kind.NO_ANSWER));
    var _ = failsAndAnnounces(Kind.NO_ANSWER);
    assertThat(logsInAfter(Duration.ofHours(5))).isFalse();

    node.ibkrIs(Reachability.UP);

    assertThat(logsInAfter(Duration.ZERO)).isTrue();
  }

  /** IBKR may count each refused code. One earlier login used two, so it sees one failure more. */
  @ParameterizedTest
  @CsvSource({"5, 2", "6, 1"})
  void aSecondCodeCountsAndIsNeverTheTenthFailure(int faults, int codes) throws DriverException {
    node = OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.TOTP);
    node.logsIn();
    asksForTwoCodes();
    fails(Kind.CODE_REFUSED);
    for (int i = 0; i < faults; i++) {
      assertThat(logsInAfter(i == 0 ? Duration.ofMinutes(1) : Duration.ofHours(i + 1))).isTrue();
      fails(Kind.SERVER_FAULT);
    }
    node.ibkrIs(Reachability.OUTAGE);
    node.waits(MOMENT);
    node.ibkrIs(Reachability.UP);
    assertThat(logsInAfter(Duration.ZERO)).isTrue();
    int before = node.grants().size();

    asksForTwoCodes();
    assertThat(node.grants()).hasSize(before + codes);
    fails(Kind.CODE_REFUSED);
    assertThat(logsInAfter(Duration.ofMinutes(5))).isFalse();
    assertThat(node.record().reason().sentence()).contains("could lock the user");
  }

  private void asksForTwoCodes() {
    for (int code = 1; code <= 2; code++) {
      node.sees(
          new Observation.CodeRequested(node.asked(Effect.Login.class).id(), OneNode.LIVE, code));
      node.waits(Duration.ofSeconds(32));
    }
  }

  @Test
  void theReturnOfIbkrEndsTheWait() {
    node.logsIn();
    node.ibkrIs(Reachability.OUTAGE);
    fails(Kind.SERVER_FAULT);
    assertThat(logsInAfter(Duration.ZERO)).isFalse();
    assertThat(logsInAfter(Duration.ofMinutes(4))).isFalse();

    node.ibkrIs(Reachability.UP);
    assertThat(logsInAfter(Duration.ZERO)).isTrue();
    assertThat(node.record().reason().code()).as("the alert stays").isEqualTo("IbkrAway");
  }

  @Test
  void aNewLeaderHearsTheProbeBeforeItRepeatsAFailedLogin() throws DriverException {
    node.logsIn();
    fails(Kind.SERVER_FAULT);
    Instant later = node.now().wall().plus(Duration.ofMinutes(2));
    ensemble.expire(node.coordination().session().orElseThrow());
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.clockIs(later);
    node.ibkrIs(Reachability.OUTAGE);
    node.ends(Effect.FenceGateway.class);
    while (node.phase() != Phase.LOGGING_IN && node.now().wall().isBefore(later.plusSeconds(5))) {
      node.waits(Duration.ofMillis(50));
    }
    node.ends(Effect.StartGateway.class);

    assertThat(logsInAfter(Duration.ZERO)).isFalse();
    assertThat(node.record().reason().sentence()).contains("when IBKR is back");
  }

  @Test
  void aProbeThatIsWrongOnlyDelaysTheLogin() {
    node.logsIn();
    node.ibkrIs(Reachability.UNREACHABLE);
    fails(Kind.IBKR_AWAY);

    node.waits(Duration.ofMinutes(4));
    assertThat(node.asks(Effect.Login.class)).isFalse();
    node.waits(Duration.ofMinutes(1));
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void theEndOfAWindowEndsTheWait() throws DriverException {
    node = OneNode.begunInMaintenance(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)));
    node.logsIn();
    for (int minutes : new int[] {2, 5, 6, 12, 23}) {
      fails(Kind.SERVER_FAULT);
      assertThat(logsInAfter(Duration.ofMinutes(minutes))).isTrue();
    }
    fails(Kind.SERVER_FAULT);

    assertThat(logsInAfter(Duration.ofMinutes(10))).isFalse();
    assertThat(logsInAfter(Duration.ofMinutes(2))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "OUTAGE, false, LOGGING_IN",
    "UNREACHABLE, false, CEDING",
    "UNREACHABLE, true, LOGGING_IN"
  })
  void itHandsOverOnlyWhereAnotherNodeMightDoBetter(
      Reachability reach, boolean otherFailed, Phase phase) throws DriverException {
    node.logsIn();
    FakeCoordination b = ensemble.driver();
    b.start(node.standbyRecord(B, true, Optional.empty()), new DrilledNode.Deaf(), MOMENT);
    node.ibkrIs(reach);
    fails(Kind.PAGE_NOT_LOADED);
    if (otherFailed) {
      node.remembers(
          ledger()
              .withAttempt(
                  new LoginAttempt(
                      "b",
                      B,
                      new Epoch(1),
                      node.now().wall(),
                      LoginAttempt.Verdict.NOT_SUBMITTED)));
    }
    node.waits(Duration.ofSeconds(40));

    assertThat(node.phase()).isEqualTo(phase);
  }

  @Test
  void aLoginWhoseSessionMeetsTheOutageIsKept() {
    node.logsIn();
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.ibkrIs(Reachability.OUTAGE);
    node.loginEnds(Kind.SUBMITTED);
    node.waits(OneNode.VERIFY_TIMEOUT.multipliedBy(3));
    assertThat(node.phase()).isEqualTo(Phase.VERIFYING);

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(MOMENT);
    assertThat(node.phase()).isEqualTo(Phase.RECONCILING);
  }

  @Test
  void aLoginThatTheOutageEndedSaysNothingAboutTheAddress() throws DriverException {
    node.logsIn();
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.ibkrIs(Reachability.OUTAGE);
    node.loginEnds(Kind.SUBMITTED);
    node.waits(Duration.ofSeconds(5));
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(20));

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(ledger().unconfirmedSince(OneNode.A)).isEmpty();
  }

  @Test
  void attemptsWithoutAPasswordPushNoServerFaultOutOfTheLedger() throws DriverException {
    node.logsIn();
    fails(Kind.SERVER_FAULT);
    LoginLedger ledger = ledger();
    for (int i = 0; i < 2 * LoginLedger.ATTEMPTS_MAX; i++) {
      ledger =
          ledger.withAttempt(
              new LoginAttempt(
                  "x" + i, B, new Epoch(1), node.now().wall(), LoginAttempt.Verdict.NOT_SUBMITTED));
    }

    assertThat(ledger.attempts()).anyMatch(LoginAttempt::ranToEnd);
  }

  @Test
  void aToolsFailureIsBlamedOnIbkrOnlyByTheProbe() throws DriverException {
    node =
        OneNode.begunWithTool(
            new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    node.logsIn();
    node.loginEnds(LoginResult.of(Kind.NO_ANSWER, "No session"));
    node.runsPrograms(Duration.ofSeconds(4));
    assertThat(node.record().reason().code()).isEqualTo("ToolFailed");

    node.ibkrIs(Reachability.OUTAGE);
    node.runsPrograms(Duration.ofSeconds(30));
    assertThat(node.record().reason().code()).isEqualTo("IbkrAway");
  }
}
