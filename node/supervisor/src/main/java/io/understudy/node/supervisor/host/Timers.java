package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Unit;
import io.understudy.node.supervisor.rules.TimerRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stamps of the engine's timers, which move with the state. systemd keeps only those with
 * {@code Persistent=true}; the others are kept here, to know what is skipped. Without state they
 * lie in the run's folder, and the daemon carries their time to the next node.
 */
public record Timers(ProgramRunner runner, Declaration declared) {
  private static final Map<String, String> IN_UTC = Map.of("TZ", "UTC");

  private boolean moveWithState() {
    return !declared.slice().isEmpty();
  }

  private Path stamp(String timer) {
    Path folder = moveWithState() ? Path.of("/var/lib/systemd/timers") : declared.run();
    return folder.resolve("stamp-" + timer);
  }

  private void advance(String timer, Instant time) {
    if (HostFiles.modified(stamp(timer)).filter(at -> !at.isBefore(time)).isEmpty()) {
      set(timer, time);
    }
  }

  private void set(String timer, Instant time) {
    Path stamp = stamp(timer);
    try {
      if (!Files.exists(stamp)) {
        HostFiles.write(stamp, "");
      }
      Files.setLastModifiedTime(stamp, FileTime.from(time));
    } catch (IOException e) {
      Journal.warn("Could not write " + stamp + ": " + e.getMessage());
    }
  }

  /**
   * Takes in how far some node has run the jobs. Returns the newest time, unless the state has it.
   */
  public Optional<Instant> ranUntil(Instant time) {
    if (moveWithState()) {
      return Optional.empty();
    }
    if (time.isAfter(Instant.EPOCH)) {
      declared.timers().forEach(timer -> advance(timer, time));
    }
    return declared.timers().stream()
        .flatMap(timer -> HostFiles.modified(stamp(timer)).stream())
        .max(Comparator.naturalOrder());
  }

  private List<TimerRules.Forgetful> forgetful() {
    if (declared.timers().isEmpty()) {
      return List.of();
    }
    Command show = Command.of("systemctl", "show", "-p", TimerRules.PROPERTIES).setting(IN_UTC);
    return Unit.parse(runner.run(show.with(declared.timers())).output()).stream()
        .flatMap(timer -> TimerRules.forgetful(timer).stream())
        .toList();
  }

  public void noteRuns() {
    forgetful().forEach(timer -> timer.lastRun().ifPresent(last -> advance(timer.id(), last)));
  }

  /**
   * Before a start. Returns a sentence for each job that was due since the end, and will not run.
   */
  public List<String> prepare() throws HostException {
    Systemd systemd = new Systemd(runner, declared);
    List<String> remembered =
        systemd
            .show(
                "TimersCalendar,InactiveExitTimestampMonotonic,UnitFileState,Id", declared.timers())
            .stream()
            .filter(TimerRules::isRemembered)
            .map(Unit::id)
            .toList();
    if (!remembered.isEmpty()) {
      Journal.quote(systemd.run(remembered, "disable"));
    }
    String lack =
        moveWithState() || declared.peers().isEmpty()
            ? "Persistent=true"
            : "Persistent=true or engine.state";
    List<String> skipped = new ArrayList<>();
    for (TimerRules.Forgetful timer : forgetful()) {
      HostFiles.modified(stamp(timer.id()))
          .flatMap(stamp -> firstMissed(timer, stamp))
          .ifPresent(due ->
              skipped.add(
                  "skipped the job of "
                      + timer.id()
                      + ", which was due on "
                      + due.words()
                      + " and lacks "
                      + lack));
      set(timer.id(), Instant.now());
    }
    return skipped;
  }

  /** A calendar is read in the host's time zone, so this asks without {@code TZ}. */
  private Optional<TimerRules.Due> firstMissed(TimerRules.Forgetful timer, Instant stamp) {
    Command next =
        Command.of("systemd-analyze", "calendar", "--base-time=@" + stamp.getEpochSecond());
    return timer.calendars().stream()
        .map(calendar -> runner.run(next.with(calendar)).output())
        .flatMap(String::lines)
        .filter(line -> line.matches(" *(Next elapse|\\(in UTC\\)): .*"))
        .flatMap(line -> TimerRules.timeIn(line).stream())
        .filter(due -> !due.at().isAfter(Instant.now()))
        .findFirst();
  }
}
