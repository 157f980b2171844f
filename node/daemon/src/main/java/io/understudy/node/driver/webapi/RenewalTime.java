package io.understudy.node.driver.webapi;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/**
 * When a token is renewed. A renewal begins a new brokerage session, so it belongs into the night.
 * A token lasts an hour less than a day, so each renewal would come an hour earlier than the last.
 * Whenever that would leave the night, it is done after IBKR's reset instead. Pure.
 *
 * @param zone in which IBKR's reset is at about 01:00
 */
record RenewalTime(ZoneId zone) {
  private static final LocalTime AFTER_RESET = LocalTime.of(1, 15);

  /** How long before that the night begins. */
  private static final Duration NIGHT = Duration.ofMinutes(150);

  /**
   * @param latest the token's own limit
   */
  Instant of(Instant obtained, Instant latest) {
    LocalDate day = LocalDate.ofInstant(obtained, zone);
    LocalDate next = afterReset(day).isAfter(obtained) ? day : day.plusDays(1);
    Instant reset = afterReset(next);
    boolean endsByDay =
        latest.isAfter(reset) && latest.isBefore(afterReset(next.plusDays(1)).minus(NIGHT));
    return endsByDay ? reset : latest;
  }

  private Instant afterReset(LocalDate day) {
    return day.atTime(AFTER_RESET).atZone(zone).toInstant();
  }
}
