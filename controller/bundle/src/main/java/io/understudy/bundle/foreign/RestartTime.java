package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.MaintenanceTimes;
import io.understudy.settings.gateway.Window;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.Optional;

/** Finds a daily restart that meets one of IBKR's maintenance windows. */
final class RestartTime {
  static final String SUBJECT = "daily restart";

  /** Any whole year shows each way in which two zones' daylight saving times combine. */
  private static final LocalDate YEAR = LocalDate.of(2026, 1, 1);

  private RestartTime() {}

  /**
   * @param setting what the operator changes to move the restart
   */
  static Optional<String> warning(GatewayDraft gateway, LocalTime time, String setting) {
    ZoneId zone =
        ZoneId.of(gateway.programKeys().getOrDefault(GatewayKeys.IB_TIME_ZONE.name(), "UTC"));
    ImmutableList<Window> windows = MaintenanceTimes.of(gateway.region(), Driver.IB_GATEWAY);
    return YEAR.datesUntil(YEAR.plusYears(1))
        .map(day -> day.atTime(time).atZone(zone))
        .flatMap(restart -> windows.stream().filter(window -> contains(window, restart)))
        .min(Comparator.comparingInt(window -> window.days().size()))
        .map(window ->
            "at %s %s falls into IBKR's %s maintenance, %s to %s %s, where it may fail and cost a login: set %s to another time at which your markets are closed"
                .formatted(
                    time,
                    zone,
                    window.days().size() == 1 ? "weekly" : "nightly",
                    window.from(),
                    window.to(),
                    window.zone(),
                    setting));
  }

  private static boolean contains(Window window, ZonedDateTime moment) {
    ZonedDateTime local = moment.withZoneSameInstant(window.zone());
    boolean begunToday =
        window.days().contains(local.getDayOfWeek())
            && !local.toLocalTime().isBefore(window.from());
    boolean beforeEnd = local.toLocalTime().isBefore(window.to());
    return window.from().isBefore(window.to())
        ? begunToday && beforeEnd
        : begunToday || (beforeEnd && window.days().contains(local.getDayOfWeek().minus(1)));
  }
}
