package io.understudy.controller.output;

import com.google.protobuf.Timestamp;
import io.understudy.v1.Cell;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Explanation;
import io.understudy.v1.Gateway;
import io.understudy.v1.Reconciliation;
import java.util.ArrayList;
import java.util.List;

/** The result of the last comparison of positions. */
final class PositionLines {
  private static final int FILLS_MAX = 3;

  private PositionLines() {}

  /** For each node that compared the positions of this gateway. */
  static List<String> of(Gateway gateway, Timestamp now, Remedies remedies, Canvas canvas) {
    List<String> lines = new ArrayList<>();
    for (Cell cell : gateway.getCellsList()) {
      Reconciliation report = cell.getReconciliation();
      if (cell.hasComparisonFailure()) {
        lines.add(
            canvas.paint(
                Style.BAD,
                "the last comparison on node %s failed at %s"
                    .formatted(
                        cell.getNode(),
                        Times.dateTime(cell.getComparisonFailure().getAt(), canvas.zone()))));
      } else if (report.getDiffering() > 0) {
        lines.add(
            canvas.paint(
                Style.BAD,
                report.getDiffering()
                    + " of "
                    + report.getCompared()
                    + " differ on node "
                    + cell.getNode()
                    + "; accept with "
                    + remedies.command("reconcile --accept ID", gateway)));
        lines.addAll(discrepancies(report, remedies.command("discrepancies", gateway)));
      } else if (report.getUnchecked()) {
        lines.add(notChecked(report, " on node " + cell.getNode()));
      } else if (cell.hasReconciliation()) {
        lines.add(
            report.getCompared()
                + " compared on node "
                + cell.getNode()
                + (report.getExplanation().getPassed() == 0
                    ? ", none differs"
                    : ", none differs after the fills"));
      }
      lines.addAll(explanation(report.getExplanation(), canvas));
      lines.addAll(ages(report, now, canvas));
    }
    return lines;
  }

  private static List<String> explanation(Explanation explanation, Canvas canvas) {
    List<String> lines = new ArrayList<>();
    int explained = explanation.getPassed() + explanation.getHeld();
    if (explained > 0) {
      lines.add(
          "fills explain "
              + (explained == 1 ? "1 difference" : explained + " differences")
              + (explanation.getHeld() > 0 ? "; `positions.explained` is hold" : ""));
    }
    List<String> shown = explanation.getFirstList().stream().limit(FILLS_MAX).toList();
    lines.addAll(shown);
    if (explanation.getFills() > shown.size()) {
      lines.add("and " + (explanation.getFills() - shown.size()) + " more fills");
    }
    if (!explanation.getObstacle().isEmpty()) {
      lines.add("not explained: " + explanation.getObstacle());
    }
    return lines.stream().map(line -> Times.local(line, canvas.zone())).toList();
  }

  private static List<String> ages(Reconciliation report, Timestamp now, Canvas canvas) {
    List<String> lines = new ArrayList<>();
    if (report.hasAt()) {
      lines.add("result of " + Times.ago(report.getAt(), now, canvas.zone()));
    }
    if (report.hasBooksAt()) {
      lines.add(
          "books of "
              + Times.ago(report.getBooksAt(), now, canvas.zone())
              + (report.hasBooksCarriedFrom()
                  ? ", carried from " + report.getBooksCarriedFrom()
                  : ", from the node's own source"));
    }
    return lines;
  }

  /**
   * What an operation ended with: the differences, or that nothing was compared.
   *
   * @param all the command that lists all differences
   */
  static List<String> result(Reconciliation report, String all) {
    return report.getUnchecked()
        ? List.of("positions " + notChecked(report, ""))
        : discrepancies(report, all);
  }

  private static String notChecked(Reconciliation report, String where) {
    return "not checked"
        + where
        + ": IBKR has "
        + report.getCompared()
        + ", and `positions.source` names nothing to compare them with";
  }

  /**
   * Those that the report names, and how to see the others.
   *
   * @param all the command that lists all
   */
  private static List<String> discrepancies(Reconciliation report, String all) {
    List<String> lines = new ArrayList<>();
    report.getDiscrepanciesList().forEach(entry -> lines.add(discrepancy(entry)));
    int more = report.getDiffering() - lines.size();
    if (more > 0) {
      lines.add("and " + more + " more; " + all + " lists all");
    }
    return lines;
  }

  static String discrepancy(Discrepancy discrepancy) {
    return discrepancy.getId()
        + ": "
        + discrepancy.getInstrument()
        + (discrepancy.getSymbol().isEmpty() ? "" : " (" + discrepancy.getSymbol() + ")")
        + (discrepancy.getAccount().isEmpty() ? "" : " in " + discrepancy.getAccount())
        + " is "
        + discrepancy.getActual()
        + ", expected "
        + discrepancy.getExpected()
        + (discrepancy.getTolerance().isEmpty()
            ? ""
            : " (tolerance " + discrepancy.getTolerance() + ")");
  }
}
