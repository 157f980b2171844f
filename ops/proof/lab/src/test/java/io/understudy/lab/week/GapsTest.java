package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A storm is written as stretches such as {@code 75.}, each so many seconds of: {@code t} trading,
 * {@code a} trading by the first program alone, {@code .} fair weather without, {@code !} a fault,
 * {@code l} a lame leader, {@code w} an announced wait, {@code h} a halt, {@code o} an outage,
 * {@code f} no quorum.
 */
final class GapsTest {
  @ParameterizedTest
  @CsvSource({
    "9t 1! 75. 9t, false",
    "9t 1! 76. 9t, true",
    "9t 1! 70. 1! 70. 9t, false",
    "9t 1! 70. 1t 70. 9t, false",
    "9t 1! 40. 90w 35. 9t, false",
    "9t 1! 40. 90w 36., true",
    "9t 1! 40. 20h 36., true",
    "9t 1! 70. 300o 75. 9t, false",
    "9t 1! 70. 300f 75. 9t, false",
    "9t 1! 120l 75. 9t, false",
    "9t 1! 120l 76., true",
    "9t 1! 120l 9t 1! 76., true",
    "9t 1! 40. 36a, true"
  })
  void aGapCountsFromTheLastFault(String storm, boolean tooLong) {
    assertThat(gaps(storm).worst().orElseThrow().isTooLong()).isEqualTo(tooLong);
  }

  @Test
  void haltsAndOutagesAreNoPartOfTheRun() {
    Gaps gaps = gaps("20t 30h 20t 10f 20w 10. 50o 20t 3. 17t 60.");
    Instant end = Instant.ofEpochSecond(200);

    assertThat(gaps.tradingTime(Instant.EPOCH, end)).isEqualTo(Duration.ofMinutes(2));
    assertThat(gaps.lost(end).toSeconds()).isBetween(40L, 43L);
    assertThat(gaps.missed().toSeconds()).isBetween(90L, 93L);
  }

  private static Gaps gaps(String storm) {
    StringBuilder text = new StringBuilder();
    for (String stretch : storm.split(" ", -1)) {
      int last = stretch.length() - 1;
      text.repeat(stretch.charAt(last), Integer.parseInt(stretch.substring(0, last)));
    }
    String seconds = text.toString();
    return new Gaps(
        IntStream.range(0, seconds.length())
            .mapToObj(second -> span(second, seconds.charAt(second)))
            .collect(ImmutableList.toImmutableList()),
        ImmutableList.of(trades(seconds, "ta"), trades(seconds, "t")));
  }

  private static Gaps.Span span(int second, char what) {
    Gaps.Weather weather =
        switch (what) {
          case 'h' -> Gaps.Weather.HALT;
          case 'o' -> Gaps.Weather.OUTAGE;
          case 'f' -> Gaps.Weather.FOUL;
          default -> Gaps.Weather.FAIR;
        };
    Instant from = Instant.ofEpochSecond(second);
    return new Gaps.Span(from, from.plusSeconds(1), weather, what == '!', what == 'l', what == 'w');
  }

  private static ImmutableSortedSet<Instant> trades(String seconds, String signs) {
    return ImmutableSortedSet.copyOf(
        IntStream.range(0, seconds.length())
            .filter(second -> signs.indexOf(seconds.charAt(second)) >= 0)
            .mapToObj(second -> Instant.ofEpochSecond(second).plusMillis(500))
            .toList());
  }
}
