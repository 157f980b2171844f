package io.understudy.controller.verb.secret;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs for the secrets that are entered on a node. */
@Command(name = "secret", description = "Correct a password or another secret of this node.")
public final class SecretVerb extends VerbGroup {

  public static CommandLine line(Understudy root) {
    return new CommandLine(new SecretVerb()).addSubcommand(new SecretSetVerb(root));
  }
}
