package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.core.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The clock, the agenda, and the parties of one run. */
final class World {
  private static final Instant BEGINNING = Instant.parse("2026-01-05T12:00:00Z");

  private record Entry(long at, long number, Runnable action) {}

  final Scenario scenario;
  final Host host = new Host(this);
  final SupervisorUnit supervisor = new SupervisorUnit(this);
  final Daemon daemon = new Daemon(this);
  final Owner owner = new Owner(this);
  final Judge judge = new Judge(this);
  private final SplittableRandom random;
  private final PriorityQueue<Entry> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Entry::at).thenComparingLong(Entry::number));
  private final Consumer<String> trace;
  private long now;
  private long entries;

  World(Scenario scenario, Consumer<String> trace) {
    this.scenario = scenario;
    this.trace = trace;
    random = new SplittableRandom(scenario.seed());
  }

  /** Throws at the first promise that is broken. */
  void run() {
    scenario.faults().forEach(fault -> at(fault.at(), () -> inject(fault)));
    supervisor.start(false);
    every(250, daemon::act);
    every(100, judge::watch);
    while (now < Scenario.END) {
      Entry next = agenda.remove();
      now = next.at;
      next.action.run();
    }
    judge.conclude();
  }

  private void inject(Scenario.Fault fault) {
    note("FAULT " + fault.kind() + " for " + fault.length() + " ms");
    long end = now + fault.length();
    switch (fault.kind()) {
      case SWITCHOVER -> daemon.cedeUntil(end);
      case DAEMON_DIES -> daemon.dieUntil(end);
      case DAEMON_FREEZES -> daemon.freezeUntil(end);
      case SUPERVISOR_DIES -> supervisor.die();
      case SUPERVISOR_FREEZES -> supervisor.freeze();
      case HOST_HANGS -> host.hangUntil(end);
      case START_HANGS -> host.hangAtNextStart(fault.length());
      case DOCKER_RESTARTS -> host.restartDocker();
      case EVENTS_ARE_LATE -> supervisor.delayEventsUntil(end);
      case EVENTS_ARE_LOST -> supervisor.loseEventsUntil(end);
      case OWNERS_FILES_HANG -> host.filesHangUntil = Math.max(end, host.filesHangUntil);
      case MIGRATION_FAILS -> host.migrationFailsUntil = now + 3 * fault.length();
      case PROGRAM_CRASHES -> host.find(scenario.program()).ifPresent(each -> host.exit(each, 1));
      default -> owner.act(fault);
    }
  }

  long now() {
    return now;
  }

  static Instant wall(long time) {
    return BEGINNING.plusMillis(time);
  }

  Now moment() {
    return new Now(Duration.ofMillis(now), wall(now));
  }

  long between(long min, long max) {
    return random.nextLong(min, max);
  }

  void at(long time, Runnable action) {
    agenda.add(new Entry(Math.max(now, time), entries++, action));
  }

  void after(long min, long max, Runnable action) {
    at(now + between(min, max), action);
  }

  private void every(long pause, Runnable action) {
    at(
        now + pause,
        () -> {
          action.run();
          every(pause, action);
        });
  }

  void note(String line) {
    trace.accept(now + " " + line);
  }
}
