package io.understudy.bundle.foreign;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.cluster.Ports;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a host serves before Understudy comes, and what follows from that.
 *
 * @param ufw the output of {@code ufw status verbose}
 */
public record HostUse(ImmutableList<ListeningSocket> sockets, String ufw) {
  /** A rented machine begins with ssh, and with clients for addresses, time and names. */
  private static final String BARE = "tcp (22|5355)|udp (68|123|546|5353|5355)";

  private static final String CLIENTS =
      "wireguard-go|dhclient|dhcpcd|chronyd|avahi-daemon|systemd-(resolve|timesyn|network)";

  public static HostUse of(HostTools tools) {
    // The kernel's sockets have no program. With this file, they are those of our own tunnel.
    boolean begun = tools.output("test", "-e", "/etc/wireguard/wg0.conf").isPresent();
    return new HostUse(
        ListeningSocket.parse(tools.output("ss", "-lntupH").orElse("")).stream()
            .filter(each -> !(begun && each.protocol().equals("udp") && each.program().isEmpty()))
            .collect(toImmutableList()),
        tools.output("env", "LC_ALL=C", "ufw", "status", "verbose").orElse(""));
  }

  /** An interrupted installation has left services on the tunnel's address. */
  private Stream<ListeningSocket> foreign(Host host) {
    return sockets.stream()
        .filter(each -> !each.address().equals(host.address()) && !each.program().matches(CLIENTS));
  }

  private String served(Host host) {
    return foreign(host)
        .filter(each -> !each.loopback())
        .map(each -> each.protocol() + " " + each.port())
        .filter(each -> !each.matches(BARE))
        .distinct()
        .sorted()
        .collect(joining(", "));
  }

  /** The declared mode, or else the strictest one that closes nothing of the owner's. */
  public FirewallMode firewall(Host host) {
    if (ufw.contains("Status: active")) {
      return host.firewall()
          .orElse(ufw.contains("allow (incoming)") ? FirewallMode.OWN_PORTS : FirewallMode.UFW);
    }
    return host.firewall()
        .orElse(served(host).isEmpty() ? FirewallMode.NFTABLES : FirewallMode.OWN_PORTS);
  }

  /** What that mode changes. */
  public String change(Host host) {
    String served = served(host).isEmpty() ? "" : " (in use: " + served(host) + ")";
    return switch (firewall(host)) {
      case NFTABLES ->
          "The firewall closes all incoming ports%s, except those of ssh (22) and WireGuard, and those that Docker publishes."
              .formatted(served);
      case OWN_PORTS ->
          "The firewall guards only the cluster's own ports, and the others stay as they are%s. To close them, give this host `firewall: nftables`; see docs/reference/bundles.md#firewall."
              .formatted(served);
      case UFW ->
          !ufw.contains("Status: active")
              ? "ufw is turned on, and closes all incoming ports%s except those of ssh (22) and WireGuard."
                  .formatted(served)
              : "ufw gets the cluster's rules, with the comment understudy. Its defaults and your rules stay."
                  + (ufw.contains("allow (outgoing)")
                      ? ""
                      : " It denies outgoing connections: allow those of WireGuard, wg0, wg1 and the gateway's network.");
      case NONE ->
          "The firewall only closes the ways around the relay: guard the cluster's ports yourself.";
    };
  }

  /** A sentence for each port that the cluster would take from another program. */
  public List<String> conflicts(ClusterFile cluster, Host host) {
    Map<Integer, String> keys = new HashMap<>();
    Ports ports = cluster.ports();
    host.endpoint().ifPresent(at -> keys.put(at.getPort(), "hosts." + host.id() + ".endpoint"));
    if (host.role().votes()) {
      keys.putAll(
          Map.of(
              ports.coordination(),
              "ports.coordination",
              ports.quorum(),
              "ports.quorum",
              ports.election(),
              "ports.election"));
    }
    for (Gateway gateway : host.role().node() ? cluster.gateways().values() : List.<Gateway>of()) {
      keys.putAll(
          Map.of(ports.api(), "ports.api", ports.http(), "ports.http", ports.page(), "ports.page"));
      // On the first machine, the owner's gateway has this port until the login.
      if (host.role() == HostRole.STANDBY) {
        keys.put(gateway.relayPort(), "gateways." + gateway.name() + ".relay-port");
      }
      // The owner's units have this one by design.
      if (gateway.own().filter(own -> own.compose().isEmpty()).isEmpty()) {
        keys.put(gateway.programPort(), "gateways." + gateway.name() + ".program-port");
      }
    }
    return foreign(host)
        .filter(each -> keys.containsKey(each.port()))
        .map(each ->
            "%s is in use. Remedy: set %s in cluster.yaml to a free port"
                .formatted(each, keys.get(each.port())))
        .toList();
  }
}
