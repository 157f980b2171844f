package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Streams;
import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A cluster as its file describes it, checked: names and addresses are unique and within the
 * tunnel's subnet, the number of voters is odd, ports do not clash. Maps keep the file's order.
 *
 * @param hosts by id, operators' devices last
 * @param gateways by name
 * @param operators by name
 */
@Immutable
public record ClusterFile(
    String name,
    Tunnel tunnel,
    ImmutableMap<String, Host> hosts,
    Ports ports,
    Timings timings,
    ImmutableMap<String, Gateway> gateways,
    ImmutableMap<String, Operator> operators,
    Alerts alerts,
    Log log,
    Drills drills) {

  /**
   * Reads and checks a cluster file. Changes nothing.
   *
   * @throws ConfigException with every problem at once
   */
  public static ClusterFile load(Path file) throws ConfigException {
    return ClusterFileReader.load(file);
  }

  /** What is allowed but may not work on the nodes, one sentence each. */
  public ImmutableList<String> warnings() {
    return Streams.concat(
            timings.warning(voters().size()).stream(),
            GatewayWarnings.ofCount(gateways.size()).stream(),
            gateways.values().stream()
                .flatMap(gateway -> GatewayWarnings.of(gateway, nodes().size()).stream()))
        .collect(ImmutableList.toImmutableList());
  }

  /** The engines that follow the leaders of their gateways. */
  public ImmutableList<TradingEngine> engines() {
    return gateways.values().stream()
        .flatMap(gateway -> gateway.engine().stream())
        .collect(ImmutableList.toImmutableList());
  }

  public ImmutableList<OwnGateway> ownGateways() {
    return gateways.values().stream()
        .flatMap(gateway -> gateway.own().stream())
        .collect(ImmutableList.toImmutableList());
  }

  /** The hosts that run the daemon. */
  public ImmutableList<Host> nodes() {
    return hosts(host -> host.role().node());
  }

  /**
   * The hosts that run a ZooKeeper server, witnesses last. The authority assigns server ids in this
   * order: the witness gets the highest one at first, so the ensemble's leader tends to run there.
   */
  public ImmutableList<Host> voters() {
    return ImmutableList.<Host>builder()
        .addAll(nodes())
        .addAll(hosts(host -> host.role() == HostRole.WITNESS))
        .build();
  }

  /** T of the nodes. */
  public Duration sessionTimeout() {
    return timings.sessionTimeout(voters().size());
  }

  /**
   * The hosts that it has a tunnel to, in the file's order: nodes have one to every host, and any
   * two voters have one, because ZooKeeper needs a majority whose members all reach each other.
   */
  public ImmutableList<Host> peersOf(Host host) {
    return hosts(other -> !other.id().equals(host.id()) && talk(host.role(), other.role()));
  }

  private static boolean talk(HostRole one, HostRole other) {
    return one.node() || other.node() || (one.votes() && other.votes());
  }

  /**
   * The operators whose certificates belong on that host. One who works on a node works on every
   * node, so that the loss of a node does not take the keys along.
   */
  public ImmutableList<Operator> operatorsAt(Host host) {
    return operators.values().stream()
        .filter(operator ->
            operator.host().equals(host.id())
                || host.deviceOf(operator.name())
                || (host.role().node()
                    && nodes().stream().anyMatch(node -> node.id().equals(operator.host()))))
        .collect(ImmutableList.toImmutableList());
  }

  /** The names of the secrets that belong on that host. Only nodes have any. */
  public ImmutableList<String> secretsAt(Host host) {
    ImmutableList.Builder<String> names = ImmutableList.builder();
    if (host.role().node()) {
      for (Gateway gateway : gateways.values()) {
        GatewayCredential.of(gateway).forEach(each -> names.add(each.nameFor(gateway)));
      }
      AlertCredential.of(alerts).forEach(each -> names.add(each.credential()));
    }
    return names.build();
  }

  /** The host or device whose loss would leave no operator, if there is one. */
  public Optional<Host> onlyHostOfOperators() {
    ImmutableList<Host> places =
        hosts(host ->
            operatorsAt(host).stream().anyMatch(each -> each.role() == Operator.Role.OPERATOR));
    return places.size() == 1 ? Optional.of(places.getFirst()) : Optional.empty();
  }

  /** Without the devices of operators who may no longer use the tunnel. */
  public ClusterFile withoutDevicesOf(Predicate<String> operator) {
    ImmutableSet<String> gone =
        operators.keySet().stream().filter(operator).collect(ImmutableSet.toImmutableSet());
    ImmutableMap<String, Host> kept =
        hosts.entrySet().stream()
            .filter(host -> gone.stream().noneMatch(host.getValue()::deviceOf))
            .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));
    return new ClusterFile(
        name, tunnel, kept, ports, timings, gateways, operators, alerts, log, drills);
  }

  private ImmutableList<Host> hosts(Predicate<Host> wanted) {
    return hosts.values().stream().filter(wanted).collect(ImmutableList.toImmutableList());
  }
}
