package io.understudy.node;

import io.understudy.node.command.ConfigCommand;
import io.understudy.node.command.ExitStatus;
import io.understudy.node.command.JournalCommand;
import io.understudy.node.command.PictureCommand;
import io.understudy.node.command.PositionsCommand;
import io.understudy.node.command.SecretCommand;
import io.understudy.node.command.TotpCommand;
import io.understudy.node.command.Version;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.log.DaemonLog;
import io.understudy.node.log.ServiceJournal;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.ConfigException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code understudyd}: runs a node, or checks a file that a node would use. */
@Command(
    name = "understudyd",
    description = "Keeps one IBKR login alive on exactly one of several machines.",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    synopsisSubcommandLabel = "[COMMAND]",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:stopped cleanly, or the checked file is usable",
      "1:the command line or a file is wrong; nothing was started",
      "2:could not start: coordination, a port, another daemon",
      "3:stopped by force: something could not be confirmed in time",
      "70:stopped by a bug; all gateways were fenced"
    },
    subcommands = {
      ConfigCommand.class,
      PositionsCommand.class,
      PictureCommand.class,
      SecretCommand.class,
      TotpCommand.class,
      JournalCommand.class
    })
public final class Main implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's configuration, default ${DEFAULT-VALUE}.",
      scope = ScopeType.LOCAL)
  private Path config = Path.of("/etc/understudy/understudyd.yaml");

  private Main() {}

  /** Runs the command line and ends the process with its exit status. */
  public static void main(String[] args) {
    // Java would otherwise use the digits and letter cases of the operator's language.
    Locale.setDefault(Locale.ROOT);
    DaemonLog.begin();
    int status = commandLine().execute(args);
    Runtime.getRuntime().halt(status);
  }

  private static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    line.setParameterExceptionHandler((exception, _) -> {
      line.getErr().println("understudyd: " + exception.getMessage());
      return ExitStatus.USAGE;
    });
    return line;
  }

  @Override
  public Integer call() {
    PrintWriter err = spec.commandLine().getErr();
    try {
      NodeConfig loaded = NodeConfig.load(config, TotpVerify::remark);
      DaemonLog.use(loaded.log());
      return NodeDaemon.start(config, loaded).awaitEnd();
    } catch (ConfigException e) {
      err.println(ServiceJournal.error("understudyd: " + e.getMessage()));
      return ExitStatus.USAGE;
    } catch (DriverException e) {
      err.println(ServiceJournal.error("understudyd: " + e.getMessage()));
      return ExitStatus.NO_START;
    }
  }
}
