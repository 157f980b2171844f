package io.understudy.controller.verb.cluster;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs for the channels of alerts. */
@Command(name = "alerts", description = "Test the channels for alerts.")
public final class AlertsVerb extends VerbGroup {

  public static CommandLine line(Understudy root) {
    return new CommandLine(new AlertsVerb()).addSubcommand(new AlertsTestVerb(root));
  }
}
