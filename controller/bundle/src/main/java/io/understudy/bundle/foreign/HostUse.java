package io.understudy.bundle.foreign;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.cluster.Ports;
import io.understudy.bundle.cluster.Tunnel;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a host serves before Understudy comes, and what follows from that.
 *
 * @param sockets without those of the cluster's own tunnels
 * @param ufw the output of {@code ufw status verbose}
 * @param tunnels the files of the owner's tunnels by their ports, also of those that are down
 * @param namesakes the owner's interfaces that run under one of the cluster's names
 */
public record HostUse(
    ImmutableList<ListeningSocket> sockets,
    String ufw,
    ImmutableMap<Integer, String> tunnels,
    ImmutableList<String> namesakes) {
  /** The cluster's. Each listens at the endpoint's port plus its place in this list. */
  public static final ImmutableList<String> INTERFACES = ImmutableList.of("wg0", "wg1");

  /** A rented machine begins with ssh, and with clients for addresses, time and names. */
  private static final String BARE = "tcp (22|5355)|udp (68|123|546|5353|5355)";

  private static final String CLIENTS =
      "dhclient|dhcpcd|chronyd|avahi-daemon|systemd-(resolve|timesyn|network)";

  /** It prints no other line, because these files hold keys. */
  private static final String LISTEN_PORTS =
      "grep -iHoE '^ *ListenPort *= *[0-9]+' /etc/wireguard/*.conf; true";

  private static final Pattern LISTEN_PORT =
      Pattern.compile("(?m)^(/etc/wireguard/(?!wg[01]\\.conf)[^:]+):.*= *([0-9]{1,5})$");

  public static HostUse of(HostTools tools) {
    // A socket does not say which interface it belongs to, so WireGuard is asked.
    List<String> own = new ArrayList<>();
    ImmutableList.Builder<String> namesakes = ImmutableList.builder();
    for (String name : INTERFACES) {
      Optional<String> port = tools.output("wg", "show", name, "listen-port");
      if (port.isPresent()
          && tools.output("test", "-e", "/etc/wireguard/" + name + ".conf").isEmpty()) {
        namesakes.add(name);
      } else {
        port.ifPresent(own::add);
      }
    }
    return new HostUse(
        ListeningSocket.parse(tools.output("ss", "-lntupH").orElse("")).stream()
            .filter(each -> !(each.protocol().equals("udp") && own.contains("" + each.port())))
            .collect(toImmutableList()),
        tools.output("env", "LC_ALL=C", "ufw", "status", "verbose").orElse(""),
        LISTEN_PORT
            .matcher(tools.output("sh", "-c", LISTEN_PORTS).orElse(""))
            .results()
            .filter(line -> !own.contains(line.group(2)))
            .collect(
                toImmutableMap(
                    line -> Integer.parseInt(line.group(2)),
                    line -> line.group(1),
                    (first, _) -> first)),
        namesakes.build());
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

  /** A sentence for each port or name that the cluster would take from another program. */
  public List<String> conflicts(ClusterFile cluster, Host host) {
    Map<Integer, String> keys = new HashMap<>();
    Ports ports = cluster.ports();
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
    Stream<String> others =
        foreign(host)
            .filter(each -> keys.containsKey(each.port()))
            .map(each ->
                "%s is in use. Remedy: set %s in cluster.yaml to a free port"
                    .formatted(each, keys.get(each.port())));
    Stream<String> names =
        namesakes.stream()
            .map(name ->
                "your tunnel still runs as %s, a name that the cluster needs. Remedy: end it with `ip link delete %1$s`, unless you are connected through it, and start it under its new name"
                    .formatted(name));
    return Streams.concat(names, tunnelConflict(host, INTERFACES).stream(), others).toList();
  }

  /** A sentence if another program or tunnel has the port of one of these interfaces. */
  public Optional<String> tunnelConflict(Host host, List<String> interfaces) {
    return host.endpoint()
        .flatMap(at ->
            interfaces.stream()
                .map(name -> at.getPort() + INTERFACES.indexOf(name))
                .flatMap(port ->
                    userOfUdp(port).stream()
                        .map(user ->
                            "WireGuard needs UDP port %d, which %s uses. Remedy: set hosts.%s.endpoint in cluster.yaml to \"%s\", and open that port and the next in your provider's firewall"
                                .formatted(port, user, host.id(), nextFree(at))))
                .findFirst());
  }

  /** Only the kernel's sockets have no program. */
  private Optional<String> userOfUdp(int port) {
    return Optional.ofNullable(tunnels.get(port))
        .or(() ->
            sockets.stream()
                .filter(each -> each.protocol().equals("udp") && each.port() == port)
                .map(each -> each.program().isEmpty() ? "another tunnel" : each.program())
                .findFirst());
  }

  private HostAndPort nextFree(HostAndPort endpoint) {
    int port = Tunnel.PORT_DEFAULT;
    while (userOfUdp(port).isPresent() || userOfUdp(port + 1).isPresent()) {
      port += INTERFACES.size();
    }
    return HostAndPort.fromParts(endpoint.getHost(), port);
  }
}
