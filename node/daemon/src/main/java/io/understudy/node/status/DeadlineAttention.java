package io.understudy.node.status;

import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Cell;
import io.understudy.v1.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Words IBKR's warning that logins will fail. Pure. */
final class DeadlineAttention {
  /** As in the alert IbkrDeadline. */
  private static final Duration CRITICAL = Duration.ofDays(7);

  private DeadlineAttention() {}

  static Attention of(Cell cell, Deadline deadline, GatewayCommands commands, Instant now) {
    Instant date = WireTimes.instant(deadline.getDate());
    String when =
        deadline.hasDate()
            ? "on " + LocalDate.ofInstant(date, ZoneOffset.UTC)
            : deadline.getWords().isEmpty() ? "soon" : "(\"" + deadline.getWords() + "\")";
    String update =
        commands.external()
            ? "update your gateway on each node, the standby first, and switch over"
            : "download the current installer, and run `understudy cluster apply --program FILE`";
    String sentence =
        deadline.getSubject().equals(ProgramReport.Deadline.PASSWORD)
            ? "IBKR says that the password expires %s: change it at IBKR, run `understudy secret set` on each node, and switch over"
                .formatted(when)
            : "IBKR ends support for the version of IB Gateway on %s %s: %s"
                .formatted(cell.getNode(), when, update);
    boolean near = deadline.hasDate() && date.isBefore(now.plus(CRITICAL));
    return Attention.ofGateway(near ? Level.CRITICAL : Level.WARNING, cell.getGateway(), sentence)
        .named("IbkrDeadline");
  }
}
