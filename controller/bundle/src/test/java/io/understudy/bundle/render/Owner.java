package io.understudy.bundle.render;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static java.time.DayOfWeek.SATURDAY;
import static java.time.DayOfWeek.SUNDAY;
import static java.time.DayOfWeek.TUESDAY;

import com.google.common.collect.ImmutableMap;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;

/**
 * The owners of clusters whose metrics {@link QuietWeeksTest} plays. Each has IB Gateway's windows
 * in New York, the leader a and the standby b. Both daemons restart each Tuesday.
 */
enum Owner {
  NEW,
  NEW_WITHOUT_A_DRILL,
  ON_DAY_400,
  /** The page's certificate reaches its last 7 days. */
  ON_DAY_370,
  /** Takes 12 % out on the second day. */
  WITHDRAWS,
  /** The account moves between 4 % and 6 % below its highest value. */
  LOSES,
  /** The last drill, and the standby's login in it, become 100 days old on the second day. */
  WITH_AN_OVERDUE_DRILL,
  TRADES_ON_MONDAYS,
  /** Sunday's restart needs a tap. */
  TAPS,
  /** Against setup's warning, it also restarts in the weekly window, where that fails. */
  TAPS_AFTER_THE_WINDOW,
  /** Not healthy: node b is dead during the first weekly window, and a pause follows for a day. */
  UNLUCKY;

  static final Duration STEP = Duration.ofMinutes(15);

  /** The clock of promtool begins at the epoch, which was a Thursday. */
  static final Instant END = Instant.EPOCH.plus(Duration.ofDays(21));

  /** In winter. */
  private static final ZoneOffset NEW_YORK = ZoneOffset.ofHours(-5);

  private static final double DAY = 86_400;

  static boolean isWindow(Instant now) {
    return isWeeklyWindow(now) || (day(now) != SATURDAY && within(now, "00:15", "01:45"));
  }

  /** With the 15 minutes that IBKR may be late. */
  private static boolean isWeeklyWindow(Instant now) {
    return (day(now) == FRIDAY && within(now, "23:00", "23:59"))
        || (day(now) == SATURDAY && within(now, "00:00", "03:15"));
  }

  boolean awaitsTap(Instant now) {
    boolean sunday = day(now) == SUNDAY && within(now, "10:00", "10:15");
    boolean afterWindow = day(now) == SATURDAY && within(now, "03:15", "03:30");
    return (this == TAPS && sunday) || (this == TAPS_AFTER_THE_WINDOW && (sunday || afterWindow));
  }

  boolean ordersPass(Instant now) {
    return !isWeeklyWindow(now) && !within(now, "00:30", "01:30") && !awaitsTap(now);
  }

  /** By series, without the labels of cluster, gateway and node. */
  ImmutableMap<String, Double> metrics(String node, Instant now) {
    boolean leads = node.equals("a");
    boolean restarts = day(now) == TUESDAY && time(now).equals(restart(node));
    if (restarts || (this == UNLUCKY && !leads && isWeeklyWindow(now) && days(now) < 7)) {
      return ImmutableMap.of("up{job=\"understudy\"}", 0.0);
    }
    Map<String, Double> all = new HashMap<>();
    boolean serves = leads && ordersPass(now);
    all.put("up{job=\"understudy\"}", 1.0);
    all.put("understudy_coordination_connected", 1.0);
    all.put("understudy_cell_elected", 1.0);
    all.put("understudy_cell_epoch", 1.0);
    all.put("understudy_cell_leader", number(leads));
    all.put("understudy_cell_ready", number(!leads));
    all.put("understudy_maintenance", number(isWindow(now)));
    all.put("understudy_maintenance_weekly", number(isWeeklyWindow(now)));
    all.put("understudy_gate_open", number(serves));
    all.put("ib_connection_up", number(serves));
    all.put(
        "understudy_pause_without_end", number(this == UNLUCKY && days(now) > 3 && days(now) < 4));
    upkeep(all, leads, now);
    if (leads) {
      trading(all, now);
      login(all, now);
    }
    return ImmutableMap.copyOf(all);
  }

