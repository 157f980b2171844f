package io.understudy.controller.verb;

import io.understudy.controller.text.Spans;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the time that an option names: a time of day, or a day and a time with a {@code T} or a
 * space between them. Without an offset, it is in this machine's time zone. It takes the times and
 * spans that the command line prints.
 */
public record TimeReader(Instant now, ZoneId zone) {
  private static final String DAY = "today|yesterday|(?:[a-z]+day )?\\d{4}-\\d\\d-\\d\\d";
  private static final Pattern DAY_ALONE = Pattern.compile(DAY);
  private static final Pattern MOMENT =
      Pattern.compile(
          "(?:(?<day>"
              + DAY
              + ")[t ])?(?<time>\\d?\\d:[\\d:.]+)(?: ?(?<zone>[a-z]{1,5}|[+-][\\d:]+))?");
  private static final DateTimeFormatter WEEKDAY =
      DateTimeFormatter.ofPattern("EEEE ", Locale.ENGLISH);
  private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern("zzz", Locale.ENGLISH);

  public static TimeReader of(Environment environment) {
    return new TimeReader(environment.clock().instant(), environment.zone());
  }

  /**
   * When something shall end. A time of day is today's, and the later one if the clock shows it
   * twice.
   *
   * @throws DateTimeException if it is no time
   */
  public Instant end(String text) {
    return read(lower(text), 0).withLaterOffsetAtOverlap().toInstant();
  }

  /**
   * A time in a record. A time of day is the last such time. It may also be a day, or a span such
   * as {@code 60d} or {@code 5 h 3 min} that has passed since.
   *
   * @throws DateTimeException if it is no time
   */
  public Instant past(String text) {
    Optional<Duration> ago = Spans.read(text.replaceFirst("(?i)ago$", ""));
    if (ago.isPresent()) {
      return now.minus(ago.get());
    }
    String words = lower(text);
    if (DAY_ALONE.matcher(words).matches()) {
      return day(words).atStartOfDay(zone).toInstant();
    }
    Instant time = read(words, 0).toInstant();
    return time.isAfter(now) ? read(words, 1).toInstant() : time;
  }

  private LocalDate day(String words) {
    LocalDate today = LocalDate.ofInstant(now, zone);
    if (words.equals("today") || words.equals("yesterday")) {
      return words.equals("today") ? today : today.minusDays(1);
    }
    int begin = words.indexOf(' ') + 1;
    LocalDate date = LocalDate.parse(words.substring(begin));
    if (begin > 0 && !words.startsWith(lower(WEEKDAY.format(date)))) {
      throw new DateTimeException(date + " is another day of the week");
    }
    return date;
  }

  /** The days ago count only if the text names no day. */
  private ZonedDateTime read(String words, int daysAgo) {
    Matcher parts = MOMENT.matcher(words);
    if (!parts.matches()) {
      throw new DateTimeException("no time of day");
    }
    String time = parts.group("time");
    String day = parts.group("day");
    String named = Objects.requireNonNullElse(parts.group("zone"), "");
    boolean offset = named.matches("z|utc|[+-].*");
    ZoneId where = offset ? ZoneOffset.of(named.replaceFirst("z|utc", "Z")) : zone;
    ZonedDateTime moment =
        (day == null ? LocalDate.ofInstant(now, where).minusDays(daysAgo) : day(day))
            .atTime(LocalTime.parse(time.indexOf(':') == 1 ? "0" + time : time))
            .atZone(where);
    return named.isEmpty() || offset ? moment : called(named, moment);
  }

  /** Several zones share a name such as CST, so only those of this machine's zone count. */
  private static ZonedDateTime called(String name, ZonedDateTime moment) {
    return Stream.of(moment, moment.withLaterOffsetAtOverlap())
        .filter(each -> lower(ZONE.format(each)).equals(name))
        .findFirst()
        .orElseThrow(() -> new DateTimeException(name + " is not this machine's time zone"))
        .toOffsetDateTime()
        .toZonedDateTime();
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
