package io.understudy.controller.output;

import io.understudy.controller.text.Fields;
import io.understudy.controller.text.Spans;
import io.understudy.controller.text.Words;
import io.understudy.v1.Cluster;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Drill;
import io.understudy.v1.DrillPlan;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Holdings;
import io.understudy.v1.ListInterruptionsResponse;
import io.understudy.v1.PreflightResponse;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.Window;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** For people. Its layout is not stable for programs. */
public final class TablePrinter implements Printer {

  private final Canvas canvas;
  private final Remedies remedies;

  /**
   * @param remedies for a part of a cluster; those for several gateways name them anyway
   */
  public TablePrinter(Canvas canvas, Remedies remedies) {
    this.canvas = canvas;
    this.remedies = remedies;
  }

  @Override
  public void status(Cluster cluster) {
    new StatusTable(canvas, cluster, remedies.named() ? remedies : Remedies.in(cluster)).print();
    canvas.stream().flush();
  }

  @Override
  public void history(List<HistoryEntry> entries) {
    new Table<>(entries)
        .text("TIME", entry -> Times.word(entry.getAt(), canvas.zone()))
        .text("GATEWAY", HistoryEntry::getGateway)
        .text("NODE", HistoryEntry::getNode)
        .number("EPOCH", entry -> Long.toUnsignedString(entry.getEpoch()))
        .text("KIND", HistoryEntry::getKind)
        .text("WHO", entry -> StatusTable.operator(entry).orElse(""))
        .text("WHAT", HistoryEntry::getSentence)
        .print(canvas);
  }

  @Override
  public void interruptions(ListInterruptionsResponse response, boolean all) {
    InterruptionTables.print(canvas, response.getGatewaysList(), all);
  }

  @Override
  public void discrepancies(String gateway, List<Discrepancy> discrepancies) {
    new Table<>(discrepancies)
        .text("ID", Discrepancy::getId)
        .text("ACCOUNT", Discrepancy::getAccount)
        .text("INSTRUMENT", Discrepancy::getInstrument)
        .text("CLASS", Discrepancy::getInstrumentClass)
        .number("ACTUAL", Discrepancy::getActual)
        .number("EXPECTED", Discrepancy::getExpected)
        .number("TOLERANCE", Discrepancy::getTolerance)
        .print(canvas);
  }

  @Override
  public void windows(List<Window> windows) {
    if (windows.isEmpty()) {
      canvas.println("No window is open.");
    }
    for (Window window : windows) {
      String title = window.getTitle() + (window.getHoldsOrders() ? " (may hold up orders)" : "");
      canvas.println(Words.visible(window.getName()) + "  ", Words.visible(title));
      canvas.println("  text     ", Words.visible(window.getText()));
      if (window.getButtonsCount() > 0) {
        String buttons = String.join("\", \"", window.getButtonsList());
        canvas.println("  buttons  ", "\"" + Words.visible(buttons) + "\"");
      }
    }
  }

  @Override
  public void holdings(Holdings holdings) {
    AccountTables.holdings(canvas, holdings);
    canvas.stream().flush();
  }

  @Override
  public void cancellation(String gateway, Result halt) {
    AccountTables.cancellation(canvas, gateway, halt.getCancellation());
    canvas.stream().flush();
  }

  @Override
  public void event(HistoryEntry entry) {
    canvas.println(
        canvas.paint(Style.DIM, Times.dateTime(entry.getAt(), canvas.zone()))
            + "  "
            + canvas.paint(Style.BOLD, entry.getGateway())
            + "  "
            + entry.getNode()
            + "  epoch "
            + Long.toUnsignedString(entry.getEpoch())
            + "  "
            + entry.getKind()
            + StatusTable.operator(entry).map(who -> "  by " + who).orElse("")
            + (entry.getSentence().isEmpty() ? "" : "  " + entry.getSentence()));
    canvas.stream().flush();
  }

  @Override
  public void silence(SilenceChange change) {
    SilenceLines.print(canvas, change);
  }

  @Override
  public void result(String gateway, Result result) {
    canvas.println(
        canvas.paint(style(result), heading(result))
            + " ("
            + gateway
            + "): "
            + result.getSentence()
            + (result.getRepeated() && result.getOutcome() == Result.Outcome.OUTCOME_DONE
                ? " (this request had already been carried out)"
                : ""));
    String phases = phases(result);
    if (!phases.isEmpty()) {
      canvas.println("  " + phases);
    }
    for (String line :
        PositionLines.result(
            result.getReconciliation(), remedies.command("discrepancies", gateway))) {
      canvas.println("  " + line);
    }
    OrderLines.result(result.getReconciliation()).forEach(line -> canvas.println("  " + line));
    canvas.stream().flush();
  }

  @Override
  public void preflight(String gateway, DrillPlan plan, PreflightResponse response) {
    DrillTables.preflight(canvas, plan, response);
  }

  @Override
  public void drills(List<Drill> drills) {
    DrillTables.drills(canvas, drills);
  }

  @Override
  public void drill(Drill drill) {
    DrillTables.drill(canvas, drill);
  }

  @Override
  public void fact(String text, Fields data) {
    canvas.text(text);
  }

  @Override
  public void accepted(Progress last) {
    canvas.println(
        canvas.paint(Style.GOOD, "Accepted")
            + " ("
            + last.getGateway()
            + "): it continues on its own, see `understudy status --watch`.");
  }

  /** One difference as a clause. */
  public static String discrepancy(Discrepancy discrepancy) {
    return PositionLines.discrepancy(discrepancy);
  }

  /** In the order in which an operation passes them, without those that took no time. */
  private static String phases(Result result) {
    return result.getPhaseMillisMap().entrySet().stream()
        .filter(entry -> entry.getValue() > 0)
        .sorted(Comparator.comparingInt(entry -> PhaseWords.order(entry.getKey())))
        .map(entry -> entry.getKey() + " " + Spans.text(Duration.ofMillis(entry.getValue())))
        .collect(Collectors.joining(", "));
  }

  private static String heading(Result result) {
    return switch (result.getOutcome()) {
      case OUTCOME_DONE -> "Done";
      // A node that has not confirmed a halt, logout or pause may still act.
      case OUTCOME_DEGRADED -> result.hasConfirmations() ? "Not confirmed" : "Done, degraded";
      case OUTCOME_DRY_RUN -> "Dry run, nothing was changed";
      case OUTCOME_FAILED -> "Failed";
      case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> "Outcome unknown";
    };
  }

  private static Style style(Result result) {
    return switch (result.getOutcome()) {
      case OUTCOME_DONE -> Style.GOOD;
      case OUTCOME_DRY_RUN -> Style.BOLD;
      case OUTCOME_DEGRADED -> result.hasConfirmations() ? Style.BAD : Style.BUSY;
      case OUTCOME_FAILED, OUTCOME_UNSPECIFIED, UNRECOGNIZED -> Style.BAD;
    };
  }
}
