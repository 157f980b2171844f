package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether the containers of a {@code container-network} reach the relay. It connects from their
 * network namespaces, or from a trading host itself if it names no bridge, and sends nothing.
 */
final class RelayReachCheck implements Check {
  static final String RULES = "/etc/understudy/firewall.nft";

  /** The bundle's rule names the bridge, the relays' addresses and their port. */
  private static final Pattern WAY =
      Pattern.compile(
          "iifname \"(\\S+)\" .* ip daddr [{ ]*([0-9., ]*\\d).* tcp dport (\\d+) accept comment \"containers\"");

  /** The gate's rule for a relay that no bridge may reach. */
  private static final Pattern NO_BRIDGE =
      Pattern.compile("(?m)^ +ip daddr \\S+ tcp dport (\\d+) drop comment \"other containers\"");

  /** Prints a process in each namespace that has a link on the bridge. */
  private static final String MEMBERS =
      """
      links=$(ip -json link show master "$1") || exit 0
      lsns -rn -t net -o NETNSID,PID | while read -r id pid; do [[ ! $links =~ link_netnsid.:$id[^0-9] ]] || echo "$pid"; done
      """;

  /** Prints how each attempt has ended, that of the host first. */
  private static final String KNOCK =
      """
      knock=(timeout 2 bash -c "exec 3<>/dev/tcp/$1/$2")
      "${knock[@]}"; echo $?
      for pid in "${@:3}"; do nsenter --net --target "$pid" sh -c '"$@"; echo $?' inside "${knock[@]}" & done
      wait
      """;

  private static final String CONNECTED = "0";
  private static final String TIMED_OUT = "124";

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    boolean trading = manifest.role() == HostRole.TRADING;
    Stream<Finding> ofBridges =
        WAY.matcher(machine.text(RULES).orElse(""))
            .results()
            .flatMap(way ->
                Stream.of(way.group(2).split(", "))
                    .map(address -> tried(way.group(1), address, way.group(3), trading, machine)));
    Stream<Finding> ofHost =
        NO_BRIDGE
            .matcher(trading ? machine.text("/etc/understudy/gate.nft").orElse("") : "")
            .results()
            .flatMap(rule ->
                manifest.tunnels().getFirst().peers().stream()
                    .map(node -> fromHost(node, rule.group(1), machine)));
    return Stream.concat(ofBridges, ofHost).collect(toImmutableList());
  }

  private static Finding fromHost(HostManifest.Peer node, String port, Machine machine) {
    String relay = "the relay at " + node.address() + ":" + port;
    return switch (String.join("", knock(node.address(), port, List.of(), machine))) {
      case CONNECTED -> Finding.healthy(node.host(), "This host connected to " + relay + ".");
      case TIMED_OUT ->
          new Finding(
              Symptom.ENGINE_CUT_OFF,
              node.host(),
              "This host gets no answer from " + relay + ".",
              "if that node is up, allow the connection in your own firewall");
      default ->
          new Finding(
              Symptom.RELAY_NOT_TRIED,
              node.host(),
              "It is not known whether this host reaches " + relay + ": that is closed.",
              "run the doctor while orders pass");
    };
  }

  private static List<String> knock(
      String address, String port, List<String> pids, Machine machine) {
    Stream<String> command = Stream.of("bash", "-c", KNOCK, "knock", address, port);
    return machine
        .output(Stream.concat(command, pids.stream()).collect(toImmutableList()))
        .orElse("")
        .lines()
        .toList();
  }

  /** The pids of the containers on that bridge. Only root sees them. */
  static List<String> containers(String bridge, Machine machine) {
    return machine
        .output(ImmutableList.of("bash", "-c", MEMBERS, "members", bridge))
        .orElse("")
        .lines()
        .toList();
  }

  private static Finding tried(
      String bridge, String address, String port, boolean routed, Machine machine) {
    String relay = "the relay at " + address + ":" + port;
    List<String> pids = containers(bridge, machine);
    List<String> ends = pids.isEmpty() ? List.of() : knock(address, port, pids, machine);
    List<String> inside = ends.stream().skip(1).toList();
    long connected = inside.stream().filter(CONNECTED::equals).count();
    if (connected > 0) {
      return Finding.healthy(
          bridge,
          "%d of its %d containers connected to %s.".formatted(connected, inside.size(), relay));
    }
    if (inside.isEmpty() || inside.contains(ends.getFirst())) {
      return new Finding(
          Symptom.RELAY_NOT_TRIED,
          bridge,
          "It is not known whether its containers reach %s: %s."
              .formatted(relay, inside.isEmpty() ? "none could be tried" : "that is closed"),
          "run the doctor as root while the engine runs here");
    }
    return new Finding(
        Symptom.ENGINE_CUT_OFF,
        bridge,
        "None of its containers can connect to " + relay + ".",
        "allow that in your own firewall; with ufw: sudo ufw %sallow in on %s to %s port %s proto tcp"
            .formatted(routed ? "route " : "", bridge, address, port));
  }
}