  private void upkeep(Map<String, Double> all, boolean leads, Instant now) {
    int age = this == ON_DAY_400 ? 400 : this == ON_DAY_370 ? 370 : 10;
    all.put(
        "understudy_certificate_expiry_timestamp_seconds{certificate=\"page\"}", (395 - age) * DAY);
    all.put(
        "understudy_certificate_expiry_timestamp_seconds{certificate=\"api\"}", (3650 - age) * DAY);
    if (this == NEW_WITHOUT_A_DRILL) {
      all.put("understudy_drill_none_since_timestamp_seconds", -20 * DAY);
      all.put("understudy_standby_untried", number(!leads));
      return;
    }
    double drill = (this == WITH_AN_OVERDUE_DRILL ? -99 : -5) * DAY;
    double login = drill - STEP.toSeconds();
    all.put("understudy_drill_last_timestamp_seconds", drill);
    all.put("understudy_drill_last_passed", 1.0);
    all.put(
        "understudy_standby_untried", number(!leads && now.getEpochSecond() > login + 100 * DAY));
  }

  private void trading(Map<String, Double> all, Instant now) {
    // Counters begin again with the daemon.
    Instant begun = now;
    double orders = 0;
    while (begun.isAfter(Instant.EPOCH)
        && !(day(begun) == TUESDAY && time(begun).equals(restart("a")))) {
      orders += number(sendsAnOrder(begun));
      begun = begun.minus(STEP);
    }
    all.put("ib_orders_submitted_total", orders);
    all.put("understudy_orders_counted", 1.0);
    all.put("understudy_relay_bytes_total", (double) Duration.between(begun, now).toMinutes());
    if (ordersPass(now)) {
      all.put("strategy_drawdown_pct{account=\"1\"}", drawdown(now));
    }
  }

  private boolean sendsAnOrder(Instant now) {
    boolean trades =
        this == TRADES_ON_MONDAYS ? day(now) == MONDAY : day(now).compareTo(SATURDAY) < 0;
    return trades && time(now).getMinute() == 0 && time(now).getHour() / 2 == 5;
  }

  private double drawdown(Instant now) {
    if (this == LOSES) {
      return time(now).getHour() % 2 == 0 ? 4 : 6;
    }
    return this == WITHDRAWS && days(now) > 1 ? 12 : 1;
  }

  /** In the weekly window, the worst that a node can show. */
  private void login(Map<String, Double> all, Instant now) {
    boolean failed = this == TAPS_AFTER_THE_WINDOW && isWeeklyWindow(now);
    all.put(
        "understudy_login_tap_awaited{certain=\"false\"}",
        number((failed && day(now) == FRIDAY) || awaitsTap(now)));
    all.put(
        "understudy_cell_phase{phase=\"needs_operator\"}", number(failed && day(now) == SATURDAY));
    all.put("understudy_login_failures_in_row", number(failed));
    all.put("understudy_login_budget_left", failed ? 1.0 : 3.0);
    if (isWindow(now) && !ordersPass(now)) {
      all.put("understudy_login_outage_message{message=\"maintenance\"}", 1.0);
    }
  }

  private static LocalTime restart(String node) {
    return LocalTime.of(node.equals("a") ? 18 : 17, 0);
  }

  private static boolean within(Instant now, String from, String to) {
    return !time(now).isBefore(LocalTime.parse(from)) && time(now).isBefore(LocalTime.parse(to));
  }

  private static DayOfWeek day(Instant now) {
    return LocalDate.ofInstant(now, NEW_YORK).getDayOfWeek();
  }

  private static LocalTime time(Instant now) {
    return LocalTime.ofInstant(now, NEW_YORK);
  }

  private static double days(Instant now) {
    return now.getEpochSecond() / DAY;
  }

  private static double number(boolean holds) {
    return holds ? 1 : 0;
  }
}
