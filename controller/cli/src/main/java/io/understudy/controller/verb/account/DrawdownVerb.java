package io.understudy.controller.verb.account;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs for the high-water marks. */
@Command(name = "drawdown", description = "Reset the high-water mark after a withdrawal.")
public final class DrawdownVerb extends VerbGroup {

  public static CommandLine line(Understudy root) {
    return new CommandLine(new DrawdownVerb()).addSubcommand(new DrawdownResetVerb(root));
  }
}
