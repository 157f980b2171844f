package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.process.LabException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges the pauses between logins that a leader announces. The limits come from the manual, not
 * from the daemon's code. One thread.
 */
final class Pauses {
  /** After one failed login, two, and so on, as in docs/install/ibkr.md. */
  private static final ImmutableList<Integer> SECONDS =
      ImmutableList.of(90, 270, 360, 720, 1_380, 2_700, 10_800, 36_000, 90_000);

  /** The same for the starts of the user's own tool, as in docs/install/own-gateway.md. */
  private static final ImmutableList<Integer> TOOL_SECONDS = ImmutableList.of(90, 2_700, 90_000);

  /** After an attempt that submitted nothing, or a session that was soon lost. */
  private static final Duration RETRY_MAX = Duration.ofSeconds(30);

  /** The second pause for a person who has the session. A storm's person has left by its end. */
  private static final Duration YIELDING_MAX = Duration.ofSeconds(60);

  private static final Duration ROUNDING = Duration.ofSeconds(2);
  private static final Pattern LOGIN =
      Pattern.compile("(\\d{4}-\\S+Z) .*? (Began login|Could not log in|to=RECONCILING) .*");
  private static final Pattern NOT_SUBMITTED =
      Pattern.compile(" result=(IBKR_AWAY|PAGE_\\w+|SESSION_NOT_OPENED|SESSION_LEFT) ");

  private final ImmutableList<Integer> table;
  private final Supplier<Stream<String>> logs;
  private final Map<Instant, Span.Gate> judged = new HashMap<>();

  /**
   * @param logs the lines of all daemons. The broker does not see every login that was cut short
   */
  Pauses(Driver driver, Supplier<Stream<String>> logs) {
    this.table = driver == Driver.EXTERNAL ? TOOL_SECONDS : SECONDS;
    this.logs = logs;
  }

  /** What a pause that is announced until {@code end} counts as. Fails if it is too long. */
  Span.Gate judge(String reason, Instant end, Instant now) {
    return judged.computeIfAbsent(end, _ -> judgeNew(reason, end, now));
  }

  private Span.Gate judgeNew(String reason, Instant end, Instant now) {
    List<Instant> failures = failures();
    Instant least = end.minus(ROUNDING);
    if (!failures.isEmpty()) {
      int seconds = table.get(Math.min(failures.size(), table.size()) - 1);
      if (least.isBefore(failures.getLast().plusSeconds(seconds))) {
        return Span.Gate.PAUSED;
      }
    }
    if (least.isBefore(now.plus(reason.equals("CompetingSession") ? YIELDING_MAX : RETRY_MAX))) {
      return Span.Gate.WAITING;
    }
    throw new LabException(
        "A pause until %s (%s) is longer than the manual allows after the failed logins of %s"
            .formatted(end, reason, failures));
  }

  /** When each login since the last session began, if IBKR may count it. */
  private List<Instant> failures() {
    List<Instant> failures = new ArrayList<>();
    boolean begun = false;
    for (Matcher line : logs.get().sorted().map(LOGIN::matcher).filter(Matcher::matches).toList()) {
      boolean begins = line.group(2).equals("Began login");
      boolean free = NOT_SUBMITTED.matcher(line.group()).find();
      if (line.group(2).equals("to=RECONCILING")) {
        failures.clear();
      } else if (begins || (!begun && !free)) {
        failures.add(Instant.parse(line.group(1)));
      } else if (begun && free) {
        failures.removeLast();
      }
      begun = begins;
    }
    return failures;
  }
}
