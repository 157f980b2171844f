package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import java.time.Instant;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FalseAlarmsTest {
  /** Each cause lasts from second 100 to second 200. */
  @ParameterizedTest
  @CsvSource({
    "NodeDown, a, 170, LOST_HOST, a, 1, true",
    "NodeDown, a, 170, LOST_HOST, b, 1, false",
    "NodeDown, a, 170, CUT_FROM_IBKR, a, 1, false",
    "NodeDown, a, 90, LOST_HOST, a, 1, false",
    "NodeDown, a, 330, LOST_HOST, a, 1, false",
    "NewConnectionsFail, a, 170, NO_NEW_CONNECTIONS, a, 1, true",
    "NewConnectionsFail, a, 170, NO_NEW_CONNECTIONS, b, 1, false",
    "NewConnectionsFail, a, 170, NO_LISTS, a, 1, false",
    "QuorumLost, '', 170, KILL, a, 1, false",
    "LeaderWithoutGate, '', 400, UNSEEN_OUTAGE, all, 1, true",
    "LeaderWithoutGate, '', 400, SPLIT, all, 1, false",
    "LeaderWithoutGate, '', 170, UNSEEN_OUTAGE, all, 1, false",
    "GatewayDown, '', 390, OUTAGE, all, 1, false",
    "GatewayDown, '', 410, OUTAGE, all, 1, true",
    "ReconciliationMismatch, a, 110, PLANTED_LOTS, all, 1, false",
    "ReconciliationMismatch, a, 170, PLANTED_LOTS, all, 1, true",
    "ReconciliationMismatch, a, 170, KILL, a, 1, false",
    "LeadershipFlapping, '', 900, KILL, a, 3, true",
    "LeadershipFlapping, '', 900, KILL, a, 2, false",
    "SplitView, '', 170, CUT_LINE, a, 3, false",
    "Drawdown, '', 170, PLANTED_LOTS, all, 1, false"
  })
  void anAlertNeedsAFittingCauseAtItsTime(
      String name,
      String node,
      int second,
      Blow.Kind kind,
      String host,
      int times,
      boolean explained) {
    assertThat(judge(kind, host, times).among(fired(name, node, at(second))))
        .hasSize(explained ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    "GatewayDown, LOST_HOST, false",
    "LeaderWithoutGate, LOST_HOST, false",
    "LeadershipFlapping, KILL, false",
    "ReconciliationMismatch, NO_LISTS, false",
    "NodeDown, LOST_HOST, true"
  })
  void aBystandersFaultExplainsNoTroubleOfTheLeader(
      String name, Blow.Kind kind, boolean explained) {
    FalseAlarms.Cause cause =
        new FalseAlarms.Cause(kind, "a", FalseAlarms.Role.BYSTANDER, at(100), at(400));
    assertThat(new FalseAlarms(Collections.nCopies(3, cause)).among(fired(name, "a", at(410))))
        .hasSize(explained ? 0 : 1);
  }

  @Test
  void anAlertMustNotOutliveItsCause() {
    assertThat(
            judge(Blow.Kind.FREEZE, "a", 1)
                .among(fired("NodeDown", "a", at(170), at(600), at(615))))
        .containsExactly(
            "no fault explains at 1970-01-01T00:10:00Z the alert NodeDown (a) for 45 s");
  }

  private static FalseAlarms judge(Blow.Kind kind, String host, int times) {
    return new FalseAlarms(
        Collections.nCopies(
            times, new FalseAlarms.Cause(kind, host, FalseAlarms.Role.ANY, at(100), at(200))));
  }

  private static ImmutableList<Alerts.Fired> fired(String name, String node, Instant... moments) {
    return ImmutableList.of(new Alerts.Fired(name, node, ImmutableList.copyOf(moments)));
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
