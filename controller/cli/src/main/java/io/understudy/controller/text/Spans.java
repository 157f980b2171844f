package io.understudy.controller.text;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Lengths of time, as operators type and read them. */
public final class Spans {
  /** A capital M is no unit: it means a month to IBKR and to journalctl. */
  private static final Pattern PART = Pattern.compile("(\\d{1,9}) ?((?i:ms|min|[wdhs])|m)");

  private static final Pattern WHOLE = Pattern.compile("(?:" + PART + " ?){1,6}");

  private Spans() {}

  /**
   * Reads {@code 500ms}, {@code 1h30m}, {@code 2d} or {@code 5 h 3 min}. Empty unless each number
   * has its unit.
   */
  public static Optional<Duration> read(String text) {
    return WHOLE.matcher(text).matches()
        ? PART.matcher(text).results().map(Spans::part).reduce(Duration::plus)
        : Optional.empty();
  }

  private static Duration part(MatchResult part) {
    long amount = Long.parseLong(part.group(1));
    return switch (part.group(2).toLowerCase(Locale.ROOT)) {
      case "w" -> Duration.ofDays(7 * amount);
      case "d" -> Duration.ofDays(amount);
      case "h" -> Duration.ofHours(amount);
      case "s" -> Duration.ofSeconds(amount);
      case "ms" -> Duration.ofMillis(amount);
      default -> Duration.ofMinutes(amount);
    };
  }

  /** {@link #text} without blanks: {@code 4.8s}. */
  public static String word(Duration duration) {
    return text(duration).replace(" ", "");
  }

  /**
   * {@code 250 ms}, {@code 4.8 s}, {@code 75 s}, {@code 35 min}, {@code 5 h 3 min}, {@code 2 d}.
   */
  public static String text(Duration duration) {
    long millis = Math.max(0, duration.toMillis());
    if (millis < 1000) {
      return millis + " ms";
    }
    if (millis < 10_000) {
      long tenths = millis / 100;
      return tenths % 10 == 0
          ? tenths / 10 + " s"
          : String.format(Locale.ROOT, "%d.%d s", tenths / 10, tenths % 10);
    }
    if (duration.toSeconds() < 120) {
      return duration.toSeconds() + " s";
    }
    if (duration.toMinutes() < 120) {
      return duration.toMinutes() + " min";
    }
    if (duration.toHours() < 48) {
      return duration.toHours() + " h " + duration.toMinutesPart() + " min";
    }
    return duration.toDays() + " d " + duration.toHoursPart() + " h";
  }
}
