package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.bundle.authority.Identity;
import io.understudy.bundle.authority.Material;
import io.understudy.bundle.authority.TunnelKeys;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.settings.gateway.Dialect;
import java.time.Duration;
import java.util.function.Predicate;

/** A host in its cluster: everything that its files are rendered from. */
@Immutable
record Place(ClusterFile cluster, Material material, Host host) {
  /**
   * The interfaces that a tunnel can have. Units and rules name both, so a key rotation changes
   * neither and requires no restart.
   */
  static final ImmutableList<String> INTERFACES = ImmutableList.of("wg0", "wg1");

  /** The first line of each file that can hold a comment. */
  String header() {
    return "# Host %s of cluster %s. %s\n".formatted(host.id(), cluster.name(), Dialect.RENDERED);
  }

  /** The address of that node's status page. */
  String pageOf(Host node) {
    return "https://%s:%d/".formatted(node.address(), cluster.ports().page());
  }

  /** This host's certificate among those. */
  Identity identity(ImmutableMap<String, Identity> byName) {
    return identity(byName, host.id());
  }

  static Identity identity(ImmutableMap<String, Identity> byName, String name) {
    Identity identity = byName.get(name);
    if (identity == null) {
      throw new IllegalArgumentException("the authority has no certificate for " + name);
    }
    return identity;
  }

  /** The UDP ports of this host's tunnels; none where it only connects to others. */
  ImmutableList<Integer> tunnelPorts() {
    return host.endpoint().stream()
        .flatMap(endpoint ->
            material.tunnels().stream().map(keys -> endpoint.getPort() + keys.portOffset()))
        .sorted()
        .collect(ImmutableList.toImmutableList());
  }

  /** The tunnel addresses of the hosts that are wanted, in the file's order. */
  ImmutableList<String> addresses(Predicate<HostRole> wanted) {
    return addressesOf(each -> wanted.test(each.role()));
  }

  ImmutableList<String> addressesOf(Predicate<Host> wanted) {
    return cluster.hosts().values().stream()
        .filter(wanted)
        .map(Host::address)
        .collect(ImmutableList.toImmutableList());
  }

  /** The tunnel addresses of the hosts that operators work on. */
  ImmutableList<String> operatorAddresses() {
    return addressesOf(
        each -> each.role() == HostRole.OPERATOR || !cluster.operatorsAt(each).isEmpty());
  }

  ImmutableList<TunnelKeys> tunnels() {
    return material.tunnels();
  }

  ImmutableList<Host> otherNodes() {
    return cluster.nodes().stream()
        .filter(node -> !node.id().equals(host.id()))
        .collect(ImmutableList.toImmutableList());
  }

  /** In the form of the node's configuration and WireGuard's: {@code 6s}, {@code 500ms}. */
  static String printed(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + "s"
        : duration.toMillis() + "ms";
  }
}
