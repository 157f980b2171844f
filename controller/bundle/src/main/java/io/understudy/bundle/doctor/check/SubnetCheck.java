package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.Subnet;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.RouteFacts;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whether the tunnel's subnet overlaps another network of the host. {@code tunnels.sh} has the same
 * rule, because {@code install.sh} needs it before any package is installed.
 */
final class SubnetCheck implements Check {
  static final String SUBJECT = "subnet";

  private static final Pattern NETWORK = Pattern.compile("([0-9.]+)(?:/([0-9]{1,2}))?");

  /** A shorter prefix is a default route, or a part of one as VPNs set them. */
  private static final int BITS_MIN = 8;

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return ImmutableList.of(
        switch (machine.output(RouteFacts.ALL)) {
          case Answer.Known<String>(String output) -> judge(manifest, RouteFacts.parse(output));
          case Answer.Unknown<String> unknown ->
              Unanswered.command(SUBJECT, unknown, "iproute2", "ip route show table all");
        });
  }

  private Finding judge(HostManifest manifest, ImmutableList<RouteFacts> routes) {
    Subnet subnet = Subnet.parse(manifest.subnet());
    return routes.stream()
        .filter(route ->
            manifest.tunnels().stream().noneMatch(tunnel -> tunnel.name().equals(route.device())))
        .filter(route -> overlaps(subnet, route))
        .findFirst()
        .map(route ->
            new Finding(
                Symptom.SUBNET_OVERLAPS,
                SUBJECT,
                "The tunnel's subnet %s overlaps this host's %s on %s, and the firewall drops these addresses outside the tunnel."
                    .formatted(subnet, route.target(), route.device()),
                "move that network, or choose another tunnel.subnet in cluster.yaml"))
        .orElseGet(() -> Finding.healthy(SUBJECT, "No other network of this host overlaps it."));
  }

  private static boolean overlaps(Subnet subnet, RouteFacts route) {
    Matcher network = NETWORK.matcher(route.target());
    if (!network.matches()) {
      return false;
    }
    int bits = network.group(2) == null ? Integer.SIZE : Integer.parseInt(network.group(2));
    return bits >= BITS_MIN && subnet.overlaps(network.group(1), bits);
  }
}
