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
 * A storm is written as stretches such as {@code 75.}, each so many seconds of one sign.
 *
 * <p>The gate is open: {@code t} the program trades, {@code -} it does not, {@code s} it sends in
 * vain, {@code x} the lab orders a lost answer, {@code b} a fault hits a bystander.
 *
 * <p>The gate is shut: {@code .} in fair weather, {@code !} a fault, {@code l} a lame leader,
 * {@code q} a silent node, {@code p} a pause, {@code w} a wait, {@code h} a halt, {@code o} an
 * outage, {@code f} no quorum.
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
    "9t 1! 20q 79. 9t, false",
    "9t 1! 20q 80., true",
    "9t 1! 20q 9t 1! 76., true",
    "9t 1! 120l 75. 9t, false",
    "9t 1! 120l 76., true",
    "9t 1! 120l 9t 1! 76., true",
    "9t 1! 70. 29- 9t, false",
    "9t 1! 40. 270p 35., false",
    "9t 1! 40. 270p 36., true",
    "9t 1! 195w, false",
    "9t 1! 196w, true",
    "9t 76., true"
  })
  void aGapCountsFromTheLastFault(String storm, boolean tooLong) {
    assertThat(new Gaps(gaps(storm).spans()).worst().orElseThrow().isTooLong()).isEqualTo(tooLong);
  }

  @ParameterizedTest
  @CsvSource({
    "9t 1! 9. 29- 9t, false",
    "9t 1! 9. 31- 9t, true",
    "9t 9h 31-, true",
    "9t 9o 31-, true",
    "9t 1! 9. 20- 2. 9-, true",
    "9t 1! 9. 20- 1! 20-, false",
    "9t 1! 9. 20- 9h 20-, false",
    "9t 1! 9. 20- 1b 20-, false",
    "9t 1! 9. 31- 1b, true",
    "9t 1b 40t 1! 9. 31-, true",
    "9t 1x 1! 9. 9- 1s 40-, false",
    "9t 1x 1! 9. 31- 1s, true",
    "9t 1x 9t 1! 9. 9- 1s 40-, true",
    "9t 1! 9. 1t 2. 40-, false"
  })
  void aProgramTradesSoonAfterAnUndisturbedOpening(String storm, boolean tooLong) {
    assertThat(Gaps.Gap.worst(gaps(storm).afterOpenings()).orElseThrow().isTooLong())
        .isEqualTo(tooLong);
  }

  @ParameterizedTest
  @CsvSource({
    "9t 75- 9t, false",
    "9t 1x 1s 1b 73-, true",
    "9t 70- 1! 70-, false",
    "9t 26- 9. 26- 9. 26-, true"
  })
  void noDisturbanceExcusesAnEndlessGapAtAnOpenGate(String storm, boolean tooLong) {
    assertThat(gaps(storm).longest().orElseThrow().isTooLong()).isEqualTo(tooLong);
  }

  @Test
  void haltsAndOutagesAreNoPartOfTheShare() {
    ProgramGaps gaps = gaps("20t 30h 20t 10f 20w 10. 50o 20t 3. 17t 80-");

    assertThat(gaps.share()).isBetween(38L, 40L);
    assertThat(new Gaps(gaps.spans()).time(Span.Gate.SHUT)).isEqualTo(Duration.ofSeconds(13));
  }

  private static ProgramGaps gaps(String storm) {
    StringBuilder text = new StringBuilder();
    for (String stretch : storm.split(" ", -1)) {
      int last = stretch.length() - 1;
      text.repeat(stretch.charAt(last), Integer.parseInt(stretch.substring(0, last)));
    }
    String seconds = text.toString();
    return new ProgramGaps(
        IntStream.range(0, seconds.length())
            .mapToObj(second -> span(second, seconds.charAt(second)))
            .collect(ImmutableList.toImmutableList()),
        moments(seconds, "s"),
        moments(seconds, "t"),
        ProgramGaps.losses(moments(seconds, "x").asList(), moments(seconds, "t").asList()));
  }

  private static Span span(int second, char what) {
    Span.Weather weather =
        switch (what) {
          case 'h' -> Span.Weather.HALT;
          case 'o' -> Span.Weather.OUTAGE;
          case 'f' -> Span.Weather.FOUL;
          default -> Span.Weather.FAIR;
        };
    Instant from = Instant.ofEpochSecond(second);
    Span.Gate gate =
        switch (what) {
          case 't', '-', 's', 'x', 'b' -> Span.Gate.OPEN;
          case 'p' -> Span.Gate.PAUSED;
          case 'w' -> Span.Gate.WAITING;
          default -> Span.Gate.SHUT;
        };
    Span.Hit hit =
        switch (what) {
          case '!' -> Span.Hit.LEADER;
          case 'b' -> Span.Hit.PROGRAMS;
          default -> Span.Hit.NONE;
        };
    return new Span(from, from.plusSeconds(1), weather, gate, hit, what == 'q', what == 'l');
  }

  private static ImmutableSortedSet<Instant> moments(String seconds, String signs) {
    return ImmutableSortedSet.copyOf(
        IntStream.range(0, seconds.length())
            .filter(second -> signs.indexOf(seconds.charAt(second)) >= 0)
            .mapToObj(second -> Instant.ofEpochSecond(second).plusMillis(500))
            .toList());
  }
}
