package io.understudy.lab.process;

import java.time.Duration;

/**
 * How many times slower this machine is, at present, than one with a processor to spare. It
 * stretches the limits of starts and logins, and how long a scenario waits, but never the session
 * timeout.
 *
 * @param factor from 1 to {@value #FACTOR_MAX}
 */
public record Pace(double factor) {
  private static final double FACTOR_MAX = 5;

  /** By a start of programs that takes the expected time on a machine that keeps up. */
  public static Pace of(Duration expected, Duration taken) {
    double ratio = (double) taken.toNanos() / expected.toNanos();
    return new Pace(Math.clamp(ratio, 1, FACTOR_MAX));
  }

  public boolean isSlow() {
    return factor > 1;
  }

  public Duration stretch(Duration time) {
    return Duration.ofMillis(Math.round(time.toMillis() * factor));
  }

  /** In whole seconds, rounded up. */
  public Duration stretchToSeconds(Duration time) {
    return Duration.ofSeconds((stretch(time).toMillis() + 999) / 1000);
  }
}
