package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.Peer;
import io.understudy.bundle.doctor.HostManifest.TunnelInterface;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.RouteFacts;
import java.util.Optional;

/**
 * Whether packets to each peer leave through the preferred interface. It asks the kernel for each
 * peer, because a rule may put another table before the one with our routes.
 */
final class RouteCheck implements Check {
  private static final String FILTERS = "/proc/sys/net/ipv4/conf/";
  private static final int STRICT = 1;

  /** Taking the interface down instead would cut the daemon off from ZooKeeper. */
  private static final String REMEDY =
      "understudy cluster apply, which repairs routes while the interface stays up";

  static ImmutableList<String> command(String address) {
    return ImmutableList.of("ip", "-4", "-o", "route", "get", address);
  }

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    manifest.tunnels().stream()
        .filter(tunnel -> tunnel.preferred() && !tunnel.peers().isEmpty())
        .forEach(tunnel -> findings.addAll(routes(manifest, tunnel, machine)));
    manifest.tunnels().forEach(tunnel -> findings.add(filter(tunnel, machine)));
    return findings.build();
  }

  /** An interface without any route is one finding: most likely it is down. */
  private static ImmutableList<Finding> routes(
      HostManifest manifest, TunnelInterface tunnel, Machine machine) {
    return switch (machine.output(RouteFacts.ALL)) {
      case Answer.Unknown<String> unknown ->
          ImmutableList.of(Unanswered.command("routes", unknown, "iproute2", "ip route show"));
      case Answer.Known<String>(String all) when unused(tunnel, all) ->
          ImmutableList.of(
              new Finding(
                  Symptom.ROUTE_ASTRAY,
                  "routes of " + tunnel.name(),
                  "No route uses " + tunnel.name() + ".",
                  REMEDY));
      case Answer.Known<String> _ ->
          tunnel.peers().stream()
              .map(peer -> route(manifest, tunnel, peer, machine.output(command(peer.address()))))
              .collect(ImmutableList.toImmutableList());
    };
  }

  private static boolean unused(TunnelInterface tunnel, String all) {
    return RouteFacts.parse(all).stream()
        .noneMatch(route -> !route.local() && route.device().equals(tunnel.name()));
  }

  private static Finding route(
      HostManifest manifest, TunnelInterface tunnel, Peer peer, Answer<String> answer) {
    String subject = "route to " + peer.host();
    if (answer instanceof Answer.Unknown<String> unknown
        && unknown.cause() == Answer.Cause.TIMED_OUT) {
      return Unanswered.command(subject, unknown, "iproute2", "ip route get " + peer.address());
    }
    // The command fails when the kernel has no route, or one that refuses.
    Optional<RouteFacts> taken =
        answer instanceof Answer.Known<String>(String output)
            ? RouteFacts.parse(output).stream().findFirst()
            : Optional.empty();
    if (taken.isEmpty()) {
      return new Finding(
          Symptom.ROUTE_ASTRAY, subject, "No route leads to " + peer.address() + ".", REMEDY);
    }
    RouteFacts route = taken.get();
    if (route.device().equals(tunnel.name())) {
      return Finding.healthy(subject, "It uses " + tunnel.name() + ".");
    }
    String astray =
        "Packets to %s leave through %s instead of %s"
            .formatted(peer.address(), route.device(), tunnel.name());
    if (route.local() || route.table().equals(RouteFacts.MAIN)) {
      return new Finding(Symptom.ROUTE_ASTRAY, subject, astray + ".", REMEDY);
    }
    return new Finding(
        Symptom.ROUTE_ASTRAY,
        subject,
        astray + ", because a rule prefers the routing table " + route.table() + ".",
        "sudo ip rule add to %s lookup main priority 1 (again after each boot)"
            .formatted(manifest.subnet()));
  }

  /** The kernel uses the larger one of the two settings. */
  private static Finding filter(TunnelInterface tunnel, Machine machine) {
    int value =
        Math.max(
            number(machine.text(FILTERS + "all/rp_filter")),
            number(machine.text(FILTERS + tunnel.name() + "/rp_filter")));
    String subject = "rp_filter of " + tunnel.name();
    if (value != STRICT) {
      return Finding.healthy(subject, "Packets may arrive on either interface.");
    }
    return new Finding(
        Symptom.REVERSE_PATH_STRICT,
        subject,
        "The kernel drops packets that arrive on "
            + tunnel.name()
            + " while routes use another interface, so a key rotation would cut the host off.",
        "sudo sysctl -w net.ipv4.conf.all.rp_filter=2 net.ipv4.conf."
            + tunnel.name()
            + ".rp_filter=2");
  }

  private static int number(Answer<String> text) {
    return Optional.ofNullable(Ints.tryParse(text.orElse("").strip())).orElse(0);
  }
}
