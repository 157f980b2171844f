package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Range;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.Interruptions;
import io.understudy.lab.week.FalseAlarms.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A blow falls at second 100, and programs trade each second except in the gap after it. */
class RecordedGapsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static Instant at(int second) {
    return Instant.EPOCH.plusSeconds(second);
  }

  @ParameterizedTest
  @CsvSource({
    // blow, gate opens, programs trade, entry's cause, from, to, finding
    "KILL, 140, 160, LeaderLost, 98, 143, ''",
    "KILL, 140, 160, '', 0, 0, with a shut gate",
    "KILL, 108, 110, '', 0, 0, with a shut gate",
    "KILL, 104, 125, '', 0, 0, ''",
    "KILL, 140, 160, LeaderLost, 107, 140, with a shut gate",
    "KILL, 140, 160, LeaderLost, 100, 133, with a shut gate",
    "KILL, 140, 160, LeaderLost, 93, 140, orders could pass",
    "KILL, 140, 160, LeaderLost, 100, 147, orders could pass",
    "KILL, 140, 160, Switchover, 100, 140, nothing that the lab did",
    "KILL, 100, 100, LeaderLost, 200, 202, nothing that the lab did",
    "KILL, 140, 160, Unseen, 100, 300, orders could pass",
    "LOST_HOST, 200, 210, LeaderLost, 125, 200, ''",
    "LOST_HOST, 200, 210, LeaderLost, 135, 200, with a shut gate",
    "KILL, 100, 100, Unseen, 200, 208, nothing that the lab did",
    "KILL, 100, 100, NoAnswer, 200, 202, nothing that the lab did",
    "KILL, 100, 100, Unseen, 90, 93, ''",
    "KILL, 100, 100, Unseen, 80, 83, nothing that the lab did",
    "KILL, 140, 160, Unseen, 90, 140, ''",
    "KILL, 100, 100, Unseen, 100, 125, orders could pass",
    "OUTAGE, 100, 100, NoAnswer, 100, 115, orders could pass",
    "KILL, 140, 160, Takeover, 100, 140, nothing that the lab did",
    "KILL, 140, 160, Stalled, 100, 140, nothing that the lab did",
    "OUTAGE, 290, 290, Stalled, 100, 290, ''",
    "OUTAGE, 140, 160, PositionsDiffer, 100, 140, nothing that the lab did",
    "COMPETING_SESSION, 140, 160, SessionEnded, 100, 140, nothing that the lab did",
    "OUTAGE, 100, 150, NoAnswer, 125, 133, ''",
    "OUTAGE, 100, 150, NoAnswer, 135, 143, in which no program traded",
    "FREEZE, 120, 122, '', 0, 0, ''",
    "OUTAGE, 100, 155, '', 0, 0, ''",
    "OUTAGE, 100, 170, '', 0, 0, in which no program traded"
  })
  void theRecordMustAgreeWithThePrograms(
      Blow.Kind blow, int opens, int trades, String cause, int from, int to, String finding) {
    RecordedGaps gaps =
        gaps(
            100,
            opens,
            trades,
            cause.isEmpty() ? ImmutableList.of() : entry(cause, from, to),
            blow(blow, Role.LEADER, 100));
    List<String> findings = gaps.findings();

    assertThat(gaps.lines())
        .anyMatch(line -> line.startsWith("1:40.0 to 2:20.0") && line.contains("explains"));
    if (finding.isEmpty()) {
      assertThat(findings).isEmpty();
    } else {
      assertThat(findings).singleElement().asString().contains(finding);
    }
  }

  @Test
  void aBystandersFaultExplainsNothingAndWidensNoTolerance() {
    GapExplanation lost = blow(Blow.Kind.LOST_HOST, Role.BYSTANDER, 100);
    assertThat(gaps(100, 140, 140, entry("LeaderLost", 110, 140), lost).findings())
        .satisfiesExactly(
            finding -> assertThat(finding).contains("with a shut gate"),
            finding -> assertThat(finding).contains("nothing that the lab did"));
  }

  @Test
  void aLaterEventDoesNotExplainTheWholeGap() {
    GapExplanation lost = blow(Blow.Kind.LOST_HOST, Role.LEADER, 100);
    GapExplanation halt = blow(Blow.Kind.HALT, Role.ANY, 112);
    assertThat(gaps(100, 140, 140, entry("Halted", 100, 140), lost, halt).findings())
        .singleElement()
        .asString()
        .contains("nothing that the lab did");
  }

  @Test
  void aCutFromIbkrCountsFromItsBeginningAlthoughTheGateStaysOpen() {
    GapExplanation cut = blow(Blow.Kind.CUT_FROM_IBKR, Role.LEADER, 100);
    assertThat(gaps(112, 146, 146, entry("IbkrUnreachable", 101, 146), cut).findings()).isEmpty();
    assertThat(gaps(112, 146, 146, entry("IbkrUnreachable", 112, 146), cut).findings())
        .singleElement()
        .asString()
        .contains("the record lacks 1:40.0 to 1:52.0");
  }

  @ParameterizedTest
  @CsvSource({"110, 0", "150, 1"})
  void ibGatewayMustNameARivalOnlyIfItsNextLoginHasMetIt(int rivalLeft, int findings) {
    FalseAlarms.Cause rival =
        new FalseAlarms.Cause(Blow.Kind.COMPETING_SESSION, "a", Role.ANY, at(100), at(rivalLeft));
    GapExplanation blow = GapExplanation.of(rival, TIMEOUT, Driver.IB_GATEWAY);
    assertThat(gaps(100, 140, 140, entry("SessionEnded", 100, 140), blow).findings())
        .hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({
    "IB_GATEWAY, ODD_LOGIN_PAGE, LoginStuck, 0",
    "IB_GATEWAY, ODD_LOGIN_PAGE, IbkrAway, 1",
    "CLIENT_PORTAL, ODD_LOGIN_PAGE, LoginStuck, 0",
    "CLIENT_PORTAL, ODD_LOGIN_PAGE, IbkrAway, 1",
    "EXTERNAL, ODD_LOGIN_PAGE, IbkrAway, 1",
    "WEB_API, ODD_LOGIN_PAGE, IbkrAway, 0",
    "IB_GATEWAY, UNSEEN_OUTAGE, LoginStuck, 1",
    "IB_GATEWAY, UNADOPTED_LOTS, SessionEnded, 1"
  })
  void ibkrIsBlamedOnlyForWhatItHasDone(Driver driver, Blow.Kind kind, String cause, int findings) {
    FalseAlarms.Cause fault = new FalseAlarms.Cause(kind, "a", Role.ANY, at(100), at(110));
    GapExplanation blow = GapExplanation.of(fault, TIMEOUT, driver);
    assertThat(gaps(100, 140, 140, entry(cause, 100, 140), blow).findings()).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({
    "70, Login failed - Server disconnected, 0",
    "70, IB Gateway shows \"Survey: How do you like this program?\", 1",
    "70, The login page is not the expected one, 1",
    "145, IB Gateway shows \"Survey: How do you like this program?\", 0"
  })
  void anEarlierCutDoesNotExplainThatIbkrIsBlamedForAnOddPage(int cut, String words, int findings) {
    ImmutableList<Interruptions.Interruption> entries =
        ImmutableList.of(
            entry("LeaderLost", 100, 150).getFirst(),
            new Interruptions.Interruption(at(150), at(200), "ibkr", "IbkrAway", 1, words));
    GapExplanation kill = blow(Blow.Kind.KILL, Role.LEADER, 100);
    GapExplanation away = blow(Blow.Kind.CUT_FROM_IBKR, Role.ANY, cut);
    assertThat(gaps(100, 200, 200, entries, kill, away).findings()).hasSize(findings);
  }

  private static GapExplanation blow(Blow.Kind kind, Role role, int from) {
    return GapExplanation.of(
        new FalseAlarms.Cause(kind, "a", role, at(from), at(from + 10)), TIMEOUT, Driver.WEB_API);
  }

  private static ImmutableList<Interruptions.Interruption> entry(String cause, int from, int to) {
    String kind = cause.matches("Unseen|NoAnswer") ? "unknown" : "fault";
    return ImmutableList.of(new Interruptions.Interruption(at(from), at(to), kind, cause, 1, ""));
  }

  private static RecordedGaps gaps(
      int shuts,
      int opens,
      int trades,
      ImmutableList<Interruptions.Interruption> entries,
      GapExplanation... blows) {
    return new RecordedGaps(
        at(0),
        new Interruptions(at(0), at(300), entries),
        ImmutableSortedSet.copyOf(
            IntStream.range(0, 300)
                .filter(second -> second <= 100 || second >= trades)
                .mapToObj(RecordedGapsTest::at)
                .toList()),
        ImmutableRangeSet.unionOf(
            List.of(Range.closed(at(0), at(shuts)), Range.closed(at(opens), at(300)))),
        List.of(blows),
        TIMEOUT);
  }
}
