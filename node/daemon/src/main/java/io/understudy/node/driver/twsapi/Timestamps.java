package io.understudy.node.driver.twsapi;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The gateway's times in text: {@code 20230224 12:04:56} in its own zone, {@code 20260413 15:27:04
 * US/Eastern} in a named one, and {@code 20260413-19:27:04} in UTC.
 */
final class Timestamps {
  private static final Pattern STAMP =
      Pattern.compile("(\\d{8})(-| +)(\\d\\d:\\d\\d:\\d\\d) *(.*)");
  private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("uuuuMMddHH:mm:ss");

  /** Every zone is a multiple of this away from UTC. */
  private static final int ZONE_STEP_SECONDS = 900;

  private Timestamps() {}

  /**
   * The moment; empty if the text is none of these.
   *
   * @param zone the gateway's
   */
  static Optional<Instant> instant(String text, ZoneId zone) {
    Matcher stamp = STAMP.matcher(text);
    if (!stamp.matches()) {
      return Optional.empty();
    }
    try {
      ZoneId unnamed = stamp.group(2).equals("-") ? ZoneOffset.UTC : zone;
      String name = stamp.group(4);
      return Optional.of(
          local(stamp)
              .atZone(name.isEmpty() ? unnamed : ZoneId.of(name, ZoneId.SHORT_IDS))
              .toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /**
   * The gateway's zone, from the time of day in its greeting. The name there is meant for people:
   * "British Summer Time", or "EST" in summer.
   *
   * @param now when it greeted
   * @param host the answer if it fits, since it also knows when summer time begins
   */
  static Optional<ZoneId> zone(String greeted, Instant now, ZoneId host) {
    Matcher stamp = STAMP.matcher(greeted);
    if (!stamp.matches()) {
      return Optional.empty();
    }
    try {
      long ahead = Duration.between(now, local(stamp).toInstant(ZoneOffset.UTC)).toSeconds();
      ZoneOffset offset =
          ZoneOffset.ofTotalSeconds(
              Math.toIntExact(Math.round((double) ahead / ZONE_STEP_SECONDS) * ZONE_STEP_SECONDS));
      return Optional.of(host.getRules().getOffset(now).equals(offset) ? host : offset);
    } catch (DateTimeException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  private static LocalDateTime local(Matcher stamp) {
    return LocalDateTime.parse(stamp.group(1) + stamp.group(3), LOCAL);
  }
}
