package io.understudy.bundle.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.Hosts;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.RouteFacts;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** What the doctor says about the networks below and beside the tunnel. */
final class NetworkChecksTest {
  private static final HostManifest ALPHA = Hosts.alpha();
  private static final String BETA = Hosts.BETA.address();
  private static final String NO_ANSWER = "it ended with status 1";

  private final StagedMachine machine = Healthy.tunnelsOnly(ALPHA);

  private static ImmutableList<Finding> wrong(HostManifest manifest, StagedMachine machine) {
    return DoctorTest.wrong(
        Stream.of(new TunnelCheck(), new RouteCheck(), new SubnetCheck(), new PacketSizeCheck())
            .flatMap(check -> check.findings(manifest, machine).stream())
            .collect(ImmutableList.toImmutableList()));
  }

  private Finding only(Symptom symptom) {
    ImmutableList<Finding> found = wrong(ALPHA, machine);
    assertThat(found).extracting(Finding::symptom).containsExactly(symptom);
    return found.getFirst();
  }

  @Test
  void aTunnelWithoutPeersNeedsNoRoute() {
    ClusterFile all = Hosts.CLUSTER;
    ClusterFile single =
        new ClusterFile(
            all.name(),
            all.tunnel(),
            ImmutableMap.of("alpha", Hosts.ALPHA),
            all.ports(),
            all.timings(),
            all.gateways(),
            all.operators(),
            all.alerts(),
            all.log(),
            all.drills());
    HostManifest manifest =
        HostManifest.of(single, Hosts.ALPHA, ImmutableList.of(Hosts.OLD), ImmutableList.of());

    assertThat(wrong(manifest, Healthy.tunnelsOnly(manifest))).isEmpty();
  }

  @Test
  void anotherTableThatTakesThePacketsIsNamed() {
    machine.edit(RouteCheck.command(BETA), "dev wg0", "dev mesh0 table 52");

    Finding found = only(Symptom.ROUTE_ASTRAY);

    assertThat(found.sentence()).contains("through mesh0", "table 52");
    assertThat(found.remedy()).contains("ip rule add to 10.77.0.0/24 lookup main");
  }

  /** The test of install.sh reads the same table. */
  @ParameterizedTest
  @CsvFileSource(resources = "/io/understudy/bundle/overlaps.csv")
  void aNetworkOfTheHostMayNotOverlapTheSubnet(String route, boolean overlaps) {
    machine.edit(RouteFacts.ALL, "default via", route + "\ndefault via");

    assertThat(wrong(ALPHA, machine))
        .extracting(Finding::symptom)
        .isEqualTo(overlaps ? ImmutableList.of(Symptom.SUBNET_OVERLAPS) : ImmutableList.of());
  }

  @Test
  void aPeerThatAnswersOnlySmallPacketsIsAMatterOfTheMtu() {
    machine.output(PacketSizeCheck.command(BETA, 1420), Answer.Cause.FAILED, NO_ANSWER);

    assertThat(PacketSizeCheck.command(BETA, 1420)).containsSequence("-M", "do", "-s", "1392");
    assertThat(only(Symptom.LARGE_PACKETS_LOST).remedy()).contains("tunnel.mtu");
  }

  @Test
  void aPeerThatAnswersNoPacketIsNot() {
    machine.output(PacketSizeCheck.command(BETA, 1420), Answer.Cause.FAILED, NO_ANSWER);
    machine.output(
        PacketSizeCheck.command(BETA, PacketSizeCheck.SMALL), Answer.Cause.FAILED, NO_ANSWER);

    assertThat(wrong(ALPHA, machine)).isEmpty();
  }

  @Test
  void noPacketIsSentOutsideTheTunnel() {
    machine.edit(RouteCheck.command(BETA), "dev wg0", "via 198.51.100.254 dev eth0");

    assertThat(new PacketSizeCheck().findings(ALPHA, machine))
        .extracting(Finding::subject)
        .containsExactly("packets to gamma", "packets to desk");
  }

  @Test
  void aMissingPingIsOneFinding() {
    machine.outputs.keySet().removeIf(command -> command.startsWith("ping "));

    assertThat(only(Symptom.TOOL_MISSING).remedy()).endsWith("iputils-ping");
  }

  @Test
  void aPeerWithoutAnAddressWasNotResolved() {
    machine.edit(
        TunnelCheck.COMMAND,
        "198.51.100.2:51820\t10.77.0.2/32\t" + Healthy.HANDSHAKE,
        "(none)\t10.77.0.2/32\t0");

    assertThat(only(Symptom.TUNNEL_SILENT).sentence()).contains("was not resolved");
  }
}
