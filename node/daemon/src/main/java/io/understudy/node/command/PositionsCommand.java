package io.understudy.node.command;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.config.PositionsConfig;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.driver.file.FilePositionSource;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.input.PositionSources;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.WatchedSource;
import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Inspects what a trading engine expects to hold. */
@Command(
    name = "positions",
    description = "Inspects what a trading engine expects to hold.",
    mixinStandardHelpOptions = true,
    subcommands = PositionsCommand.Verify.class)
public final class PositionsCommand extends CommandGroup {

  /** Prints how a node reads a file or a query. */
  @Command(
      name = "verify",
      description =
          "Prints how a node reads FILE, or the file or query that CONFIG names:"
              + " accounts, how many positions, the first of them.",
      mixinStandardHelpOptions = true)
  static final class Verify implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
        names = "--config",
        paramLabel = "CONFIG",
        description = "A node's configuration, whose source and positions.columns apply.")
    private @Nullable Path config;

    @Option(
        names = "--gateway",
        paramLabel = "NAME",
        description = "The gateway whose source and columns apply, where those of CONFIG differ.")
    private @Nullable String gateway;

    @Parameters(
        paramLabel = "FILE",
        arity = "0..1",
        description = "CSV, JSON, or a Flex query of IBKR (default: the source that CONFIG names).")
    private @Nullable Path file;

    @Override
    public Integer call() {
      try (WatchedSource source =
          file == null ? configured() : new FilePositionSource(file, columns())) {
        PositionsSummary.of(source.read(ExpectedRows.all()))
            .forEach(spec.commandLine().getOut()::println);
        return 0;
      } catch (ConfigException | DriverException e) {
        spec.commandLine().getErr().println("understudyd: " + e.getMessage());
        return ExitStatus.USAGE;
      }
    }

    private WatchedSource configured() throws ConfigException {
      if (config == null) {
        throw new ParameterException(spec.commandLine(), "Missing FILE or --config=CONFIG");
      }
      PositionsConfig positions =
          only(
              chosen(config).filter(one -> !(one.source() instanceof PositionsConfig.Unchecked)),
              "compares positions",
              "positions");
      return PositionSources.of(positions).orElseThrow();
    }

    private Columns columns() throws ConfigException {
      return config == null
          ? Columns.DEFAULT
          : only(
              chosen(config).flatMap(one -> PositionSources.columns(one.source()).stream()),
              "reads a positions file",
              "positions.columns");
    }

    private Stream<PositionsConfig> chosen(Path configuration) throws ConfigException {
      return NodeConfig.load(configuration, TotpVerify::remark).gateways().values().stream()
          .filter(one -> gateway == null || one.id().value().equals(gateway))
          .map(GatewayConfig::positions);
    }

    /** The one value that the chosen gateways have under the key. */
    private <T> T only(Stream<T> values, String wanted, String key) {
      ImmutableSet<T> different = values.collect(ImmutableSet.toImmutableSet());
      if (different.size() != 1) {
        throw new ParameterException(
            spec.commandLine(),
            different.isEmpty()
                ? config + ": no such gateway, or none that " + wanted
                : config + ": gateways with different " + key + " (choose one with --gateway)");
      }
      return different.iterator().next();
    }
  }
}
