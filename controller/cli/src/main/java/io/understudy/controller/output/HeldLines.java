package io.understudy.controller.output;

import io.understudy.v1.Cell;
import io.understudy.v1.Compliance;
import io.understudy.v1.Gateway;
import io.understudy.v1.Prohibition;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** The halts, logouts and pauses that nodes hold while ZooKeeper does not have them. */
final class HeldLines {
  private HeldLines() {}

  static List<String> of(Gateway gateway, ZoneId zone) {
    List<String> lines = new ArrayList<>();
    for (Cell cell : gateway.getCellsList()) {
      Compliance compliance = cell.getCompliance();
      for (Prohibition held : compliance.getHeldList()) {
        lines.add(
            "%s by %s at %s (%s): held by %s, not yet in ZooKeeper%s"
                .formatted(
                    command(held),
                    held.getOperator(),
                    Times.time(Times.instant(held.getAt()), zone),
                    held.getReason(),
                    cell.getNode(),
                    compliance.getSaveFailure().isEmpty()
                        ? ""
                        : "; it would not survive a restart: " + compliance.getSaveFailure()));
      }
    }
    return lines;
  }

  private static String command(Prohibition held) {
    return switch (held.getKind()) {
      case KIND_HALT -> "halt";
      case KIND_LOGOUT -> "logout";
      case KIND_PAUSE -> "pause";
      case KIND_UNSPECIFIED, UNRECOGNIZED -> "a prohibition";
    };
  }
}
