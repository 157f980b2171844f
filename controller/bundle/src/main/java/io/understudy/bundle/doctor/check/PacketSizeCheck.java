package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.Tunnel;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.Peer;
import io.understudy.bundle.doctor.HostManifest.TunnelInterface;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.RouteFacts;
import java.util.Optional;
import java.util.stream.Gatherers;

/**
 * Whether a packet of the tunnel's full size reaches each peer that answers a small one. On a
 * network that loses large packets, handshakes succeed and connections then stall. A peer that does
 * not answer at all is a matter for {@link TunnelCheck}.
 */
final class PacketSizeCheck implements Check {
  static final String SUBJECT = "packet size";

  static final int SMALL = 84;

  /** The headers of IPv4 and ICMP. */
  private static final int HEADERS = 28;

  private static final int PEERS_AT_ONCE = 16;

  /** Sends five packets a second until one is answered, for two seconds at most. */
  static ImmutableList<String> command(String address, int bytes) {
    return ImmutableList.<String>builder()
        .add("ping", "-n", "-q", "-c", "1", "-i", "0.2", "-w", "2", "-M", "do")
        .add("-s", Integer.toString(bytes - HEADERS), address)
        .build();
  }

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return manifest.tunnels().stream()
        .filter(TunnelInterface::preferred)
        .flatMap(tunnel ->
            tunnel.peers().stream()
                .filter(peer -> routedThrough(tunnel, peer, machine))
                .gather(
                    Gatherers.mapConcurrent(
                        PEERS_AT_ONCE, peer -> examine(peer, tunnel.mtu(), machine))))
        .flatMap(Optional::stream)
        .distinct()
        .collect(ImmutableList.toImmutableList());
  }

  /** Outside the tunnel, the peer's address may be a stranger's. */
  private static boolean routedThrough(TunnelInterface tunnel, Peer peer, Machine machine) {
    return machine.output(RouteCheck.command(peer.address()))
            instanceof Answer.Known<String>(String output)
        && RouteFacts.parse(output).stream()
            .anyMatch(route -> route.device().equals(tunnel.name()));
  }

  private Optional<Finding> examine(Peer peer, int mtu, Machine machine) {
    ImmutableList<String> small = command(peer.address(), SMALL);
    if (machine.output(small) instanceof Answer.Unknown<String> unknown) {
      return unknown.cause() == Answer.Cause.FAILED ? Optional.empty() : unanswered(unknown);
    }
    String subject = "packets to " + peer.host();
    if (!(machine.output(command(peer.address(), mtu)) instanceof Answer.Unknown<String> lost)) {
      return Optional.of(Finding.healthy(subject, "A packet of " + mtu + " bytes was answered."));
    }
    if (lost.cause() != Answer.Cause.FAILED) {
      return unanswered(lost);
    }
    // The peer may have gone away meanwhile.
    if (machine.output(small) instanceof Answer.Unknown<String>) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            Symptom.LARGE_PACKETS_LOST,
            subject,
            "%s answers small packets, but none of %d bytes, so connections to it stall."
                .formatted(peer.host(), mtu),
            "lower tunnel.mtu in cluster.yaml to 80 less than the network's MTU, or to %d; render, and install on all hosts"
                .formatted(Tunnel.MTU_MIN)));
  }

  private Optional<Finding> unanswered(Answer.Unknown<String> unknown) {
    return Optional.of(Unanswered.command(SUBJECT, unknown, "iputils-ping", "ping -V"));
  }
}
