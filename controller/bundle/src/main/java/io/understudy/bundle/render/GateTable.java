package io.understudy.bundle.render;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.cluster.Ports;
import io.understudy.settings.gateway.Driver;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code gate.nft} of a host that may reach a relay: the table {@code inet understudy_gate}, which
 * closes the ways around the trading gate, and {@linkplain AlertmanagerAccess to Alertmanager}. It
 * refuses nothing else, so it is loaded beside nftables, ufw or any other firewall, and in
 * containers. On a node, the user {@code understudy} must exist when it is loaded.
 *
 * <p>A browser and its driver listen on ports that the kernel chooses, and run any command for
 * their clients. No rule can ask who owns a listening port, but the answer to a new connection
 * shows it. So the daemon's connections get a label, and its user answers no others.
 */
final class GateTable {
  static final String TARGET = "/etc/understudy/gate.nft";
  static final String LOAD = "/usr/sbin/nft -f " + TARGET;

  /** One of 128. Unlike a connection's mark, other firewalls do not overwrite it. */
  private static final int LABEL = 77;

  private GateTable() {}

  static RenderedFile of(Place place) {
    return RenderedFile.open(
        TARGET,
        "#!/usr/sbin/nft -f\n"
            + place.header()
            + """

            # Created first, so that deleting it also works the first time.
            table inet understudy_gate
            delete table inet understudy_gate

            table inet understudy_gate {
            %s%s}
            """
                .formatted(
                    place.host().role().node()
                        ? ofNode(place) + ownGateways(place) + AlertmanagerAccess.chains(place)
                        : "",
                    ContainerAccess.noWayAround(place)));
  }

  private static String ofNode(Place place) {
    return """
      chain on_input {
        type filter hook input priority filter; policy accept;
        iif != "lo" tcp dport { %1$s } drop comment "gateway programs"
    %2$s%3$s%6$s  }

      chain on_output {
        type filter hook output priority filter; policy accept;
        oif "lo" tcp dport { %1$s } meta skuid != "understudy" reject with tcp reset comment "gateway programs"
        oif "lo" tcp flags & (syn | ack) == syn jump local_calls
        oif "lo" tcp flags & (syn | ack) == syn | ack jump local_answers
      }

      chain local_calls {
        meta skuid "understudy" ct label set %4$d
        meta skuid "understudy" accept
        tcp dport { %1$s } reject with tcp reset comment "sockets of the kernel have no user"
      }

      chain local_answers {
        meta skuid != "understudy" accept
        tcp sport { %5$s } accept
        ct label %4$d accept
        ct state untracked accept
        meta skuid "understudy" drop comment "other ports of the daemon's user, such as a browser's"
        tcp sport >= 32768 drop comment "SYN cookies have no user; the caller tries again"
      }

    """
        .formatted(
            list(Firewall.programPorts(place)),
            firstLogin(place),
            viewers(place),
            LABEL,
            list(knownPorts(place)),
            ContainerAccess.othersRefused(place));
  }

  /**
   * Until its agent has set the port, IB Gateway listens on IBKR's default, which is often that of
   * a relay. It listens on all addresses, and a relay never does.
   */
  private static String firstLogin(Place place) {
    Set<Integer> shared =
        Sets.intersection(
            relayPorts(place),
            place.cluster().gateways().values().stream()
                .filter(gateway -> gateway.driver() == Driver.IB_GATEWAY)
                .map(gateway -> gateway.mode().ibGatewayPort())
                .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare)));
    return shared.isEmpty()
        ? ""
        : "    tcp dport { %s } socket wildcard 1 reject with tcp reset comment \"IB Gateway on its default port\"\n"
            .formatted(list(shared));
  }

  /**
   * Docker rewrites the destination of a published port, so only the last hook sees where a packet
   * really goes. Packets of containers and of other hosts pass it too, and have no user.
   */
  private static String ownGateways(Place place) {
    String rules =
        place.cluster().ownGateways().stream()
            .flatMap(own -> own.bridge().map(bridge -> toGateway(own, bridge)).stream())
            .collect(Collectors.joining());
    return rules.isEmpty()
        ? ""
        : """
          chain on_postrouting {
            type filter hook postrouting priority filter; policy accept;
        %s  }

          chain own_gateway {
            meta l4proto != tcp accept
            tcp flags & (syn | ack) != syn accept
            meta skuid "understudy" accept
            tcp dport { 3389, 5800, 5900 } accept comment "the screens of the usual images"
            drop
          }

        """
            .formatted(rules);
  }

  private static String toGateway(OwnGateway own, String bridge) {
    String match = "    oifname \"" + bridge + "\" ";
    return (own.otherPorts().isEmpty()
            ? ""
            : match + "tcp dport { " + list(own.otherPorts()) + " } accept\n")
        + match
        + "jump own_gateway\n";
  }

  private static String viewers(Place place) {
    ImmutableList<String> addresses = Firewall.viewers(place);
    return addresses.isEmpty()
        ? ""
        : "    ip saddr { %s } tcp dport { %s } drop comment \"viewers\"\n"
            .formatted(list(addresses), list(relayPorts(place)));
  }

  private static ImmutableSortedSet<Integer> relayPorts(Place place) {
    return place.cluster().gateways().values().stream()
        .map(Gateway::relayPort)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
  }

  /** Those that the daemon serves on, and those that have a rule of their own. */
  private static ImmutableSortedSet<Integer> knownPorts(Place place) {
    Ports ports = place.cluster().ports();
    return ImmutableSortedSet.<Integer>naturalOrder()
        .add(ports.api(), ports.http(), ports.page())
        .addAll(relayPorts(place))
        .addAll(Firewall.programPorts(place))
        .build();
  }

  private static String list(Iterable<?> elements) {
    return Joiner.on(", ").join(elements);
  }
}
