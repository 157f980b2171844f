package io.understudy.controller.verb;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.Context;
import io.understudy.controller.client.ContextFile;
import io.understudy.controller.client.Contexts;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.DocumentPrinter;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Printer;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.output.TablePrinter;
import io.understudy.settings.Nearest;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root of the command line: what every verb understands, and what it means. */
@Command(
    name = "understudy",
    description = "Monitors and controls a cluster that keeps one Interactive Brokers login alive.",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    sortOptions = false,
    usageHelpAutoWidth = true,
    versionProvider = Version.Provider.class,
    optionListHeading = "%nOptions:%n",
    commandListHeading = "%nVerbs:%n")
public final class Understudy extends VerbGroup {
  /** Carries out a command line, and returns its exit code. */
  @FunctionalInterface
  public interface Runner {
    int execute(Environment environment, String... arguments);
  }

  private final Environment environment;
  private final Runner runner;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "File of contexts; otherwise $UNDERSTUDY_CONFIG, otherwise"
              + " ~/.config/understudy/config.yaml.")
  private @Nullable Path config;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "Context to use instead of the current one.")
  private @Nullable String context;

  @Option(
      names = {"-g", "--gateway"},
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "Gateway (default: the only one).")
  private @Nullable String gateway;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      scope = ScopeType.INHERIT,
      defaultValue = "table",
      description = "${COMPLETION-CANDIDATES} (default: table). Only json and yaml are stable.")
  private OutputFormat output = OutputFormat.table;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      scope = ScopeType.INHERIT,
      defaultValue = "10s",
      converter = SpanConverter.class,
      description = "Limit for finding a node and for its first answer (default: 10s).")
  private Duration timeout = Duration.ofSeconds(10);

  @Option(
      names = {"-v", "--verbose"},
      scope = ScopeType.INHERIT,
      description = "Log to standard error which nodes are asked or skipped.")
  private boolean verbose;

  public Understudy(Environment environment, Runner runner) {
    this.environment = environment;
    this.runner = runner;
  }

  /** Carries out another command line as a step of this one, and returns its exit code. */
  public int execute(Environment inner, String... arguments) {
    return runner.execute(inner, arguments);
  }

  @Override
  protected String withoutVerb(String name) {
    return "A verb is missing.";
  }

  public Environment environment() {
    return environment;
  }

  public OutputFormat output() {
    return output;
  }

  public Duration timeout() {
    return timeout;
  }

  public boolean verbose() {
    return verbose;
  }

  public Path configFile() {
    return ContextFile.locate(
        Optional.ofNullable(config), environment.variables(), environment.home());
  }

  /** The file to read: without one of the user's own, the one that a bundle installed. */
  public Path contextsFile() {
    return config == null
        ? ContextFile.orInstalled(configFile(), environment.variables(), ContextFile.INSTALLED)
        : config;
  }

  public Contexts contexts() {
    return ContextFile.read(contextsFile());
  }

  public Optional<String> contextName() {
    return Optional.ofNullable(context);
  }

  public Optional<String> gatewayName() {
    return Optional.ofNullable(gateway);
  }

  /** A client of the chosen context. Nothing is dialled yet. */
  public ClusterClient connect() {
    return connect(timeout);
  }

  /**
   * The same with a limit of its own where that is shorter.
   *
   * @param limit for finding a node that answers, and for its first answer
   */
  public ClusterClient connect(Duration limit) {
    Context chosen = contexts().select(contextName());
    return new ClusterClient(
        chosen,
        environment.channels().apply(chosen),
        note -> {
          if (verbose) {
            environment.tell(note);
          }
        },
        environment.pause(),
        limit.compareTo(timeout) < 0 ? limit : timeout);
  }

  /** The gateway that the command is about. */
  public Gateway gatewayOf(Cluster cluster) {
    String wanted = gateway;
    if (wanted == null) {
      List<String> names = cluster.getGatewaysList().stream().map(Gateway::getId).toList();
      if (names.size() != 1) {
        throw Failure.usage(
            names.isEmpty()
                ? "Cluster " + cluster.getName() + " has no gateway."
                : "Say which gateway with --gateway; cluster "
                    + cluster.getName()
                    + " has "
                    + String.join(", ", names)
                    + ".");
      }
      return cluster.getGateways(0);
    }
    return gatewayOf(cluster, wanted);
  }

  /** The gateway of that name. */
  public Gateway gatewayOf(Cluster cluster, String wanted) {
    List<String> names = cluster.getGatewaysList().stream().map(Gateway::getId).toList();
    int index = names.indexOf(wanted);
    if (index < 0) {
      throw Failure.usage(
          "Cluster "
              + cluster.getName()
              + " has no gateway "
              + wanted
              + Nearest.to(wanted, names).map(near -> " (did you mean '" + near + "'?)").orElse("")
              + "; it has "
              + String.join(", ", names)
              + ".");
    }
    return cluster.getGateways(index);
  }

  /** The gateways that a reading command is about: the named one, else all. */
  public List<Gateway> gatewaysOf(Cluster cluster) {
    return gateway == null ? cluster.getGatewaysList() : List.of(gatewayOf(cluster));
  }

  /** The cluster with the gateways that the command is about. */
  public Cluster selected(Cluster cluster) {
    return gateway == null
        ? cluster
        : cluster.toBuilder().clearGateways().addGateways(gatewayOf(cluster)).build();
  }

  /** If the operator named a gateway, the suggested commands name it too. */
  public Remedies remedies() {
    return new Remedies(gateway != null);
  }

  public Printer printer() {
    return printer(false);
  }

  /**
   * The printer for the chosen output format.
   *
   * @param stream whether one document of many is shown
   */
  public Printer printer(boolean stream) {
    return switch (output) {
      case table -> new TablePrinter(environment.page(), remedies());
      case json -> new DocumentPrinter(environment.out(), false, stream);
      case yaml -> new DocumentPrinter(environment.out(), true, stream);
    };
  }

  public boolean outIsScreen() {
    return environment.terminal().outIsScreen();
  }
}
