package io.understudy.node.core.login;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/**
 * A time of the week in which IBKR works on its systems: what fails then may work a moment later.
 *
 * @param days the days on which the window begins
 * @param from local start, inclusive
 * @param to local end, exclusive; not after {@code from} means: on the next day
 * @param zone where those times hold
 */
@Immutable
public record MaintenanceWindow(
    ImmutableSet<DayOfWeek> days,
    LocalTime from,
    LocalTime to,
    @SuppressWarnings("Immutable") ZoneId zone) {

  public boolean contains(Instant wall) {
    LocalDate today = LocalDate.ofInstant(wall, zone);
    return contains(today, wall) || contains(today.minusDays(1), wall);
  }

  /** The window that begins on that day: once, also where the clock shows an hour twice. */
  private boolean contains(LocalDate day, Instant wall) {
    LocalDate last = from.isBefore(to) ? day : day.plusDays(1);
    return days.contains(day.getDayOfWeek())
        && !wall.isBefore(day.atTime(from).atZone(zone).toInstant())
        && wall.isBefore(last.atTime(to).atZone(zone).toInstant());
  }

  @Override
  public String toString() {
    return from + " to " + to + " " + zone;
  }
}
