package io.understudy.controller.output;

import io.understudy.controller.text.Spans;
import io.understudy.v1.Interruption;
import io.understudy.v1.InterruptionReport;
import io.understudy.v1.InterruptionTotal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;

/** For each gateway its interruptions, their totals, and last the share of the time with orders. */
final class InterruptionTables {
  private InterruptionTables() {}

  static void print(Canvas canvas, List<InterruptionReport> reports) {
    for (int i = 0; i < reports.size(); i++) {
      if (i > 0) {
        canvas.println("");
      }
      print(canvas, reports.get(i));
    }
  }

  private static void print(Canvas canvas, InterruptionReport report) {
    String label = report.getGateway() + ": ";
    if (!report.hasFrom()) {
      canvas.println(
          label,
          "nothing is recorded in that period; the record begins when orders can first pass");
      return;
    }
    if (report.getInterruptionsCount() > 0) {
      new Table<>(report.getInterruptionsList())
          .text("FROM", each -> Times.word(each.getFrom(), canvas.zone()))
          .text("TO", each -> Times.word(each.getTo(), canvas.zone()))
          .number("LOST", each -> Spans.word(Times.duration(each.getLost())))
          .text("KIND", Interruption::getKind, each -> style(each.getKind()))
          .text("CAUSE", Interruption::getCause)
          .number("LOGINS", Interruption::getLogins)
          .text("WHAT", each -> Times.local(each.getSentence(), canvas.zone()))
          .print(canvas);
      canvas.println("");
      new Table<>(report.getTotalsList().stream().filter(total -> total.getCount() > 0).toList())
          .text("KIND", InterruptionTotal::getKind, total -> style(total.getKind()))
          .number("COUNT", InterruptionTotal::getCount)
          .number("LOST", total -> Spans.word(Times.duration(total.getLost())))
          .number("LOGINS", InterruptionTotal::getLogins)
          .print(canvas);
      canvas.println("");
    }
    canvas.println(
        label,
        "orders could pass %s %% of the %s from %s to %s"
            .formatted(
                BigDecimal.valueOf(report.getShareWithOrders())
                    .movePointRight(2)
                    .setScale(3, RoundingMode.DOWN)
                    .stripTrailingZeros()
                    .toPlainString(),
                Spans.text(
                    Duration.between(
                        Times.instant(report.getFrom()), Times.instant(report.getTo()))),
                Times.dateTime(report.getFrom(), canvas.zone()),
                Times.dateTime(report.getTo(), canvas.zone())));
  }

  private static Style style(String kind) {
    return kind.equals("fault") ? Style.BAD : Style.PLAIN;
  }
}
