package io.understudy.controller.drill;

import com.google.protobuf.Struct;
import io.understudy.controller.text.Fields;
import io.understudy.v1.Drill;
import io.understudy.v1.DrillMark;
import io.understudy.v1.DrillPlan;
import io.understudy.v1.DrillSight;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A report for programs. Times are ISO 8601 in UTC, durations are seconds, what is not known is
 * null. Keys are only added; a change in the meaning of one raises {@link #SCHEMA}.
 */
final class ReportData {
  static final int SCHEMA = 1;

  private ReportData() {}

  static Struct of(DrillReport report) {
    Drill drill = report.drill();
    return Fields.of("schema", SCHEMA)
        .put("drill", asked(drill))
        .put("verdict", verdict(report))
        .put("nodes", nodes(report.nodes()))
        .put("client", report.client().map(ReportData::client))
        .put("before", drill.hasBefore() ? sight(drill.getBefore()) : Optional.empty())
        .put("after", drill.hasAfter() ? sight(drill.getAfter()) : Optional.empty())
        .put("timeline", drill.getMarksList().stream().map(ReportData::mark))
        .put("versions", versions(report))
        .struct();
  }

  private static Fields asked(Drill drill) {
    DrillPlan plan = drill.getPlan();
    return Fields.of("id", drill.getId())
        .put("gateway", drill.getGateway())
        .put("kind", DrillWords.kind(plan.getKind()))
        .put("target", plan.getTarget().isEmpty() ? Optional.empty() : plan.getTarget())
        .put("fallBack", plan.getFallBack())
        .put("overruled", plan.getOverruleList())
        .put("operator", drill.getOperator())
        .put("reason", drill.getReason())
        .put("origin", drill.getOrigin())
        .put("originEpoch", Long.toUnsignedString(drill.getOriginEpoch()))
        .put("startedAt", DrillWords.instant(drill.getStartedAt()))
        .put("deadline", DrillWords.instant(drill.getDeadline()))
        .put(
            "endedAt",
            drill.hasEndedAt() ? DrillWords.instant(drill.getEndedAt()) : Optional.empty());
  }

  private static Fields verdict(DrillReport report) {
    Drill drill = report.drill();
    return Fields.of("stage", DrillWords.stage(drill.getStage()))
        .put("passed", DrillWords.passed(drill))
        .put("sentence", drill.getSentence())
        .put("rto", report.rto())
        .put("recovery", report.nodes().recovery());
  }

  private static Fields nodes(NodesView nodes) {
    return Fields.of("fault", nodes.fault())
        .put("servedOn", nodes.waiting())
        .put("there", nodes.there().map(ReportData::passage))
        .put("back", nodes.back().map(ReportData::passage));
  }

  private static Fields client(ClientView client) {
    return Fields.of("host", client.client())
        .put("interval", client.interval())
        .put("probes", client.probes())
        .put("answered", client.answered())
        .put("doubled", client.doubled())
        .put("outage", client.outage())
        .put("fallBackOutage", client.fallBackOutage())
        .put("there", client.there().map(ReportData::passage))
        .put("back", client.back().map(ReportData::passage))
        .put("stretches", client.stretches().stream().map(ReportData::stretch))
        .put("remarks", client.remarks());
  }

  private static Fields stretch(ClientView.Stretch stretch) {
    return Fields.of("node", stretch.node()).put("from", stretch.from()).put("to", stretch.to());
  }

  private static Fields passage(Passage passage) {
    Fields phases = new Fields();
    passage.parts().forEach(part -> phases.put(part.name(), part.duration()));
    return Fields.of("from", passage.from())
        .put("to", passage.to())
        .put("whole", passage.whole())
        .put("phases", phases);
  }

  private static Fields sight(DrillSight sight) {
    return Fields.of("at", DrillWords.instant(sight.getAt()))
        .put("node", sight.getNode())
        .put("epoch", Long.toUnsignedString(sight.getEpoch()))
        .put("positionsCompared", sight.getPositionsCompared())
        .put("discrepancies", sight.getDiscrepancies())
        .put("openOrders", sight.hasOpenOrders() ? sight.getOpenOrders() : Optional.empty())
        .put("sessions", sight.getSessions());
  }

  private static Fields mark(DrillMark mark) {
    return Fields.of("at", DrillWords.instant(mark.getAt()))
        .put("node", mark.getNode())
        .put("epoch", Long.toUnsignedString(mark.getEpoch()))
        .put("what", mark.getWhat());
  }

  private static Fields versions(DrillReport report) {
    return Fields.of("nodes", new TreeMap<>(report.drill().getVersionsMap()))
        .put("commandLine", report.version());
  }
}
