package io.understudy.controller.verb.control;

import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.SpanConverter;
import io.understudy.controller.verb.TimeReader;
import io.understudy.controller.verb.Understudy;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A halt, logout or pause, which can end by itself after a time. */
abstract class ProhibitionVerb extends ChangeVerb {
  private static final Duration UNTIL_MAX = Duration.ofDays(7);

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = SpanConverter.class,
      description = "End it automatically after this time, such as 30m, 1h30m or 2d; at most 7d.")
  private @Nullable Duration span;

  @Option(
      names = "--until",
      paramLabel = "WHEN",
      description =
          "End it automatically then: 15:30 (today) or 2027-01-04T09:00 in this machine's time zone, or with an offset such as Z or -05:00; at most 7 days ahead.")
  private @Nullable String until;

  private final String name;

  ProhibitionVerb(Understudy root, String name) {
    super(root);
    this.name = name;
  }

  @Override
  public final Optional<String> prohibition() {
    return Optional.of(name);
  }

  final boolean timed() {
    return span != null || until != null;
  }

  /** Nodes get a length, so that their clocks do not matter. */
  @Override
  public final Optional<Duration> lasts() {
    if (until == null) {
      return Optional.ofNullable(span);
    }
    if (span != null) {
      throw Failure.usage("Give either --for or --until, not both.");
    }
    TimeReader times = TimeReader.of(root().environment());
    Duration left = Duration.between(times.now(), end(until, times));
    if (!left.isPositive() || left.compareTo(UNTIL_MAX) > 0) {
      throw Failure.usage(
          "--until %s is %s (time zone: %s): give a date and time within the next 7 days."
              .formatted(until, left.isPositive() ? "too far ahead" : "in the past", times.zone()));
    }
    return Optional.of(left);
  }

  private static Instant end(String text, TimeReader times) {
    try {
      return times.end(text);
    } catch (DateTimeException _) {
      throw Failure.usage(
          "--until "
              + text
              + " is not a time: write 15:30, 2027-01-04T09:00 or 2027-01-04T09:00-05:00.");
    }
  }
}
