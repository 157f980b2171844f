package io.understudy.node.core.drill;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of a drill, from its record. Pure.
 *
 * @param sentence what was found, for people
 */
@Immutable
public record DrillVerdict(boolean passed, String sentence) {

  /** The verdict on a drill that has run to its end. */
  public static DrillVerdict of(Drill drill) {
    return of(drill, ImmutableList.of());
  }

  /** The same, with remarks that do not change the result. */
  public static DrillVerdict of(Drill drill, ImmutableList<String> remarks) {
    ImmutableList<String> faults = faults(drill);
    String told =
        served(drill, DrillMark.FAULT, !drill.plan().kind().injected())
            .map(leg -> leg.end() + " again " + seconds(leg.took()) + " after " + begin(drill, leg))
            .orElse("no node served again");
    String back =
        wayBack(drill).map(took -> ", and on the way back after " + seconds(took)).orElse("");
    String text = told + back;
    String end = remarks.isEmpty() ? "" : "; " + String.join("; ", remarks);
    return faults.isEmpty()
        ? new DrillVerdict(true, "passed: " + text + "; " + held(drill) + end)
        : new DrillVerdict(false, "failed: " + String.join("; ", faults) + " (" + text + ")" + end);
  }

  /**
   * From the fault until orders could pass again, by the clocks of the nodes: where the leader gave
   * up cleanly, from the moment when it shut its gate. With an engine: from its stop until it is
   * healthy. Empty until then.
   */
  public static Optional<Duration> recovery(Drill drill) {
    return served(drill, DrillMark.FAULT, !drill.plan().kind().injected()).map(Leg::took);
  }

  /** The recovery time of the way back. */
  public static Optional<Duration> wayBack(Drill drill) {
    return served(drill, DrillMark.FALLING_BACK, true).map(Leg::took);
  }

  /** The time from when one node stops serving until the next one serves. */
  private record Leg(DrillMark from, DrillMark open) {
    Duration took() {
      return Duration.between(from.at(), open.at());
    }

    String end() {
      return open.says(DrillMark.ENGINE_HEALTHY) ? "the engine was healthy" : "orders passed";
    }
  }

  /** {@code orderly}: until it begins to cede, the node that gives up has served. */
  private static Optional<Leg> served(Drill drill, String beginning, boolean orderly) {
    Optional<DrillMark> from = Optional.empty();
    boolean engine = drill.mark(DrillMark.ENGINE_HEALTHY).isPresent();
    for (DrillMark mark : drill.marks()) {
      boolean cedes =
          orderly
              && (mark.says(DrillMark.CEDING) || mark.says(DrillMark.ENGINE_STOPPING))
              && from.filter(begun -> begun.node().equals(mark.node()))
                  .filter(begun -> !begun.says(DrillMark.ENGINE_STOPPING))
                  .isPresent();
      if (mark.says(beginning) || cedes) {
        from = Optional.of(mark);
      } else if (from.isPresent()
          && mark.says(engine ? DrillMark.ENGINE_HEALTHY : DrillMark.GATE_OPEN)) {
        return Optional.of(new Leg(from.orElseThrow(), mark));
      }
    }
    return Optional.empty();
  }

  private static ImmutableList<String> faults(Drill drill) {
    List<String> faults = new ArrayList<>();
    Duration rto = drill.plan().rto().orElse(DrillSettings.DEFAULT.rto());
    overrun(recovery(drill), rto).ifPresent(faults::add);
    overrun(wayBack(drill), rto).ifPresent(fault -> faults.add("the way back " + fault));
    if (recovery(drill).isEmpty() || drill.after().isEmpty()) {
      faults.add("no node served again");
      return ImmutableList.copyOf(faults);
    }
    boolean alone =
        drill.plan().kind().takenOver()
            && served(drill, DrillMark.FAULT, false)
                .filter(leg -> leg.open().node().equals(drill.origin()))
                .isPresent();
    if (alone) {
      faults.add("no other node took over from node " + drill.origin());
    }
    DrillSight before = drill.before();
    DrillSight after = drill.after().orElseThrow();
    if (after.discrepancies() > 0) {
      faults.add("positions that differ: " + after.discrepancies());
    }
    if (after.positionsCompared() != before.positionsCompared()) {
      faults.add(
          "%d positions were compared (before: %d)"
              .formatted(after.positionsCompared(), before.positionsCompared()));
    }
    boolean lost =
        before.openOrders().isPresent()
            && after.openOrders().isPresent()
            && after.openOrders().orElseThrow() < before.openOrders().orElseThrow();
    if (lost) {
      faults.add(
          "%d orders are open (before: %d)"
              .formatted(after.openOrders().orElseThrow(), before.openOrders().orElseThrow()));
    }
    if (after.sessions() != 1) {
      faults.add(after.sessions() + " nodes have a brokerage session (expected: one)");
    }
    return ImmutableList.copyOf(faults);
  }

  private static String held(Drill drill) {
    int count = drill.before().positionsCompared();
    return "%d %s as before, one brokerage session"
        .formatted(count, count == 1 ? "position" : "positions");
  }

  private static String begin(Drill drill, Leg leg) {
    if (leg.from().says(DrillMark.ENGINE_STOPPING)) {
      return "it began to stop";
    }
    return switch (drill.plan().kind()) {
      case SWITCHOVER, LOGIN_ONLY -> "the gate was shut";
      case CRASH, PARTITION, GATEWAY_CRASH -> "the fault";
    };
  }

  private static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
  }

  private static Optional<String> overrun(Optional<Duration> leg, Duration rto) {
    return leg.filter(took -> took.compareTo(rto) > 0)
        .map(took -> "took " + seconds(took) + ", longer than the objective of " + seconds(rto));
  }
}
