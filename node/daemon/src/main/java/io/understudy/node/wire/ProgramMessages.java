package io.understudy.node.wire;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.v1.Cell;
import io.understudy.v1.Deadline;
import java.util.Optional;

/** What a cell's message says of IBKR's program, in both directions. Pure; any thread. */
final class ProgramMessages {
  private ProgramMessages() {}

  static void add(Cell.Builder cell, ProgramReport report) {
    cell.setProgramVersion(report.version()).setProject(report.project().orElse(""));
    for (ProgramReport.Deadline each : report.deadlines()) {
      Deadline.Builder message =
          cell.addDeadlinesBuilder().setSubject(each.subject()).setWords(each.words());
      each.date().map(WireTimes::timestamp).ifPresent(message::setDate);
    }
  }

  static Optional<ProgramReport> report(Cell cell) {
    return new ProgramReport(
            cell.getProgramVersion(),
            cell.getDeadlinesList().stream()
                .map(ProgramMessages::deadline)
                .collect(ImmutableList.toImmutableList()),
            Optional.of(cell.getProject()))
        .ifAny();
  }

  private static ProgramReport.Deadline deadline(Deadline message) {
    return new ProgramReport.Deadline(
        message.getSubject(),
        message.getWords(),
        WireTimes.instantIf(message.hasDate(), message.getDate()));
  }
}
