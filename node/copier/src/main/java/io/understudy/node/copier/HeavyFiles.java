package io.understudy.node.copier;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Finds the file that makes orders wait, and suspends the copying while pauses keep overrunning.
 * Times are those of {@link System#nanoTime}. Any thread.
 */
final class HeavyFiles {
  /** A standby knows that failure by these words, also from a released version. */
  private static final String OVERRUN = "cannot be read in a pause";

  private static final long WAIT_MAX = Duration.ofMillis(100).toNanos();
  private static final long REMEMBERED = Duration.ofMinutes(10).toNanos();
  private static final long SUSPENSION = Duration.ofMinutes(5).toNanos();

  /**
   * Such a file is read in a few milliseconds, so if it takes long, the host is busy. A segment of
   * PostgreSQL's journal has this size.
   */
  private static final long LIGHT_BYTES_MAX = 16L * Settings.MIB;

  private static final int READINGS_KEPT = 64;
  private static final int OVERRUNS_MAX = 10;
  private static final int TRIES_AFTER_SUSPENSION = 3;

  private record Reading(String path, long start, long end) {}

  private record Complaint(String sentence, long at) {}

  private final LongSupplier clock;
  private final Deque<Reading> readings = new ArrayDeque<>();
  private Optional<Complaint> slow = Optional.empty();
  private Optional<Complaint> suspended = Optional.empty();
  private int overruns;

  HeavyFiles(LongSupplier clock) {
    this.clock = clock;
  }

  static boolean isOverrun(Exception failure) {
    return String.valueOf(failure.getMessage()).contains(OVERRUN);
  }

  synchronized void recordRead(Entry file, long start) {
    if (file.size() > LIGHT_BYTES_MAX) {
      readings.addFirst(new Reading(file.path(), start, clock.getAsLong()));
    }
    if (readings.size() > READINGS_KEPT) {
      readings.removeLast();
    }
  }

  synchronized void recordWait(long start) {
    long now = clock.getAsLong();
    Optional<String> file =
        now - start > WAIT_MAX ? longestSince(start, WAIT_MAX / 2) : Optional.empty();
    slow =
        file.map(path -> path + " makes orders wait over 100 ms; " + Exclusions.ADVICE)
            .map(sentence -> new Complaint(sentence, now))
            .or(() -> slow);
  }

  synchronized void recordPause(long start, boolean overrun) {
    overruns = overrun ? overruns + 1 : 0;
    if (overruns >= OVERRUNS_MAX) {
      overruns -= TRIES_AFTER_SUSPENSION;
      String sentence =
          "%s %s of %d ms, so only a switchover copies the state; %s"
              .formatted(
                  longestSince(start, 0).orElse("what the engine keeps changing"),
                  OVERRUN,
                  Pauses.LENGTH_MAX.toMillis(),
                  Exclusions.ADVICE);
      suspended = Optional.of(new Complaint(sentence, clock.getAsLong()));
    }
  }

  /** The last copy is always tried, because the engine has ended. */
  synchronized void refuseIfSuspended(Stamp offer) throws IOException {
    if (!offer.last()
        && suspended.filter(since -> clock.getAsLong() - since.at() < SUSPENSION).isPresent()) {
      throw new IOException(suspended.orElseThrow().sentence());
    }
  }

  synchronized Optional<String> slow() {
    return slow.filter(last -> clock.getAsLong() - last.at() < REMEMBERED).map(Complaint::sentence);
  }

  private Optional<String> longestSince(long start, long moreThan) {
    return readings.stream()
        .filter(reading -> reading.end() - start > 0)
        .collect(
            Collectors.toMap(
                Reading::path,
                reading -> Math.min(reading.end() - start, reading.end() - reading.start()),
                Long::sum))
        .entrySet()
        .stream()
        .filter(total -> total.getValue() > moreThan)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }
}
