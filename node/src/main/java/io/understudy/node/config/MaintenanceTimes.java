package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.settings.gateway.MaintenanceRegion;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;

/**
 * When IBKR works on its Web API, by region: {@code /iserver} is "briefly unavailable" each night
 * at "approximately 0100 local time by region", and the rest "receives maintenance only on Saturday
 * evenings". IBKR's system status page has other times; they are those of Trader Workstation.
 */
public final class MaintenanceTimes {
  /** IBKR names no zone for it; the weekends of its other products are New York's everywhere. */
  private static final MaintenanceWindow SATURDAY_EVENING =
      new MaintenanceWindow(
          ImmutableSet.of(DayOfWeek.SATURDAY),
          LocalTime.of(18, 0),
          LocalTime.MIDNIGHT,
          ZoneId.of("America/New_York"));

  private MaintenanceTimes() {}

  static ImmutableList<MaintenanceWindow> of(MaintenanceRegion region) {
    return region == MaintenanceRegion.NONE
        ? ImmutableList.of()
        : ImmutableList.of(reset(zone(region)), SATURDAY_EVENING);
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

  /** IBKR names neither begin nor length more exactly than "approximately" and "briefly". */
  private static MaintenanceWindow reset(ZoneId zone) {
    return new MaintenanceWindow(
        ImmutableSet.copyOf(DayOfWeek.values()), LocalTime.of(0, 55), LocalTime.of(1, 10), zone);
  }
}
