package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Unit;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a takeover means for the engine's timers. */
public final class TimerRules {
  /** What {@link #forgetful} reads, with times in UTC. */
  public static final String PROPERTIES = "Id,Persistent,LastTriggerUSec,TimersCalendar";

  private static final Pattern CALENDAR = Pattern.compile("\\{ OnCalendar=(.*) ; next_elapse.*");
  private static final Pattern UTC_TIME =
      Pattern.compile("\\w+ (\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d) UTC");

  /** A timer that does not make up for a job that it has missed. */
  public record Forgetful(String id, Optional<Instant> lastRun, List<String> calendars) {}

  /** A time in systemd's words. */
  public record Due(String words, Instant at) {}

  private TimerRules() {}

  public static Optional<Forgetful> forgetful(Unit timer) {
    List<String> calendars =
        timer.all("TimersCalendar").stream()
            .map(CALENDAR::matcher)
            .filter(Matcher::matches)
            .map(calendar -> calendar.group(1))
            .toList();
    return Optional.of(
            new Forgetful(timer.id(), timeIn(timer.get("LastTriggerUSec")).map(Due::at), calendars))
        .filter(_ -> !timer.has("Persistent", "yes") && !calendars.isEmpty());
  }

  /** The first time in UTC in what systemd has printed. */
  public static Optional<Due> timeIn(String text) {
    return UTC_TIME
        .matcher(text)
        .results()
        .findFirst()
        .map(time ->
            new Due(time.group(), Instant.parse(time.group(1) + "T" + time.group(2) + "Z")));
  }

  /**
   * systemd remembers when a stopped timer was last active, unless it is disabled. Without a stamp
   * of its own, it then runs at once what was due since, which the other node has done.
   */
  public static boolean isRemembered(Unit timer) {
    return timer.get("TimersCalendar").contains("OnCalendar=")
        && !timer.moment("InactiveExit").isZero()
        && timer.get("UnitFileState").startsWith("enabled");
  }

  /** Whether a short job runs, or is about to. */
  public static boolean isBusy(Unit job) {
    return job.has("Type", "oneshot")
        && (job.get("ActiveState").endsWith("activating") || !job.get("Job").isEmpty());
  }
}
