package io.understudy.controller.verb.control;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs for the trading engine that follows the leader. */
@Command(name = "engine", description = "Start a trading engine that waits for an operator.")
public final class EngineVerb extends VerbGroup {

  public static CommandLine line(Understudy root) {
    return new CommandLine(new EngineVerb()).addSubcommand(new EngineStartVerb(root));
  }
}
