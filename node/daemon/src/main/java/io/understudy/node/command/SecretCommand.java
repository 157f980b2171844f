package io.understudy.node.command;

import io.understudy.node.config.SecretKind;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.settings.Format;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a secret before it is stored in a file of the node. */
@Command(
    name = "secret",
    description = "Checks a secret for a node.",
    mixinStandardHelpOptions = true,
    subcommands = SecretCommand.Verify.class)
public final class SecretCommand extends CommandGroup {

  /** Reports what is wrong, or may be, and shows nothing of the secret. */
  @Command(
      name = "verify",
      description = {
        "Checks the secret on standard input, and shows nothing of it.",
        "Prints what is wrong with it, or may be, and nothing if all is well."
      },
      mixinStandardHelpOptions = true)
  static final class Verify implements Callable<Integer> {
    private static final int BYTES_MAX = 1 << 20;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
        paramLabel = "KIND",
        description =
            "username, password, totp, telegram-token, web-api-keys, or line for any other.")
    private String kind = "";

    @Override
    public Integer call() throws IOException {
      PrintWriter out = spec.commandLine().getOut();
      try {
        Format.oneOf(SecretKind.class)
            .parse(kind)
            .remark(System.in.readNBytes(BYTES_MAX), TotpVerify::remark)
            .ifPresent(out::println);
        return 0;
      } catch (Format.Rejected e) {
        out.println(e.sentence());
        return ExitStatus.USAGE;
      }
    }
  }
}
