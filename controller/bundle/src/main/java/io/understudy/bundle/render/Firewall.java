package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.bundle.cluster.Alerts.MonitoringPorts;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.cluster.Operator;
import io.understudy.bundle.cluster.Ports;
import io.understudy.bundle.cluster.StateCopies;
import io.understudy.settings.gateway.Driver;

/**
 * The connections that a host accepts through the tunnel: port, purpose and sources. Apart from
 * them it accepts only WireGuard and ssh. {@link NftablesRules} and {@link UfwRules} render the
 * rules.
 */
final class Firewall {
  /** Where IB Gateway may listen, live and on paper, until its agent has set the port. */
  private static final ImmutableList<Integer> IB_GATEWAY_PORTS = ImmutableList.of(4001, 4002);

  private Firewall() {}

  /**
   * A port that is open in the tunnel.
   *
   * @param purpose a word or two
   * @param protocol {@code tcp} or {@code udp}
   * @param from tunnel addresses
   */
  @Immutable
  record OpenPort(String purpose, String protocol, int port, ImmutableList<String> from) {
    static OpenPort tcp(String purpose, int port, ImmutableList<String> from) {
      return new OpenPort(purpose, "tcp", port, from);
    }
  }

  /**
   * The open ports of a host. A host's connections to itself run over the loopback device and need
   * none.
   */
  static ImmutableList<OpenPort> openPorts(Place place) {
    ImmutableList.Builder<OpenPort> openPorts = ImmutableList.builder();
    HostRole role = place.host().role();
    Ports ports = place.cluster().ports();
    if (role.node()) {
      ImmutableList<String> callers =
          place.addresses(each -> each.node() || each == HostRole.OPERATOR);
      openPorts.add(OpenPort.tcp("API", ports.api(), callers));
      openPorts.add(OpenPort.tcp("health and metrics", ports.http(), callers));
      openPorts.add(OpenPort.tcp("status page", ports.page(), place.operatorAddresses()));
      for (Gateway gateway : place.cluster().gateways().values()) {
        openPorts.add(
            OpenPort.tcp("relay of " + gateway.name(), gateway.relayPort(), traders(place)));
      }
    }
    if (role.node() && StateCopies.offered(place.cluster())) {
      openPorts.add(
          OpenPort.tcp("copies of state", StateCopies.PORT, place.addresses(HostRole::node)));
    }
    if (role.node() && place.cluster().alerts().wanted()) {
      openPorts.addAll(monitoring(place));
    }
    if (role == HostRole.WITNESS && place.cluster().alerts().wanted()) {
      int port = place.cluster().alerts().ports().prometheus();
      openPorts.add(OpenPort.tcp("disk metrics", port, place.addresses(HostRole::node)));
    }
    if (role.votes()) {
      openPorts.add(
          OpenPort.tcp("coordination", ports.coordination(), place.addresses(HostRole::node)));
      ImmutableList<String> voters = place.addresses(HostRole::votes);
      openPorts.add(OpenPort.tcp("quorum", ports.quorum(), voters));
      openPorts.add(OpenPort.tcp("election", ports.election(), voters));
    }
    String own = place.host().address();
    return openPorts.build().stream()
        .map(opening ->
            new OpenPort(
                opening.purpose(),
                opening.protocol(),
                opening.port(),
                without(opening.from(), own)))
        .filter(opening -> !opening.from().isEmpty())
        .collect(ImmutableList.toImmutableList());
  }

  /** The relay of a standby passes its clients on to that of the serving node. */
  private static ImmutableList<String> traders(Place place) {
    boolean probes = place.cluster().drills().probes();
    return place.addressesOf(host ->
        host.role() == HostRole.TRADING
            || host.role().node()
            || (probes
                && host.role() == HostRole.OPERATOR
                && !host.device()
                && !onlyViews(place, host)));
  }

  /** Whether the relays admit this host, which then has a {@link GateTable}. */
  static boolean reachesRelays(Place place) {
    return traders(place).contains(place.host().address());
  }

  /** The devices of viewers, and the operators' hosts on which only viewers work. */
  static ImmutableList<String> viewers(Place place) {
    return place.addressesOf(host -> host.role() == HostRole.OPERATOR && onlyViews(place, host));
  }

  private static boolean onlyViews(Place place, Host host) {
    ImmutableList<Operator> operators = place.cluster().operatorsAt(host);
    return !operators.isEmpty()
        && operators.stream().allMatch(operator -> operator.role() == Operator.Role.VIEWER);
  }

  /**
   * Nodes monitor each other and gossip; operators may query Prometheus. Only nodes reach
   * Alertmanager, and {@link AlertmanagerAccess} says which of their users.
   */
  private static ImmutableList<OpenPort> monitoring(Place place) {
    MonitoringPorts ports = place.cluster().alerts().ports();
    ImmutableList<String> nodes = place.addresses(HostRole::node);
    ImmutableList<String> prometheusClients =
        place.addresses(each -> each.node() || each == HostRole.OPERATOR);
    return ImmutableList.of(
        OpenPort.tcp("Prometheus", ports.prometheus(), prometheusClients),
        OpenPort.tcp("Alertmanager", ports.alertmanager(), nodes),
        OpenPort.tcp("gossip of Alertmanagers", ports.gossip(), nodes),
        new OpenPort("gossip of Alertmanagers", "udp", ports.gossip(), nodes));
  }

  /** The ports of IBKR's programs. They ask for no password, so no rule may open them. */
  static ImmutableSortedSet<Integer> programPorts(Place place) {
    return place.cluster().gateways().values().stream()
        .filter(_ -> place.host().role().node())
        .map(Gateway::programPort)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
  }

  /** The other ports that this host serves on. A firewall of the host's own does not open them. */
  static ImmutableSortedSet<Integer> clusterPorts(Place place) {
    ImmutableSortedSet.Builder<Integer> all = ImmutableSortedSet.naturalOrder();
    Ports ports = place.cluster().ports();
    if (place.host().role().votes()) {
      all.add(ports.coordination(), ports.quorum(), ports.election());
    }
    if (place.host().role().node()) {
      all.add(ports.api(), ports.http(), ports.page());
      if (StateCopies.offered(place.cluster())) {
        all.add(StateCopies.PORT);
      }
      for (Gateway gateway : place.cluster().gateways().values()) {
        // A kept gateway has that port until the first login. The tunnel's address is closed
        // anyway.
        if (gateway.own().isEmpty()) {
          all.add(gateway.relayPort());
        }
        if (gateway.driver() == Driver.IB_GATEWAY) {
          all.addAll(IB_GATEWAY_PORTS);
        }
      }
      if (place.cluster().alerts().wanted()) {
        monitoring(place).forEach(opening -> all.add(opening.port()));
      }
    }
    if (place.host().role() == HostRole.WITNESS && place.cluster().alerts().wanted()) {
      all.add(place.cluster().alerts().ports().prometheus());
    }
    return all.build();
  }

  /** Both variants, of which {@code install.sh} applies one, and what is loaded with either. */
  static ImmutableList<RenderedFile> of(Place place) {
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    files.add(NftablesRules.of(place), UfwRules.of(place));
    place
        .host()
        .firewall()
        .ifPresent(mode -> files.add(RenderedFile.open(FirewallMode.FILE, mode.word() + "\n")));
    return (reachesRelays(place) ? files.add(GateTable.of(place)) : files).build();
  }

  private static ImmutableList<String> without(ImmutableList<String> addresses, String own) {
    return addresses.stream()
        .filter(address -> !address.equals(own))
        .collect(ImmutableList.toImmutableList());
  }
}
