package io.understudy.controller.output;

import io.understudy.controller.drill.ClientView;
import io.understudy.controller.drill.DrillWords;
import io.understudy.controller.drill.NodesView;
import io.understudy.controller.drill.Passage;
import io.understudy.controller.drill.Preflights;
import io.understudy.controller.drill.Trend;
import io.understudy.controller.text.Spans;
import io.understudy.v1.Drill;
import io.understudy.v1.DrillPlan;
import io.understudy.v1.DrillStage;
import io.understudy.v1.PreflightCheck;
import io.understudy.v1.PreflightResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Drills for people. */
public final class DrillTables {
  private static final String NONE = "-";

  private DrillTables() {}

  static void preflight(Canvas canvas, DrillPlan plan, PreflightResponse response) {
    new Table<>(response.getChecksList())
        .text("CHECK", PreflightCheck::getCode)
        .column("RESULT", check -> result(plan, check))
        .text("FOUND", check -> found(plan, check))
        .print(canvas);
    int number = 1;
    for (String step : response.getStepsList()) {
      canvas.println("  " + number++ + ". " + step);
    }
    canvas.println(verdict(canvas, plan, response));
    canvas.stream().flush();
  }

  private static Table.Cell result(DrillPlan plan, PreflightCheck check) {
    if (Preflights.overruled(plan, check)) {
      return Table.Cell.of("overruled", Style.BUSY);
    }
    return check.getPassed() ? Table.Cell.of("ok", Style.GOOD) : Table.Cell.of("no", Style.BAD);
  }

  private static String found(DrillPlan plan, PreflightCheck check) {
    return check.getPassed() || Preflights.overruled(plan, check) || !check.getMayOverrule()
        ? check.getSentence()
        : check.getSentence() + " (may be overruled: --overrule " + check.getCode() + ")";
  }

  private static String verdict(Canvas canvas, DrillPlan plan, PreflightResponse response) {
    List<PreflightCheck> standing = Preflights.standing(plan, response);
    return standing.isEmpty()
        ? canvas.paint(Style.GOOD, "The drill may begin.")
        : canvas.paint(Style.BAD, "The drill may not begin")
            + ": "
            + standing.stream().map(PreflightCheck::getCode).collect(Collectors.joining(", "))
            + ".";
  }

  static void drills(Canvas canvas, List<Drill> drills) {
    new Table<>(drills)
        .text("BEGAN", drill -> Times.word(drill.getStartedAt(), canvas.zone()))
        .text("GATEWAY", Drill::getGateway)
        .text("KIND", drill -> DrillWords.kind(drill.getPlan().getKind()))
        .text("STAGE", each -> DrillWords.stage(each.getStage()), each -> style(each.getStage()))
        .number("RECOVERY", drill -> word(NodesView.of(drill).recovery()))
        .number("OUTAGE", drill -> word(ClientView.of(drill).flatMap(ClientView::outage)))
        .text("BY", Drill::getOperator)
        .text("ID", Drill::getId)
        .text("WHY", DrillWords::sentence)
        .print(canvas);
    canvas.stream().flush();
  }

  static void drill(Canvas canvas, Drill drill) {
    NodesView nodes = NodesView.of(drill);
    canvas.println(
        canvas.paint(style(drill.getStage()), heading(drill))
            + " ("
            + drill.getGateway()
            + "): "
            + DrillWords.sentence(drill));
    nodes.there().ifPresent(there -> passage(canvas, "there", there));
    nodes.back().ifPresent(back -> passage(canvas, "back", back));
    ClientView.of(drill).ifPresent(client -> client(canvas, client));
    canvas.stream().flush();
  }

  /** Drills by quarter. */
  public static void trend(Canvas canvas, Trend trend) {
    new Table<>(trend.rows())
        .text("QUARTER", row -> row.quarter().toString())
        .text("KIND", row -> DrillWords.kind(row.kind()))
        .number("DRILLS", Trend.Row::drills)
        .number("PASSED", Trend.Row::passed)
        .number("MEDIAN", row -> word(row.recovery()))
        .number("CHANGE", row -> row.change().map(DrillTables::change).orElse(NONE))
        .number("WORST", row -> word(row.worst()))
        .number("OUTAGE", row -> word(row.outage()))
        .print(canvas);
    canvas.println(
        "  Recovery times are the times out of service, by the nodes' clocks; CHANGE compares the"
            + " median with the previous quarter; OUTAGE is the longest that a client saw.");
    canvas.stream().flush();
  }

  private static void passage(Canvas canvas, String name, Passage passage) {
    canvas.println(
        "  "
            + name
            + ", by the nodes: "
            + Spans.text(passage.whole())
            + passage.parts().stream()
                .filter(part -> part.duration().isPositive())
                .map(part -> part.name() + " " + Spans.text(part.duration()))
                .collect(Collectors.joining(", ", " (", ")")));
  }

  private static void client(Canvas canvas, ClientView client) {
    canvas.println(
        "  by the client on "
            + client.client()
            + ": no answer for "
            + text(client.outage())
            + client
                .fallBackOutage()
                .map(outage -> ", on the way back for " + Spans.text(outage))
                .orElse("")
            + ", "
            + client.doubled()
            + " doubled answers");
  }

  private static String heading(Drill drill) {
    return switch (drill.getStage()) {
      case DRILL_STAGE_PASSED -> "Drill passed";
      case DRILL_STAGE_FAILED -> "Drill failed";
      case DRILL_STAGE_ABORTED -> "Drill aborted";
      case DRILL_STAGE_ACCEPTED,
          DRILL_STAGE_FAULT,
          DRILL_STAGE_RECOVERED,
          DRILL_STAGE_FALLING_BACK,
          DRILL_STAGE_ABORTING ->
          "Drill under way";
      case DRILL_STAGE_UNSPECIFIED, UNRECOGNIZED -> "Drill in a stage unknown to this program";
    };
  }

  static Style style(DrillStage stage) {
    return switch (stage) {
      case DRILL_STAGE_PASSED -> Style.GOOD;
      case DRILL_STAGE_FAILED, DRILL_STAGE_ABORTED -> Style.BAD;
      case DRILL_STAGE_ACCEPTED,
          DRILL_STAGE_FAULT,
          DRILL_STAGE_RECOVERED,
          DRILL_STAGE_FALLING_BACK,
          DRILL_STAGE_ABORTING ->
          Style.BUSY;
      case DRILL_STAGE_UNSPECIFIED, UNRECOGNIZED -> Style.PLAIN;
    };
  }

  private static String text(Optional<Duration> duration) {
    return duration.map(Spans::text).orElse(NONE);
  }

  private static String word(Optional<Duration> duration) {
    return duration.map(Spans::word).orElse(NONE);
  }

  private static String change(Duration change) {
    return (change.isNegative() ? "-" : "+") + Spans.word(change.abs());
  }
}
