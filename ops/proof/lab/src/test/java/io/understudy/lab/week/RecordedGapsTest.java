package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Range;
import io.understudy.lab.cluster.Interruptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A blow falls at second 100, and programs trade each second except in the gap after it. */
class RecordedGapsTest {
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
    "KILL, 140, 160, Unseen, 0, 300, orders could pass",
    "LOST_HOST, 200, 210, LeaderLost, 125, 200, ''",
    "LOST_HOST, 200, 210, LeaderLost, 135, 200, with a shut gate",
    "KILL, 100, 100, Unseen, 200, 208, ''",
    "KILL, 100, 100, Unseen, 200, 235, nothing that the lab did",
    "OUTAGE, 100, 150, NoAnswer, 125, 133, ''",
    "OUTAGE, 100, 150, NoAnswer, 135, 143, in which no program traded",
    "FREEZE, 120, 122, '', 0, 0, ''",
    "OUTAGE, 100, 155, '', 0, 0, ''",
    "OUTAGE, 100, 170, '', 0, 0, in which no program traded"
  })
  void theRecordMustAgreeWithThePrograms(
      Blow.Kind blow, int opens, int trades, String cause, int from, int to, String finding) {
    String kind = cause.equals("Unseen") ? "unknown" : "fault";
    Duration timeout = Duration.ofSeconds(30);
    RecordedGaps gaps =
        new RecordedGaps(
            at(0),
            new Interruptions(
                at(0),
                at(300),
                cause.isEmpty()
                    ? ImmutableList.of()
                    : ImmutableList.of(
                        new Interruptions.Interruption(at(from), at(to), kind, cause, 1, ""))),
            ImmutableSortedSet.copyOf(
                IntStream.range(0, 300)
                    .filter(second -> second <= 100 || second >= trades)
                    .mapToObj(RecordedGapsTest::at)
                    .toList()),
            ImmutableRangeSet.unionOf(
                List.of(Range.closed(at(0), at(100)), Range.closed(at(opens), at(300)))),
            List.of(GapExplanation.of(new FalseAlarms.Cause(blow, "a", at(100), at(110)), timeout)),
            timeout);
    List<String> findings = gaps.findings();

    assertThat(gaps.lines())
        .anyMatch(line -> line.startsWith("1:40.0 to 2:20.0") && line.contains("explains"));
    if (finding.isEmpty()) {
      assertThat(findings).isEmpty();
    } else {
      assertThat(findings).singleElement().asString().contains(finding);
    }
  }
}
