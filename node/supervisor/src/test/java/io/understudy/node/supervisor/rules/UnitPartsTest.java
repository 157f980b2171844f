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

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # what,                   state,      result,    restarts, failing
          it runs,                  active,     success,   3,        false
          its owner has stopped it, inactive,   success,   0,        false
          its owner restarts it,    activating, success,   0,        false
          a target,                 active,     '',        0,        false
          it has failed,            failed,     exit-code, 0,        true
          it waits for its restart, activating, signal,    0,        true
          systemd restarts it,      activating, success,   1,        true
          """)
  void onlyTheFailureOfANeededUnitExplainsAnEnd(
      String what, String state, String result, int restarts, boolean failing) {
    Unit unit =
        new Unit(List.of("ActiveState=" + state, "Result=" + result, "NRestarts=" + restarts));

    assertThat(UnitParts.isFailing(unit)).as(what).isEqualTo(failing);
  }
}
