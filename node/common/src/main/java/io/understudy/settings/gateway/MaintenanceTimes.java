package io.understudy.settings.gateway;

import com.google.common.collect.ImmutableList;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;

/**
 * When IBKR works on its systems, by region and driver.
 *
 * <p>The Web API, by its documentation: {@code /iserver} is "briefly unavailable" each night at
 * "approximately 0100 local time by region", and the rest "receives maintenance only on Saturday
 * evenings". IB Gateway has the times of Trader Workstation, from IBKR's system status page.
 */
public final class MaintenanceTimes {
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  /** IBKR names no zone for it; the weekends of its other products are New York's everywhere. */
  private static final Window SATURDAY_EVENING =
      new Window(
          ImmutableList.of(DayOfWeek.SATURDAY), LocalTime.of(18, 0), LocalTime.MIDNIGHT, NEW_YORK);

  private static final Window FRIDAY_NIGHT =
      new Window(
          ImmutableList.of(DayOfWeek.FRIDAY), LocalTime.of(23, 0), LocalTime.of(3, 0), NEW_YORK);

  /**
   * IBKR lists it as 04:45 to 06:05 in Hong Kong, Sunday to Friday, and an hour later while New
   * York has standard time. In New York, that is always the same time of the day before.
   */
  private static final Window ASIAN_MORNING =
      new Window(
          ImmutableList.copyOf(EnumSet.complementOf(EnumSet.of(DayOfWeek.FRIDAY))),
          LocalTime.of(16, 45),
          LocalTime.of(18, 5),
          NEW_YORK);

  private MaintenanceTimes() {}

  public static ImmutableList<Window> of(MaintenanceRegion region, Driver driver) {
    return switch (driver) {
      case IB_GATEWAY, EXTERNAL -> ofIbGateway(region);
      case CLIENT_PORTAL, WEB_API ->
          region == MaintenanceRegion.NONE
              ? ImmutableList.of()
              : ImmutableList.of(reset(zone(region)), SATURDAY_EVENING);
    };
  }

  private static ImmutableList<Window> ofIbGateway(MaintenanceRegion region) {
    return switch (region) {
      case NONE -> ImmutableList.of();
      case NORTH_AMERICA -> ImmutableList.of(daily("00:15", "01:45", zone(region)), FRIDAY_NIGHT);
      case EUROPE -> ImmutableList.of(daily("06:25", "07:45", zone(region)), FRIDAY_NIGHT);
      // IBKR's pages disagree on whether the second reset follows New York too, so both count.
      case ASIA_PACIFIC ->
          ImmutableList.of(
              ASIAN_MORNING,
              daily("20:15", "21:15", zone(region)),
              daily("08:15", "09:15", NEW_YORK),
              FRIDAY_NIGHT);
    };
  }

  /** Sunday to Friday. */
  private static Window daily(String from, String to, ZoneId zone) {
    return new Window(
        ImmutableList.copyOf(EnumSet.complementOf(EnumSet.of(DayOfWeek.SATURDAY))),
        LocalTime.parse(from),
        LocalTime.parse(to),
        zone);
  }

  /** The zone of the nightly reset; that of New York where no region is chosen. */
  public static ZoneId zone(MaintenanceRegion region) {
    return ZoneId.of(
        switch (region) {
          case NONE, NORTH_AMERICA -> "America/New_York";
          case EUROPE -> "Europe/Zurich";
          case ASIA_PACIFIC -> "Asia/Hong_Kong";
        });
  }

  /** IBKR describes start and length only as "approximately" and "briefly". */
  private static Window reset(ZoneId zone) {
    return new Window(
        ImmutableList.copyOf(DayOfWeek.values()), LocalTime.of(0, 55), LocalTime.of(1, 10), zone);
  }
}
