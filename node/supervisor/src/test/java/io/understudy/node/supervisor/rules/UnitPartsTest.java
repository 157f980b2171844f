package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Unit;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All moments are seconds of the monotonic clock. The run has begun at 100. */
final class UnitPartsTest {
  private static String moment(String name, int seconds) {
    return name + "TimestampMonotonic=" + seconds * 1_000_000L;
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # what,                          state,    result,    restart,    limit,    left, exit, inactive, bound, stopped
          a stop,                          inactive, success,   no,         infinity, 200,  201,  201,      ,      true
          a stop that ends with an error,  failed,   exit-code, no,         infinity, 200,  201,  201,      ,      true
          a stop that needs a kill,        failed,   timeout,   no,         infinity, 200,  290,  290,      ,      true
          a stop during the pause,         inactive, exit-code, on-failure, infinity, 201,  200,  205,      ,      true
          a stop during a pause of always, inactive, success,   always,     infinity, 201,  200,  205,      ,      true
          a stop long after a bound unit,  inactive, success,   no,         infinity, 200,  201,  201,      120,   true
          a stop soon after the start,     inactive, success,   no,         infinity, 105,  106,  106,      99,    true
          the program's own end,           inactive, success,   no,         infinity, 201,  200,  201,      ,      false
          a crash,                         failed,   signal,    no,         infinity, 201,  200,  201,      ,      false
          too many restarts,               failed,   exit-code, always,     infinity, 201,  200,  205,      ,      false
          the watchdog,                    failed,   watchdog,  no,         infinity, 200,  201,  201,      ,      false
          a lack of memory,                failed,   oom-kill,  no,         infinity, 200,  201,  201,      ,      false
          the end of its time,             failed,   timeout,   no,         1h,       200,  201,  201,      ,      false
          the end of a bound unit,         inactive, success,   no,         infinity, 200,  201,  201,      199,   false
          the node's stop before this run, inactive, success,   always,     infinity, 90,   91,   91,       ,      false
          """)
  void onlyARequestDuringThisRunIsTheOwnersStop(
      String what,
      String state,
      String result,
      String restart,
      String limit,
      int left,
      int exit,
      int inactive,
      @Nullable Integer bound,
      boolean stopped) {
    Unit unit =
        new Unit(
            List.of(
                "ActiveState=" + state,
                "Result=" + result,
                "Restart=" + restart,
                "RuntimeMaxUSec=" + limit,
                moment("ActiveExit", left),
                moment("ExecMainExit", exit),
                moment("InactiveEnter", inactive)));
    List<Unit> others =
        bound == null ? List.of() : List.of(new Unit(List.of(moment("ActiveExit", bound))));

    assertThat(UnitParts.wasStoppedByOwner(unit, others, Duration.ofSeconds(100)))
        .as(what)
        .isEqualTo(stopped);
  }

  /** The moments are in the order in which systemd 257 has recorded them. Zero means never. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # what,                                    from, to, result,    restarts, begun, start, left, exit, inactive, explains
          a stop of both after an earlier crash,     3,    4,  exit-code, 1,        1,     2,     5,    6,    7,        false
          the same without After=,                   2,    5,  exit-code, 1,        1,     3,     4,    6,    7,        false
          a crash and no start succeeds,             1,    3,  exit-code, 5,        4,     0,     2,    0,    5,        true
          a crash and the second start succeeds,     1,    3,  success,   2,        5,     6,     2,    0,    4,        true
          a stop after a failure without Restart=,   3,    6,  signal,    0,        1,     2,     5,    4,    5,        false
          its own crash and the other cannot start,  1,    3,  exit-code, 0,        4,     0,     2,    0,    5,        true
          a stop after an earlier crash,             4,    5,  success,   1,        2,     3,     1,    0,    1,        false
          a crash at each start,                     2,    6,  exit-code, 6,        5,     1,     4,    3,    7,        true
          a target,                                  2,    3,  '',        0,        1,     0,     0,    0,    0,        false
          """)
  void onlyTheFailureOfANeededUnitExplainsAnEnd(
      String what,
      int from,
      int to,
      String result,
      int restarts,
      int begun,
      int start,
      int left,
      int exit,
      int inactive,
      boolean explains) {
    Unit unit = new Unit(List.of(moment("ActiveEnter", from), moment("ActiveExit", to)));
    Unit needed =
        new Unit(
            List.of(
                "Result=" + result,
                "NRestarts=" + restarts,
                moment("InactiveExit", begun),
                moment("ExecMainStart", start),
                moment("ActiveExit", left),
                moment("ExecMainExit", exit),
                moment("InactiveEnter", inactive)));

    assertThat(UnitParts.wasEndedByFailure(unit, needed)).as(what).isEqualTo(explains);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # what,                        begun, ended, the tool's state, its end, unmissed
          the tool runs on,              101,   200,   active,           0,       true
          the tool has crashed later,    101,   200,   failed,           900,     true
          it has just ended,             101,   990,   active,           0,       false
          the tool has ended with it,    101,   200,   failed,           201,     false
          it has never run in this run,  50,    90,    active,           0,       false
          """)
  void aGatewayDoesNotMissAUnitThatItHasOutlivedByAMinute(
      String what, int begun, int ended, String toolState, int toolEnd, boolean unmissed) {
    List<Unit> units =
        List.of(
            new Unit(
                List.of(
                    "Id=vnc",
                    "ActiveState=inactive",
                    moment("ActiveEnter", begun),
                    moment("InactiveEnter", ended))),
            new Unit(
                List.of(
                    "Id=ibc",
                    "ActiveState=" + toolState,
                    moment("ActiveEnter", 101),
                    moment("InactiveEnter", toolEnd))));

    assertThat(UnitParts.unmissed(units, Duration.ofSeconds(100), Duration.ofSeconds(1_000)))
        .as(what)
        .isEqualTo(unmissed ? List.of("vnc") : List.of());
  }
}
