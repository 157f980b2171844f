package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProgramRestart;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Moves the daily restart to the next minute. The program has no command for a restart, and only
 * its daily restart leaves the token. The next login sets the declared time again.
 *
 * @param zone of the program's clock
 * @param wholeLogin when the password was last submitted
 */
record EarlyRestart(
    IbGatewayHost.Running program,
    SettingsKeeper keeper,
    ZoneId zone,
    Instant wholeLogin,
    InstantSource clock)
    implements ProgramRestart {
  /** The time that the configuration dialog needs. */
  private static final Duration LEAD = Duration.ofSeconds(15);

  /** From the chosen minute until the program has ended, and again until it has used its token. */
  private static final Duration LATE_MAX = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
  private static final LocalTime TOKENS_END = LocalTime.of(1, 0);

  /** The first full minute that leaves time for the dialog. */
  static Instant nextMinute(Instant now) {
    return now.plus(LEAD).truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
  }

  /** IBKR voids all tokens each Sunday at 01:00 in New York. */
  static Instant tokenEnd(Instant wholeLogin) {
    LocalDate sunday =
        LocalDate.ofInstant(wholeLogin, NEW_YORK)
            .with(TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY));
    Instant end = ZonedDateTime.of(sunday, TOKENS_END, NEW_YORK).toInstant();
    return end.isAfter(wholeLogin)
        ? end
        : ZonedDateTime.of(sunday.plusWeeks(1), TOKENS_END, NEW_YORK).toInstant();
  }

  @Override
  public boolean keepsSession() {
    return nextMinute(clock.instant()).plus(LATE_MAX).isBefore(tokenEnd(wholeLogin));
  }

  @Override
  public void run(Epoch epoch, BooleanSupplier mayGoOn) throws DriverException {
    if (program.agent().find(ShownWindow.Kind.CONFIGURATION).isPresent() || !keeper.lend()) {
      throw DriverException.transientError(
          "IB Gateway's configuration is in use; try again when it is closed");
    }
    Instant at = nextMinute(clock.instant());
    LocalTime time = at.atZone(zone).toLocalTime();
    try {
      Countdown limit = Countdown.of(Duration.between(clock.instant(), at).plus(LATE_MAX));
      set(time, epoch, mayGoOn);
      while (program.isAlive()) {
        // From that minute on the program is closing, and nothing can call it off.
        if (!mayGoOn.getAsBoolean() && clock.instant().isBefore(at) && program.isAlive()) {
          throw DriverException.transientError(
              "it was called off, because the node could not have logged in again");
        }
        if (limit.isOver() || !limit.pause(PAUSE)) {
          throw DriverException.transientError(
              "IB Gateway did not restart at %s in %s; check ib-gateway.time-zone"
                  .formatted(time, zone));
        }
      }
    } catch (DriverException e) {
      // Otherwise it would restart at that time of another day or zone.
      if (!program.isAlive() || keeper.takeBack(epoch)) {
        throw e;
      }
      throw DriverException.transientError(
          e.getMessage() + ". It may restart at " + time + " until the node has reset that", e);
    }
    if (clock.instant().isBefore(at)) {
      throw DriverException.transientError("IB Gateway ended before its restart");
    }
  }

  private void set(LocalTime time, Epoch epoch, BooleanSupplier mayGoOn) throws DriverException {
    ImmutableList<Control> wanted = Control.restart(time);
    Map<Control, String> found =
        SettingsDialog.of(
                program.agent(),
                epoch,
                Countdown.of(SettingsKeeper.APPLY_MAX),
                () -> !mayGoOn.getAsBoolean())
            .set(wanted);
    if (!wanted.stream().allMatch(control -> control.wanted().equals(found.get(control)))) {
      throw DriverException.transientError("IB Gateway did not accept the time for its restart");
    }
  }
}
