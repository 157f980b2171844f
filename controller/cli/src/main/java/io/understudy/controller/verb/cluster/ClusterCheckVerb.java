package io.understudy.controller.verb.cluster;

import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Operator;
import io.understudy.bundle.doctor.check.Finding;
import io.understudy.bundle.doctor.check.LoneKeys;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.output.Canvas;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Style;
import io.understudy.controller.output.Table;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.ConfigException;
import io.understudy.settings.ConfigException.Problem;
import io.understudy.settings.Format;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what a cluster file describes, or all that is wrong with it. */
@Command(
    name = "check",
    description = "Show what a cluster file describes, or everything that is wrong with it.")
final class ClusterCheckVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = ClusterOptions.FILE_DEFAULT,
      description = "The cluster file (default: ./" + ClusterOptions.FILE_DEFAULT + ").")
  private Path file = Path.of(ClusterOptions.FILE_DEFAULT);

  ClusterCheckVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try {
      ClusterFile cluster = ClusterFile.load(file);
      cluster.warnings().forEach(root.environment()::tell);
      show(cluster);
      root.environment().out().flush();
      for (Finding lone : LoneKeys.of(cluster, file.resolveSibling("authority"))) {
        root.environment().tell(lone.sentence());
        root.environment().notes().println("  remedy: " + lone.remedy());
      }
      return ExitCode.DONE.number();
    } catch (ConfigException e) {
      root.environment().tell(ClusterOptions.sentence(e));
      if (root.output() != OutputFormat.table) {
        root.printer()
            .fact("", Fields.of("problems", e.problems().stream().map(ClusterCheckVerb::data)));
      }
      return ExitCode.USAGE.number();
    }
  }

  private void show(ClusterFile cluster) {
    if (root.output() != OutputFormat.table) {
      root.printer().fact("", data(cluster));
      return;
    }
    Canvas page = root.environment().page();
    new Table<>(cluster.hosts().values().asList())
        .text("HOST", Host::id, _ -> Style.BOLD)
        .text("ROLE", host -> Format.printConstant(host.role()))
        .text("ADDRESS", Host::address)
        .text("ENDPOINT", host -> host.endpoint().map(HostAndPort::toString).orElse(""))
        .text("HOLDS", host -> holds(cluster, host))
        .print(page);
    page.println("");
    new Table<>(cluster.gateways().values().asList())
        .text("GATEWAY", Gateway::name, _ -> Style.BOLD)
        .text("DRIVER", gateway -> Format.printConstant(gateway.driver()))
        .text("MODE", gateway -> Format.printConstant(gateway.mode()))
        .number("RELAY", Gateway::relayPort)
        .number("PROGRAM", Gateway::programPort)
        .text("SECOND-FACTOR", gateway -> Format.printConstant(gateway.secondFactor()))
        .text("POSITIONS", gateway -> Format.printConstant(gateway.positionsSource()))
        .print(page);
  }

  private static String holds(ClusterFile cluster, Host host) {
    return switch (host.role()) {
      case PRIMARY, STANDBY ->
          Stream.concat(Stream.of("node, ZooKeeper server"), operators(cluster, host))
              .collect(Collectors.joining(", "));
      case WITNESS -> "ZooKeeper server";
      case OPERATOR -> operators(cluster, host).collect(Collectors.joining(", "));
      case TRADING -> "reaches the relays";
    };
  }

  private static Stream<String> operators(ClusterFile cluster, Host host) {
    return cluster.operatorsAt(host).stream()
        .map(operator ->
            operator.role() == Operator.Role.VIEWER
                ? operator.name() + " (viewer)"
                : operator.name());
  }

  private static Fields data(ClusterFile cluster) {
    return Fields.of("cluster", cluster.name())
        .put("hosts", Maps.transformValues(cluster.hosts(), ClusterCheckVerb::data))
        .put("gateways", Maps.transformValues(cluster.gateways(), ClusterCheckVerb::data))
        .put("operators", Maps.transformValues(cluster.operators(), ClusterCheckVerb::data))
        .put("problems", List.of());
  }

  private static Fields data(Host host) {
    Fields keys =
        Fields.of("role", Format.printConstant(host.role())).put("address", host.address());
    host.endpoint().ifPresent(endpoint -> keys.put("endpoint", endpoint.toString()));
    return keys;
  }

  private static Fields data(Gateway gateway) {
    return Fields.of("driver", Format.printConstant(gateway.driver()))
        .put("mode", Format.printConstant(gateway.mode()))
        .put("relay-port", gateway.relayPort())
        .put("program-port", gateway.programPort())
        .put("second-factor", Format.printConstant(gateway.secondFactor()))
        .put("positions", Format.printConstant(gateway.positionsSource()));
  }

  private static Fields data(Operator operator) {
    return Fields.of("role", Format.printConstant(operator.role())).put("host", operator.host());
  }

  private static Fields data(Problem problem) {
    Fields keys = Fields.of("key", problem.path());
    problem.line().ifPresent(line -> keys.put("line", line));
    return keys.put("sentence", problem.sentence());
  }
}
