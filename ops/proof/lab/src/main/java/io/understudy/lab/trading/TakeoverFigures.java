package io.understudy.lab.trading;

import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.BrokerJournal;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.PhaseLog;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How long a takeover took, whole and by phase.
 *
 * @param total from the kill, or from the last answer through the old relay, to the first answer
 *     through the new one
 * @param phases in order; their sum is the total. The phase {@value #TIME_STEP} is the wait for the
 *     next TOTP time step, during which no node may submit a code for this user
 */
public record TakeoverFigures(Duration total, ImmutableMap<String, Duration> phases) {
  public static final String TIME_STEP = "time_step";
  static final String LOGIN = "login";
  private static final String VERIFY = "verify";

  /** The phase of the node that ends each part of the takeover. */
  private static final ImmutableMap<String, List<String>> PARTS =
      ImmutableMap.<String, List<String>>builder()
          .put("detect", List.of("CLAIMING", "FENCING", "LOGGING_IN"))
          .put("claim", List.of("FENCING", "LOGGING_IN"))
          .put("fence", List.of("LOGGING_IN"))
          .put(LOGIN, List.of("VERIFYING", "RECONCILING", "SERVING"))
          .put(VERIFY, List.of("RECONCILING", "SERVING"))
          .put("reconcile", List.of("SERVING"))
          .buildOrThrow();

  /** Reads the phases from the new leader's log, and the wait from the broker's journal. */
  public static TakeoverFigures of(
      LabCluster cluster, LabNode successor, Instant start, Instant end) {
    return of(
        start,
        end,
        PhaseLog.phasesAfter(successor, start),
        BrokerJournal.read(cluster.directory()).timeStepWait(successor.id(), start, end));
  }

  /**
   * Puts the figures together.
   *
   * @param entered when the new leader entered each phase
   * @param timeStepWait the part of the login in which it waited for the next time step
   */
  static TakeoverFigures of(
      Instant start, Instant end, Map<String, Instant> entered, Duration timeStepWait) {
    Map<String, Duration> phases = new LinkedHashMap<>();
    Instant reached = start;
    for (Map.Entry<String, List<String>> part : PARTS.entrySet()) {
      Instant next = firstOf(part.getValue(), entered, reached);
      if (part.getKey().equals(LOGIN)) {
        Instant allowed = reached.plus(timeStepWait);
        Instant waited = allowed.isAfter(next) ? next : allowed;
        put(phases, TIME_STEP, Duration.between(reached, waited));
        reached = waited;
      }
      put(phases, part.getKey(), Duration.between(reached, next));
      reached = next;
    }
    put(phases, "open", Duration.between(reached, end));
    return new TakeoverFigures(Duration.between(start, end), ImmutableMap.copyOf(phases));
  }

  /** Without the wait for a time step, which no cluster can shorten. */
  public Duration withoutTimeStep() {
    return total.minus(phases.getOrDefault(TIME_STEP, Duration.ZERO));
  }

  /**
   * Without the login as well: the page, IBKR's answer, and the seconds that the gateway program
   * waits before it opens the session.
   */
  public Duration withoutLogin() {
    return withoutTimeStep()
        .minus(phases.getOrDefault(LOGIN, Duration.ZERO))
        .minus(phases.getOrDefault(VERIFY, Duration.ZERO));
  }

  /** A phase that was too short to be seen begins where the one before it ended. */
  private static Instant firstOf(
      List<String> phases, Map<String, Instant> entered, Instant otherwise) {
    for (String phase : phases) {
      Instant at = entered.get(phase);
      if (at != null) {
        return at.isBefore(otherwise) ? otherwise : at;
      }
    }
    return otherwise;
  }

  private static void put(Map<String, Duration> phases, String name, Duration duration) {
    phases.put(name, duration.isNegative() ? Duration.ZERO : duration);
  }
}
