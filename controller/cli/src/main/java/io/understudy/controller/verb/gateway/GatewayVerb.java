package io.understudy.controller.verb.gateway;

import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs for the gateway program itself. */
@Command(name = "gateway", description = "Inspect or operate a gateway's program.")
public final class GatewayVerb extends VerbGroup {

  public static CommandLine line(Understudy root) {
    return new CommandLine(new GatewayVerb())
        .addSubcommand(new GatewayPictureVerb(root))
        .addSubcommand(new GatewayRestartVerb(root))
        .addSubcommand(new GatewayWindowsVerb(root))
        .addSubcommand(new GatewayPressVerb(root))
        .addSubcommand(new GatewayViewVerb(root));
  }
}
