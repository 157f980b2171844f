package io.understudy.controller.verb.cluster;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.output.SilenceLines;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import io.understudy.v1.SilenceChange;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs for alerts and their channels. */
@Command(name = "alerts", description = "Silence an alert, or test the channels for alerts.")
public final class AlertsVerb extends VerbGroup {
  static final String SILENCE_EXIT_CODES =
      "%nExit codes: 0 done on every node, 1 or 2 refused, 3 done on some nodes, 4 not confirmed"
          + " by any, 5 no node or no Alertmanager answers.";

  public static CommandLine line(Understudy root) {
    return new CommandLine(new AlertsVerb())
        .addSubcommand(new AlertsSilenceVerb(root))
        .addSubcommand(new AlertsUnsilenceVerb(root))
        .addSubcommand(new AlertsTestVerb(root));
  }

  /** Shows what was done on each node, and returns the exit code. */
  static int report(Understudy root, SilenceChange change) {
    root.printer().silence(change);
    ExitCode code =
        switch (SilenceLines.extent(change)) {
          case ALL -> ExitCode.DONE;
          case SOME -> ExitCode.DEGRADED;
          case NONE -> ExitCode.UNREACHABLE;
          case UNKNOWN -> ExitCode.UNKNOWN;
        };
    return code.number();
  }
}
