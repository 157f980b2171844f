package io.understudy.node.driver.rest;

import io.understudy.node.program.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether IBKR refuses this machine's address because it sent too many requests. Any thread.
 *
 * <p>IBKR also answers single requests with 429, so only the daemon's own calls are evidence: a ban
 * begins when several of them in a row were refused, and ends with the first good answer. It
 * applies to the address and not to the process, so a file keeps it across restarts of the daemon.
 */
public final class ShutOut {
  /** IBKR names both ten and fifteen minutes. If it still refuses then, the next spell begins. */
  private static final Duration LENGTH = Duration.ofMinutes(10);

  private static final int REFUSALS_FOR_BAN = 3;

  /** The pause between two probes doubles, since IBKR may block an address that keeps asking. */
  private static final Duration PROBE_PAUSE_MIN = Duration.ofSeconds(4);

  private static final Duration PROBE_PAUSE_MAX = Duration.ofSeconds(30);

  private static final String FILE = "ibkr-shut-out";
  private static final Logger LOG = LoggerFactory.getLogger(ShutOut.class);

  /**
   * A time of refusal.
   *
   * @param until its end at the latest
   * @param sentence the same for operators
   */
  public record Spell(Instant until, String sentence) {}

  private final Path directory;
  private final InstantSource clock;
  private final LongSupplier nanoTime;

  private Optional<Spell> spell = Optional.empty();
  private long endsAt;
  private int refusals;
  private long lastRefusal;
  private long nextProbe;
  private Duration probePause = PROBE_PAUSE_MIN;

  /**
   * @param directory the node's own
   * @param nanoTime never negative
   */
  ShutOut(Path directory, InstantSource clock, LongSupplier nanoTime) {
    this.directory = directory;
    this.clock = clock;
    this.nanoTime = nanoTime;
    read();
  }

  synchronized Optional<Spell> current() {
    return spell.filter(_ -> nanoTime.getAsLong() < endsAt);
  }

  /** Whether a ban is believed or suspected, and it is time to ask IBKR. */
  synchronized boolean wantsProbe() {
    return recentRefusals() > 0 && (current().isEmpty() || untilProbe().isZero());
  }

  synchronized Duration untilProbe() {
    return Duration.ofNanos(Math.max(0, nextProbe - nanoTime.getAsLong()));
  }

  /** A probe leaves during a ban. */
  synchronized void probed() {
    Duration doubled = probePause.multipliedBy(2);
    probePause = doubled.compareTo(PROBE_PAUSE_MAX) < 0 ? doubled : PROBE_PAUSE_MAX;
    nextProbe = nanoTime.getAsLong() + probePause.toNanos();
  }

  /** IBKR answered one of the daemon's status or login calls with 429. */
  synchronized void refused() {
    refusals = Math.min(recentRefusals() + 1, REFUSALS_FOR_BAN);
    lastRefusal = nanoTime.getAsLong();
    if (refusals == REFUSALS_FOR_BAN && current().isEmpty()) {
      begin();
    }
  }

  /**
   * IBKR has served a request from this address.
   *
   * @param sentAt a slow answer to a request from before the last refusal proves nothing
   */
  synchronized void served(long sentAt) {
    if (sentAt < lastRefusal) {
      return;
    }
    refusals = 0;
    if (spell.isEmpty()) {
      return;
    }
    spell = Optional.empty();
    LOG.info("IBKR accepts requests from this address again");
    try {
      Files.deleteIfExists(directory.resolve(FILE));
    } catch (IOException e) {
      LOG.warn("Could not delete a file directory={} reason=\"{}\"", directory, e.getMessage());
    }
  }

  /** A ban that goes on refuses the probes, so older refusals are no evidence of one. */
  private int recentRefusals() {
    return nanoTime.getAsLong() - lastRefusal <= LENGTH.toNanos() ? refusals : 0;
  }

  private void begin() {
    Instant until = clock.instant().plus(LENGTH).truncatedTo(ChronoUnit.SECONDS);
    String sentence =
        "IBKR refuses every request from this machine's address, because it received too many"
            + " (429); the daemon waits until a request succeeds, or until "
            + until;
    spell = Optional.of(new Spell(until, sentence));
    endsAt = lastRefusal + LENGTH.toNanos();
    probePause = PROBE_PAUSE_MIN;
    nextProbe = lastRefusal + probePause.toNanos();
    LOG.warn("IBKR banned this address until={}", until);
    try {
      PrivateFiles.directory(directory);
      PrivateFiles.write(directory.resolve(FILE), until + "\n" + sentence + "\n");
    } catch (IOException e) {
      LOG.warn("Could not write a file directory={} reason=\"{}\"", directory, e.getMessage());
    }
  }

  private void read() {
    try {
      List<String> lines = Files.readAllLines(directory.resolve(FILE));
      if (lines.size() < 2) {
        return;
      }
      Instant until = Instant.parse(lines.getFirst());
      Duration left = Duration.between(clock.instant(), until);
      // More than the whole length is left only if the clock was set back.
      if (!left.isNegative() && left.compareTo(LENGTH) <= 0) {
        spell = Optional.of(new Spell(until, lines.get(1)));
        endsAt = nanoTime.getAsLong() + left.toNanos();
        refusals = REFUSALS_FOR_BAN;
      }
    } catch (IOException | DateTimeException _) {
      // Without the file, IBKR's answers show a ban again.
    }
  }
}
