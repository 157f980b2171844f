package io.understudy.bundle.render;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.settings.gateway.GatewayKeys;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The way from a gateway's {@code container-network} to its relay. Containers use the relay's
 * tunnel address, so no listener has to wait for the bridge. Rules match the bridge's name and not
 * its index, so it may appear later, or be made again.
 *
 * @param bridge the name of the interface
 */
record ContainerAccess(Place place, String bridge, int port) {
  static ImmutableList<ContainerAccess> of(Place place) {
    return place.cluster().gateways().values().stream()
        .flatMap(gateway ->
            gateway.values().find(GatewayKeys.CONTAINER_NETWORK).stream()
                .map(bridge -> new ContainerAccess(place, bridge, gateway.relayPort())))
        .collect(ImmutableList.toImmutableList());
  }

  /** For the input chain of a node. The name of a network card, given by mistake, opens nothing. */
  static String input(Place place) {
    return rules(
        place,
        place.host().role().node(),
        opening ->
            "    iifname \"%s\" meta iifkind \"bridge\" ip daddr %s tcp dport %d accept comment \"containers\"\n"
                .formatted(opening.bridge, place.host().address(), opening.port));
  }

  /** For the same chain: the daemon calls a user's own gateway from its tunnel address. */
  static String answersOfGateways(Place place) {
    return place.cluster().ownGateways().stream()
        .filter(_ -> place.host().role().node())
        .flatMap(own -> own.bridge().stream())
        .map("    iifname \"%s\" ct direction reply accept comment \"own gateway\"\n"::formatted)
        .collect(Collectors.joining());
  }

  /** For the forward chain of a trading host, whose containers reach the relays of all nodes. */
  static String forward(Place place) {
    String nodes = Joiner.on(", ").join(place.addresses(HostRole::node));
    return rules(
        place,
        place.host().role() == HostRole.TRADING,
        opening ->
            """
                iifname "%1$s" meta iifkind "bridge" ip daddr { %2$s } tcp dport %3$d accept comment "containers"
                oifname "%1$s" ct direction reply ip saddr { %2$s } tcp sport %3$d accept comment "containers"
            """
                .formatted(opening.bridge, nodes, opening.port));
  }

  /** For the input chain of a node's gate table, which holds whatever another firewall allows. */
  static String othersRefused(Place place) {
    // Until the first login, a kept gateway may serve the same port on other addresses.
    String only =
        place.cluster().ownGateways().isEmpty() ? "" : " ip daddr " + place.host().address();
    return forEachRelay(
        place,
        (port, bridge) ->
            "    %s ip saddr != %s tcp dport %d drop comment \"other containers\"\n"
                .formatted(
                    bridge
                        .map(name -> "iifname != { \"lo\", \"%s\" }%s".formatted(name, only))
                        .orElse("meta iifkind \"bridge\" ip daddr " + place.host().address()),
                    place.cluster().tunnel().subnet(),
                    port));
  }

  /**
   * A chain for the gate's table. Beside ufw, Docker forwards any container into the tunnel, where
   * it has the address of this host. Only the declared bridge of a trading host may go that way.
   */
  static String noWayAround(Place place) {
    return "  chain on_forward {\n    type filter hook forward priority filter; policy accept;\n"
        + forEachRelay(
            place,
            (port, bridge) ->
                "    %sip daddr %s tcp dport %d drop comment \"other containers\"\n"
                    .formatted(
                        bridge
                            .filter(_ -> place.host().role() == HostRole.TRADING)
                            .map("iifname != \"%s\" "::formatted)
                            .orElse(""),
                        place.cluster().tunnel().subnet(),
                        port))
        + "  }\n";
  }

  /** The rule gets a relay's port, and the bridge that may reach it. */
  private static String forEachRelay(
      Place place, BiFunction<Integer, Optional<String>, String> rule) {
    return place.cluster().gateways().values().stream()
        .map(gateway ->
            rule.apply(gateway.relayPort(), gateway.values().find(GatewayKeys.CONTAINER_NETWORK)))
        .collect(Collectors.joining());
  }

  /** The rule of a node, as ufw prints it. */
  String ufw() {
    return "allow in on %s to %s port %d proto tcp".formatted(bridge, place.host().address(), port);
  }

  private static String rules(Place place, boolean wanted, Function<ContainerAccess, String> rule) {
    return wanted ? of(place).stream().map(rule).collect(Collectors.joining()) : "";
  }
}
