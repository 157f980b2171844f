package io.understudy.node.driver.rest;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * How far IBKR's clock is from ours, by the Date header of its answers. Any thread.
 *
 * <p>A reading expires: our clock may have been set since, and without a login there are no newer
 * readings.
 */
public final class BrokerClock {
  private static final Duration KEPT = Duration.ofSeconds(60);

  /** The header has whole seconds: half a second is added on average. */
  private static final Duration HALF_SECOND = Duration.ofMillis(500);

  private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

  private record Reading(Duration offset, Countdown kept) {}

  private final InstantSource clock;
  private final AtomicReference<Optional<Reading>> last = new AtomicReference<>(Optional.empty());

  public BrokerClock(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Reads the clock in an answer, if it carries one.
   *
   * @param before our clock when the call began
   * @return IBKR's clock minus ours
   */
  public Optional<Duration> note(Reply reply, Instant before) {
    if (!(reply instanceof Reply.Answered answered) || answered.date().isEmpty()) {
      return Optional.empty();
    }
    Instant middle = before.plus(Duration.between(before, clock.instant()).dividedBy(2));
    Duration offset = Duration.between(middle, answered.date().get().plus(HALF_SECOND));
    last.set(Optional.of(new Reading(offset, Countdown.of(KEPT))));
    return Optional.of(offset);
  }

  /**
   * Why no login with one-time codes is tried: IBKR refuses them if the clocks differ too much.
   *
   * @param offset IBKR's clock minus ours
   */
  public static Optional<LoginResult> objection(Duration offset, Duration skewMax) {
    return offset.abs().compareTo(skewMax) <= 0
        ? Optional.empty()
        : Optional.of(
            LoginResult.of(
                LoginResult.Kind.ABANDONED,
                "The clock of this machine is %d s %s IBKR's, so one-time codes would be refused: set the clock"
                    .formatted(
                        offset.abs().toSeconds(), offset.isNegative() ? "ahead of" : "behind")));
  }

  /** Asks that server for IBKR's clock. One that does not answer soon is no objection. */
  public Optional<LoginResult> objection(WebServer server, Duration skewMax) {
    Instant before = clock.instant();
    return note(server.ask("HEAD", "", ANSWER_MAX), before)
        .flatMap(offset -> objection(offset, skewMax));
  }

  /** A standby's trial fails for what would stop its login. */
  public static void requireNone(Optional<LoginResult> objection) throws DriverException {
    if (objection.isPresent()) {
      throw DriverException.transientError(objection.get().detail());
    }
  }

  /** IBKR's clock minus ours, where seen lately. */
  public Optional<Duration> offset() {
    return last.get().filter(reading -> !reading.kept().isOver()).map(Reading::offset);
  }
}
