package io.understudy.controller.output;

import io.understudy.controller.text.Spans;
import io.understudy.v1.Interruption;
import io.understudy.v1.InterruptionReport;
import io.understudy.v1.InterruptionTotal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * For each gateway the sum of its faults, its interruptions with the faults first, their totals,
 * one line for the routine ones, and last the shares of the time with orders.
 */
final class InterruptionTables {
  private static final String FAULT = "fault";
  private static final String UNKNOWN = "unknown";
  private static final String IBKR = "ibkr";

  private InterruptionTables() {}

  /** Some of a report's interruptions, added up. */
  private record Sum(int count, Duration lost) {
    static Sum of(InterruptionReport report, Predicate<Interruption> wanted) {
      List<Interruption> parts = report.getInterruptionsList().stream().filter(wanted).toList();
      return new Sum(
          parts.stream().mapToInt(Interruption::getCount).sum(),
          parts.stream()
              .map(each -> Times.duration(each.getLost()))
              .reduce(Duration.ZERO, Duration::plus));
    }

    String text(String noun, String rest) {
      return "%d %s%s%s (%s)".formatted(count, noun, count == 1 ? "" : "s", rest, Spans.text(lost));
    }
  }

  static void print(Canvas canvas, List<InterruptionReport> reports, boolean all) {
    for (int i = 0; i < reports.size(); i++) {
      if (i > 0) {
        canvas.println("");
      }
      print(canvas, reports.get(i), all);
    }
  }

  private static void print(Canvas canvas, InterruptionReport report, boolean all) {
    String label = report.getGateway() + ": ";
    if (!report.hasFrom()) {
      canvas.println(
          label,
          "nothing is recorded in that period; the record begins when orders can first pass");
      return;
    }
    canvas.println(label, faults(canvas, report));
    List<Interruption> rows =
        all
            ? report.getInterruptionsList()
            : report.getInterruptionsList().stream()
                .filter(each -> !each.getRoutine())
                .sorted(Comparator.comparingInt(each -> rank(each.getKind())))
                .toList();
    if (!rows.isEmpty()) {
      printTables(canvas, rows, report.getTotalsList());
    }
    Sum resets = Sum.of(report, each -> each.getRoutine() && each.getKind().equals(IBKR));
    Sum restarts = Sum.of(report, each -> each.getRoutine() && !each.getKind().equals(IBKR));
    if (!all && resets.count() + restarts.count() > 0) {
      canvas.println(label, routine(resets, restarts));
    }
    canvas.println(label, share(canvas, report));
    if (resets.count() > 0 && report.hasShareOutsideResets()) {
      canvas.println(
          label,
          "outside IBKR's routine resets, they could pass %s %% of the time"
              .formatted(percent(report.getShareOutsideResets())));
    }
  }

  /** A fault may hide in unknown time, so "no fault" does not stand alone beside it. */
  private static String faults(Canvas canvas, InterruptionReport report) {
    Sum faults = Sum.of(report, each -> each.getKind().equals(FAULT));
    Sum unknown = Sum.of(report, each -> each.getKind().equals(UNKNOWN));
    return (faults.count() == 0 ? "no fault" : canvas.paint(Style.BAD, faults.text("fault", "")))
        + (unknown.count() == 0 ? "" : ", and " + Spans.text(unknown.lost()) + " of unknown time");
  }

  private static void printTables(
      Canvas canvas, List<Interruption> rows, List<InterruptionTotal> totals) {
    canvas.println("");
    new Table<>(rows)
        .text("FROM", each -> Times.word(each.getFrom(), canvas.zone()))
        .text("TO", each -> Times.word(each.getTo(), canvas.zone()))
        .number("LOST", each -> Spans.word(Times.duration(each.getLost())))
        .text("KIND", Interruption::getKind, each -> style(each.getKind()))
        .text("CAUSE", Interruption::getCause)
        .number("LOGINS", Interruption::getLogins)
        .text("WHAT", each -> Times.local(each.getSentence(), canvas.zone()))
        .print(canvas);
    canvas.println("");
    new Table<>(
            totals.stream()
                .filter(total -> total.getCount() > 0)
                .sorted(Comparator.comparingInt(total -> rank(total.getKind())))
                .toList())
        .text("KIND", InterruptionTotal::getKind, total -> style(total.getKind()))
        .number("COUNT", InterruptionTotal::getCount)
        .number("LOST", total -> Spans.word(Times.duration(total.getLost())))
        .number("LOGINS", InterruptionTotal::getLogins)
        .print(canvas);
    canvas.println("");
  }

  private static String routine(Sum resets, Sum restarts) {
    List<String> parts = new ArrayList<>();
    if (resets.count() > 0) {
      parts.add(resets.text("routine reset", " of IBKR"));
    }
    if (restarts.count() > 0) {
      parts.add(restarts.text("short restart", " of the gateway"));
    }
    return String.join(" and ", parts) + "; --all lists each";
  }

  private static String share(Canvas canvas, InterruptionReport report) {
    return "orders could pass %s %% of the %s from %s to %s"
        .formatted(
            percent(report.getShareWithOrders()),
            Spans.text(
                Duration.between(Times.instant(report.getFrom()), Times.instant(report.getTo()))),
            Times.dateTime(report.getFrom(), canvas.zone()),
            Times.dateTime(report.getTo(), canvas.zone()));
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(share)
        .movePointRight(2)
        .setScale(3, RoundingMode.DOWN)
        .stripTrailingZeros()
        .toPlainString();
  }

  private static int rank(String kind) {
    return switch (kind) {
      case FAULT -> 0;
      case UNKNOWN -> 1;
      default -> 2;
    };
  }

  private static Style style(String kind) {
    return kind.equals(FAULT) ? Style.BAD : Style.PLAIN;
  }
}
