package io.understudy.controller.output;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.understudy.controller.text.Spans;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Points in time as people read them. */
public final class Times {
  private static final DateTimeFormatter DATE_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  private static final DateTimeFormatter WORD =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);

  /** A time within a sentence of the daemon. */
  private static final Pattern INSTANT =
      Pattern.compile("\\b\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");

  private Times() {}

  /** The sentence with its times in that zone, like the other times of a table. */
  static String local(String sentence, ZoneId zone) {
    return INSTANT
        .matcher(sentence)
        .replaceAll(found -> {
          try {
            return DATE_TIME.format(Instant.parse(found.group()).atZone(zone));
          } catch (DateTimeParseException _) {
            // A sentence may quote any text.
            return found.group();
          }
        });
  }

  public static Instant instant(Timestamp timestamp) {
    return Instant.ofEpochSecond(timestamp.getSeconds(), timestamp.getNanos());
  }

  public static Duration duration(com.google.protobuf.Duration duration) {
    return Duration.ofNanos(Durations.toNanos(duration));
  }

  static String dateTime(Timestamp timestamp, ZoneId zone) {
    return DATE_TIME.format(instant(timestamp).atZone(zone));
  }

  /** Without blanks and with the zone, as programs take it. */
  static String word(Timestamp timestamp, ZoneId zone) {
    return WORD.format(instant(timestamp).atZone(zone));
  }

  public static String time(Instant instant, ZoneId zone) {
    return TIME.format(instant.atZone(zone));
  }

  /** Date, time and age. */
  static String ago(Timestamp then, Timestamp now, ZoneId zone) {
    String text = dateTime(then, zone);
    if (Timestamps.compare(then, now) > 0) {
      return text;
    }
    return text + " (" + Spans.text(Duration.between(instant(then), instant(now))) + " ago)";
  }
}
