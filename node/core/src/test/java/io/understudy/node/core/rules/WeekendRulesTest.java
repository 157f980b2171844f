package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.testing.ComputeTier;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** IBKR's window lasts from Friday 23:00 to Saturday 03:00, and the probe sees nothing of it. */
final class WeekendRulesTest {
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
  private static final LocalDate FRIDAY = LocalDate.of(2026, 3, 13);
  private static final DateTimeFormatter DAY_AND_TIME =
      DateTimeFormatter.ofPattern("EEE HH:mm", Locale.ENGLISH).withZone(NEW_YORK);
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofSeconds(2);

  private DayOfWeek windowDay = DayOfWeek.FRIDAY;
  private FakeEnsemble ensemble;
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    begin(3, SecondFactorKind.NONE, "Fri 23:45");
  }

  /** With 0 submissions, the node logs in itself. */
  private void begin(int submissions, SecondFactorKind factor, String time) throws DriverException {
    MaintenanceWindow window =
        new MaintenanceWindow(
            ImmutableSet.of(windowDay), LocalTime.of(23, 0), LocalTime.of(3, 0), NEW_YORK);
    LoginBudget budget = new LoginBudget(3, MOMENT, MOMENT, submissions > 0, submissions);
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node =
        OneNode.begunWith(
            ensemble,
            cell ->
                cell.withMaintenance(ImmutableList.of(window))
                    .withLoginBudget(budget)
                    .withSecondFactor(factor));
    node.clockIs(at(time));
    node.ibkrIs(Reachability.UP);
    node.logsIn();
  }

  private static Instant at(String time) {
    return FRIDAY
        .plusDays(List.of("Fri", "Sat", "Sun", "Mon").indexOf(time.substring(0, 3)))
        .atTime(LocalTime.parse(time.substring(4)))
        .atZone(NEW_YORK)
        .toInstant();
  }

  private void fails(Kind kind) {
    node.loginEnds(kind);
    node.runsPrograms(Duration.ofSeconds(4));
  }

  private boolean logsInAt(Instant time) {
    node.clockIs(time);
    node.runsPrograms(MOMENT);
    return node.asks(Effect.Login.class);
  }

  /** Follows the times that the status announces; no login may come before its time. */
  private String nextLogin() {
    for (int pauses = 0; pauses < 3 && !node.asks(Effect.Login.class); pauses++) {
      assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
      String sentence = node.record().reason().sentence();
      Instant due = Instant.parse(sentence.substring(sentence.lastIndexOf(' ') + 1));
      assertThat(logsInAt(due.minusSeconds(4))).as(sentence).isFalse();
      node.runsPrograms(MOMENT);
    }
    assertThat(node.asks(Effect.Login.class)).isTrue();
    return DAY_AND_TIME.format(node.now().wall());
  }

  @ParameterizedTest
  @CsvSource({
    "0, Fri 23:45, Sat 03:00/Sat 03:15/Sat 03:30/Sat 04:00/Sat 05:00/Sat 07:00/Sat 11:00/Sat 19:00/Sun 11:00/Sun 17:00",
    "1, Fri 23:45, Sat 03:00/Sat 03:15/Sat 03:30/Sat 04:00/Sat 05:00/Sat 07:00/Sat 11:00/Sat 19:00/Sun 11:00/Sun 17:00",
    "2, Fri 23:45, Sat 03:15/Sat 04:00/Sat 07:00/Sun 00:45/Sun 17:00",
    "3, Fri 23:45, Sat 03:15/Sat 05:00/Sun 00:45/Sun 17:00",
    "3, Sat 03:05, Sat 03:20/Sat 05:40/Sun 04:05/Sun 17:00",
    "3, Sat 20:00, Sat 20:01/Sun 17:00"
  })
  @ComputeTier
  void theLoginsAreSpreadAndOneRemainsForTheOpening(int submissions, String first, String later)
      throws DriverException {
    begin(submissions, SecondFactorKind.NONE, first);
    List<String> logins = new ArrayList<>();
    while (node.now().wall().isBefore(at("Sun 17:00"))) {
      fails(Kind.NO_ANSWER);
      logins.add(nextLogin());
    }

    assertThat(String.join("/", logins)).isEqualTo(later);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "NO_ANSWER",
        "SECOND_FACTOR_MISSED",
        "CREDENTIALS_REFUSED",
        "SERVER_FAULT",
        "MESSAGES_UNREAD"
      })
  void anOwnerWhoTapsIsCalledOnlyForALoginAfterTheWindow(Kind kind) throws DriverException {
    begin(2, SecondFactorKind.PUSH, "Fri 23:45");
    node.loginEnds(kind);
    node.waits(MOMENT);
    assertThat(node.asks(Effect.FenceGateway.class)).as("the program is ended").isTrue();
    node.runsPrograms(MOMENT);
    assertThat(node.record().reason().code()).isEqualTo("MaintenanceWindow");

    assertThat(nextLogin()).isEqualTo("Sat 03:15");
    fails(Kind.SECOND_FACTOR_MISSED);
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
  }

  @Test
  void aTapThatWasMissedInTheWindowCountsAsTheFirstOfTwo() throws DriverException {
    begin(0, SecondFactorKind.PUSH, "Fri 23:45");
    fails(Kind.SECOND_FACTOR_MISSED);
    assertThat(nextLogin()).isEqualTo("Sat 03:15");

    fails(Kind.SECOND_FACTOR_MISSED);

    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
  }

  @Test
  void theRefusalThatWouldLockTheLoginsIsKeptForTheOpening() throws DriverException {
    begin(0, SecondFactorKind.NONE, "Fri 23:45");
    fails(Kind.CODE_REFUSED);
    assertThat(nextLogin()).isEqualTo("Sat 03:15");

    fails(Kind.CODE_REFUSED);

    assertThat(nextLogin()).isEqualTo("Sun 17:00");
  }

  @Test
  void aWindowBetweenTradingDaysIsFollowedByTheUsualPauses() throws DriverException {
    windowDay = DayOfWeek.MONDAY;
    begin(1, SecondFactorKind.NONE, "Mon 23:45");
    List<String> logins = new ArrayList<>();
    while (logins.size() < 4) {
      fails(Kind.NO_ANSWER);
      logins.add(nextLogin());
    }

    assertThat(logins).containsExactly("Tue 03:00", "Tue 03:15", "Tue 03:21", "Tue 03:33");
  }

  @Test
  void theLastStartOfAnEarlierOutageAlsoAllowsForALateReturn() throws DriverException {
    begin(3, SecondFactorKind.NONE, "Fri 22:50");
    fails(Kind.NO_ANSWER);
    assertThat(nextLogin()).isEqualTo("Fri 22:51");
    fails(Kind.NO_ANSWER);

    assertThat(logsInAt(at("Sat 03:14"))).isFalse();
    assertThat(logsInAt(at("Sat 03:15"))).isTrue();
  }

  @Test
  void aLoginThatRunsIntoTheWindowCallsNobody() throws DriverException {
    begin(2, SecondFactorKind.PUSH, "Fri 22:58");
    node.clockIs(at("Fri 23:03"));
    fails(Kind.NO_ANSWER);

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  @Test
  void aLockIsReportedWhenTheWindowIsOver() {
    fails(Kind.LOCKED_OUT);
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);

    assertThat(logsInAt(at("Sat 03:15"))).isFalse();
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
  }

  @Test
  void anOperatorsLoginTriesAtOnceEvenWithTheLastStart() {
    for (int call = 1; call <= 2; call++) {
      fails(Kind.NO_ANSWER);
      assertThat(node.asks(Effect.Login.class)).isFalse();
      Command.Meta meta =
          new Command.Meta(OneNode.LIVE, "login-" + call, Epoch.NONE, "test", "anna", false);
      node.sees(new Observation.CommandReceived(call, new Command.Login(meta)));
      node.waits(MOMENT);
      assertThat(node.asks(Effect.Login.class)).isTrue();
    }
  }

  @Test
  void anAttemptThatSubmittedNothingIsRepeated() {
    fails(Kind.LOCAL_FAILURE);

    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  /** The first was cut short by a crash, and the second was dated by a wrong clock. */
  @ParameterizedTest
  @CsvSource({"Fri 23:40, false", "Sat 01:00, true"})
  void anotherNodesLoginThatSaysNothingAboutTheWindowCausesNoRest(String time, boolean ended)
      throws DriverException {
    fails(Kind.LOCAL_FAILURE);
    node.loginEnds(Kind.LOCAL_FAILURE);
    node.waits(MOMENT);
    node.remembers(
        LoginLedger.EMPTY.withAttempt(
            new LoginAttempt("b", B, new Epoch(1), at(time), LoginAttempt.Verdict.UNKNOWN)
                .withRanToEnd(ended)));
    node.runsPrograms(Duration.ofSeconds(90));

    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void theProbeEndsAPauseOnlyAfterTheWindow() {
    fails(Kind.NO_ANSWER);
    probeSeesAReturn();
    assertThat(nextLogin()).isEqualTo("Sat 03:15");

    fails(Kind.NO_ANSWER);
    node.clockIs(at("Sat 03:30"));
    probeSeesAReturn();
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  private void probeSeesAReturn() {
    for (Reachability reach : List.of(Reachability.OUTAGE, Reachability.UP)) {
      node.ibkrIs(reach);
      node.waits(Duration.ofSeconds(12));
    }
  }

  @Test
  void aLeaderThatRestsDoesNotHandOver() throws DriverException {
    fails(Kind.NO_ANSWER);
    ensemble
        .driver()
        .start(node.standbyRecord(B, true, Optional.empty()), new DrilledNode.Deaf(), MOMENT);
    node.waits(Duration.ofMinutes(3));

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }
}
