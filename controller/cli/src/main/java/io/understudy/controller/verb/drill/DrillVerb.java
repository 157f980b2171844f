package io.understudy.controller.verb.drill;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Failovers that are practised. */
@Command(
    name = "drill",
    description = "Practise a failover on the running cluster, measure it, and report it.")
public final class DrillVerb extends VerbGroup {

  /** The group with its verbs, in the order in which they are used. */
  public static CommandLine line(Understudy root) {
    return new CommandLine(new DrillVerb())
        .addSubcommand(new DrillPlanVerb(root))
        .addSubcommand(new DrillRunVerb(root))
        .addSubcommand(new DrillAbortVerb(root))
        .addSubcommand(new DrillListVerb(root))
        .addSubcommand(new DrillReportVerb(root))
        .addSubcommand(new DrillScheduleVerb(root));
  }
}
