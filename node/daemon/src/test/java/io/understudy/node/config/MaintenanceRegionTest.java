package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.MaintenanceRegion;
import io.understudy.settings.gateway.MaintenanceTimes;
import io.understudy.settings.gateway.Window;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** 2026-11-20 is a Friday. */
final class MaintenanceRegionTest {
  private static boolean rests(MaintenanceRegion region, String local, String zone) {
    return rests(region, Driver.WEB_API, local, zone);
  }

  private static boolean rests(MaintenanceRegion region, Driver driver, String local, String zone) {
    return GatewayConfig.windows(MaintenanceTimes.of(region, driver)).stream()
        .anyMatch(w -> w.contains(LocalDateTime.parse(local).atZone(ZoneId.of(zone)).toInstant()));
  }

  @ParameterizedTest
  @CsvSource({
    "NORTH_AMERICA, America/New_York",
    "EUROPE, Europe/Zurich",
    "ASIA_PACIFIC, Asia/Hong_Kong",
  })
  void theNightlyResetIsShortAndAboutOneOClockOfTheRegion(MaintenanceRegion region, String zone) {
    assertThat(rests(region, "2026-11-20T01:00:00", zone)).isTrue();
    assertThat(rests(region, "2026-11-20T00:54:59", zone)).isFalse();
    assertThat(rests(region, "2026-11-20T01:10:00", zone)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(value = MaintenanceRegion.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void theWeekendIsSaturdayEveningInNewYork(MaintenanceRegion region) {
    String zone = "America/New_York";
    assertThat(rests(region, "2026-11-21T18:00:00", zone)).isTrue();
    assertThat(rests(region, "2026-11-21T23:59:59", zone)).isTrue();
    assertThat(rests(region, "2026-11-21T10:00:00", zone)).isFalse();
    assertThat(rests(region, "2026-11-20T20:00:00", zone)).isFalse();
    assertThat(rests(region, "2026-11-22T20:00:00", zone)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(value = MaintenanceRegion.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyDriverHasOneWeeklyWindow(MaintenanceRegion region) {
    for (Driver driver : Driver.values()) {
      assertThat(GatewayConfig.windows(MaintenanceTimes.of(region, driver)))
          .filteredOn(MaintenanceWindow::isWeekly)
          .hasSize(1);
    }
  }

  @Test
  void aNightlyWindowThatIsWrittenDayByDayIsNoWeeklyOne() {
    ImmutableList<Window> nights =
        Stream.of(DayOfWeek.MONDAY, DayOfWeek.TUESDAY)
            .map(day ->
                new Window(
                    ImmutableList.of(day), LocalTime.of(1, 0), LocalTime.of(2, 0), ZoneOffset.UTC))
            .collect(ImmutableList.toImmutableList());

    assertThat(GatewayConfig.windows(nights))
        .singleElement()
        .satisfies(window ->
            assertThat(window.days()).containsExactly(DayOfWeek.MONDAY, DayOfWeek.TUESDAY));
  }

  @ParameterizedTest
  @CsvSource({
    // Summer, winter, and a week in which only New York has changed its clocks.
    "2026-07-14",
    "2027-01-12",
    "2027-03-16"
  })
  void asiasResetsFollowNewYorksClockAndNeverCoverItsTradingHours(String day) {
    for (String time : List.of("08:15", "09:14", "16:45", "18:04")) {
      assertThat(asiaRests(day + "T" + time, "America/New_York")).as(time).isTrue();
    }
    for (String time : List.of("09:15", "09:30", "15:55", "16:44", "18:05")) {
      assertThat(asiaRests(day + "T" + time, "America/New_York")).as(time).isFalse();
    }
    assertThat(asiaRests(day + "T20:15", "Asia/Hong_Kong")).isTrue();
    assertThat(asiaRests(day + "T20:14", "Asia/Hong_Kong")).isFalse();
  }

  @Test
  void asiasFirstResetComesFromSundayToFridayInHongKong() {
    assertThat(asiaRests("2026-11-20T06:00", "Asia/Hong_Kong")).isTrue();
    assertThat(asiaRests("2026-11-21T06:00", "Asia/Hong_Kong")).isFalse();
    assertThat(asiaRests("2026-11-22T06:00", "Asia/Hong_Kong")).isTrue();
  }

  private static boolean asiaRests(String local, String zone) {
    return rests(MaintenanceRegion.ASIA_PACIFIC, Driver.IB_GATEWAY, local, zone);
  }

  /** Trader Workstation is away then; the Web API is not. */
  @ParameterizedTest
  @CsvSource({
    "NORTH_AMERICA, 2026-11-20T01:30:00, America/New_York",
    "NORTH_AMERICA, 2026-11-20T23:30:00, America/New_York",
    "EUROPE, 2026-11-20T07:00:00, Europe/Zurich",
    "ASIA_PACIFIC, 2026-11-20T06:00:00, Asia/Hong_Kong",
    "ASIA_PACIFIC, 2026-11-20T20:30:00, Asia/Hong_Kong",
  })
  void ibGatewayHasWindowsOfItsOwn(MaintenanceRegion region, String local, String zone) {
    assertThat(rests(region, local, zone)).isFalse();
    assertThat(rests(region, Driver.IB_GATEWAY, local, zone)).isTrue();
    assertThat(rests(MaintenanceRegion.NONE, Driver.IB_GATEWAY, local, zone)).isFalse();
    assertThat(rests(region, Driver.IB_GATEWAY, "2026-11-21T19:00:00", "America/New_York"))
        .as("the Web API's Saturday evening")
        .isFalse();
  }
}
