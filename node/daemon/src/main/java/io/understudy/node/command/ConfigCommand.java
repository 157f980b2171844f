package io.understudy.node.command;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.input.InputCheck;
import io.understudy.settings.ConfigException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a configuration. */
@Command(
    name = "config",
    description =
        "Checks a configuration, with the files that it names, and prints the values in effect.",
    mixinStandardHelpOptions = true)
public final class ConfigCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE")
  private Path file = Path.of("");

  @Override
  public Integer call() {
    PrintWriter err = spec.commandLine().getErr();
    try {
      NodeConfig config = NodeConfig.load(file, TotpVerify::remark);
      ImmutableList<InputCheck.Finding> findings = InputCheck.of(config);
      for (InputCheck.Finding finding : findings) {
        String label = finding.awaited() ? "warning: " : "";
        err.println("understudyd: " + file + ": " + label + finding.input().sentence());
      }
      if (!findings.stream().allMatch(InputCheck.Finding::awaited)) {
        return ExitStatus.USAGE;
      }
      config.remarks().forEach(remark -> err.println("understudyd: perhaps a mistake: " + remark));
      config.describe().forEach(spec.commandLine().getOut()::println);
      return 0;
    } catch (ConfigException e) {
      err.println("understudyd: " + e.getMessage());
      return ExitStatus.USAGE;
    }
  }
}
