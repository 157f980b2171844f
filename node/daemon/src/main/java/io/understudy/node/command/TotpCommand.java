package io.understudy.node.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteStreams;
import io.understudy.node.config.SecretFile;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a secret for one-time codes. */
@Command(
    name = "totp",
    description = "Checks a secret for one-time codes.",
    mixinStandardHelpOptions = true,
    subcommands = TotpCommand.Verify.class)
public final class TotpCommand extends CommandGroup {

  /** Reports whether a file is usable; shows neither the secret nor a code. */
  @Command(
      name = "verify",
      description = "Reports whether FILE holds a usable secret; shows neither it nor a code.",
      mixinStandardHelpOptions = true)
  static final class Verify implements Callable<Integer> {
    private static final int LINE_MAX = 100;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
        paramLabel = "FILE",
        description = "Base32, an otpauth:// address, or an export of the 2FAS app.")
    private Path file = Path.of("");

    @Option(
        names = "--code",
        description =
            "Also asks for the code that the phone shows, or reads it from standard input, and compares.")
    private boolean compare;

    @Override
    public Integer call() throws IOException {
      SecretSource source = () -> SecretFile.readText(file);
      TotpVerify.Result result = TotpVerify.verify(source, Instant.now());
      if (compare && result.usable()) {
        try (Secret code = typedCode()) {
          result = TotpVerify.compare(source, code, Instant.now());
        }
      }
      PrintWriter out = result.usable() ? spec.commandLine().getOut() : spec.commandLine().getErr();
      out.println(result.sentence());
      return result.usable() ? 0 : ExitStatus.USAGE;
    }

    /** A code is valid for a login, so it is neither an argument nor echoed. */
    private static Secret typedCode() throws IOException {
      Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
      if (console.isEmpty()) {
        return Secret.of(firstLine(System.in));
      }
      char[] typed = console.get().readPassword("The code that the phone shows now: ");
      return typed == null ? Secret.of("") : new Secret(typed);
    }

    private static String firstLine(InputStream in) throws IOException {
      BufferedReader reader =
          new BufferedReader(new InputStreamReader(ByteStreams.limit(in, LINE_MAX), UTF_8));
      return Objects.requireNonNullElse(reader.readLine(), "");
    }
  }
}
