package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;

/** What happens in a week. */
enum Event {
  DAILY_RESTART("IB Gateway restarts itself, or IBKR resets the Web API's sessions."),
  WEEKLY_LOGIN("IBKR ends every session and token, so that only a whole login helps."),
  WEEKEND("IBKR ends every session, and is away for minutes."),
  SWITCHOVER("The leader hands over on command."),
  MIDNIGHT("An order fills after the day's books. Midnight and a switchover follow."),
  DAEMON_KILLED("The leader's daemon is killed, and its supervisor starts it again."),
  STANDBY_LOST("The standby's host loses its power while the engine trades through it."),
  LEADER_LOST("The leader's host loses its power."),
  WITNESS_LOST("The witness's host loses its power."),
  PLANTED_DIFFERENCE("Shares are sold behind the engine's back, before a daily restart.");

  private final String description;

  Event(String description) {
    this.description = description;
  }

  /**
   * All events in the seed's order. The hosts are lost in a row, the standby's before the leader's,
   * so that each of them has its turn. Trading does not resume after the last event.
   */
  static ImmutableList<Event> week(long seed) {
    List<List<Event>> days = new ArrayList<>();
    Stream.of(DAILY_RESTART, WEEKLY_LOGIN, WEEKEND, SWITCHOVER, MIDNIGHT, DAEMON_KILLED)
        .forEach(event -> days.add(List.of(event)));
    days.add(List.of(STANDBY_LOST, LEADER_LOST, WITNESS_LOST));
    Collections.shuffle(days, new Random(seed));
    days.add(List.of(PLANTED_DIFFERENCE));
    return days.stream().flatMap(List::stream).collect(ImmutableList.toImmutableList());
  }

  String description() {
    return description;
  }

  /** As the command line takes it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
