package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Whether the containers of a {@code container-network} reach the relay. It connects from their
 * network namespaces, and sends nothing.
 */
final class RelayReachCheck implements Check {
  static final String RULES = "/etc/understudy/firewall.nft";

  /** The bundle's rule names the bridge, the relay's address and its port. */
  private static final Pattern WAY =
      Pattern.compile(
          "iifname \"(\\S+)\" .* ip daddr [{ ]*([0-9.]+).* tcp dport (\\d+) accept comment \"containers\"");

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
      for pid in "${@:3}"; do { nsenter --net --target "$pid" "${knock[@]}"; echo $?; } & done
      wait
      """;

  private static final String CONNECTED = "0";

  @Override
  public String subject() {
    return "relay";
  }

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return WAY.matcher(machine.text(RULES).orElse(""))
        .results()
        .map(way -> tried(way.group(1), way.group(2), way.group(3), machine))
        .collect(toImmutableList());
  }

  /** The pids of the containers on that bridge. Only root sees them. */
  static List<String> containers(String bridge, Machine machine) {
    return machine
        .output(ImmutableList.of("bash", "-c", MEMBERS, "members", bridge))
        .orElse("")
        .lines()
        .toList();
  }

  private static Finding tried(String bridge, String address, String port, Machine machine) {
    String relay = "the relay at " + address + ":" + port;
    List<String> pids = containers(bridge, machine);
    List<String> ends =
        pids.isEmpty()
            ? List.of()
            : machine
                .output(
                    ImmutableList.<String>builder()
                        .add("bash", "-c", KNOCK, "knock", address, port)
                        .addAll(pids)
                        .build())
                .orElse("")
                .lines()
                .toList();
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
        "allow that in your own firewall; with ufw: sudo ufw allow in on %s to %s port %s proto tcp"
            .formatted(bridge, address, port));
  }
}
