package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.Rotation;
import io.understudy.bundle.authority.Signal;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.ComputeTier;
import io.understudy.testing.SystemTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tunnels of five voters, two of them known by names, from the cluster file to the bundles. */
final class TunnelsTest {
  private static final String WG0 = "/etc/wireguard/wg0.conf";
  private static final String WG1 = "/etc/wireguard/wg1.conf";
  private static final Pattern SERVER = Pattern.compile("(?m)^server\\.\\d+=([0-9.]+):");
  private static final String CLUSTER =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24, mtu: 1220}
      hosts:
        alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
        beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
        gamma: {role: witness, endpoint: "gamma.example.org:51820", address: 10.77.0.3}
        delta: {role: witness, endpoint: "delta.example.org:51820", address: 10.77.0.4}
        omega: {role: witness, endpoint: "198.51.100.5:51820", address: 10.77.0.5}
        engine: {role: trading, address: 10.77.0.20}
      gateways:
        live: {mode: live, relay-port: 4001, second-factor: totp}
      operators:
        anna: {role: operator, devices: {phone: 10.77.0.21}}
      """;

  @TempDir private Path folder;

  private ImmutableList<Bundle> render(String text, Signal... rotation) throws Exception {
    ClusterFile cluster = ClusterFile.load(Files.writeString(folder.resolve("cluster.yaml"), text));
    Path path = folder.resolve("authority");
    try (Authority authority =
        Authority.exists(path)
            ? Authority.open(path, cluster.name(), InstantSource.system())
            : Authority.create(path, cluster.name(), InstantSource.system())) {
      for (Signal signal : rotation) {
        var _ = authority.material(cluster);
        authority.carryOut(new Rotation.TunnelKeySet(), signal, cluster);
      }
      return Renderer.render(cluster, authority.material(cluster), "");
    }
  }

  private static Bundle of(List<Bundle> bundles, String host) {
    return bundles.stream().filter(each -> each.host().id().equals(host)).findFirst().orElseThrow();
  }

  @Test
  @ComputeTier
  void eachServerOfAnEnsembleIsAPeerOfTheOthersOnBothInterfacesAndPassesTheirFirewall()
      throws Exception {
    ImmutableList<Bundle> bundles = render(CLUSTER, Signal.ADVANCE);

    for (String voter : List.of("alpha", "beta", "gamma", "delta", "omega")) {
      Bundle bundle = of(bundles, voter);
      List<String> others =
          SERVER
              .matcher(Rendered.file(bundle, ZooKeeperConf.CONFIG))
              .results()
              .map(server -> server.group(1))
              .filter(address -> !address.equals(bundle.host().address()))
              .toList();
      assertThat(others).hasSize(4);
      for (String address : others) {
        assertThat(List.of(Rendered.file(bundle, WG0), Rendered.file(bundle, WG1)))
            .allSatisfy(conf ->
                assertThat(conf)
                    .contains("AllowedIPs = " + address + "/32\n", "replace " + address + "/32 "));
        assertThat(Rendered.file(bundle, NftablesRules.TARGET).lines())
            .filteredOn(rule -> rule.matches(".* accept comment \"(quorum|election)\""))
            .hasSize(2)
            .allMatch(rule -> rule.contains(address));
      }
    }
    assertThat(Rendered.file(of(bundles, "gamma"), WG0)).doesNotContain("# engine", "# anna");
  }

  @Test
  @ComputeTier
  void anAuthorityFromBeforeWitnessesHadTunnelsKeepsItsKeys() throws Exception {
    ImmutableList<Bundle> before = render(CLUSTER);
    Path state = folder.resolve("authority/state");
    for (String pair : List.of("delta/gamma", "delta/omega", "gamma/omega")) {
      Files.delete(folder.resolve("authority/tunnel/wg0/pairs/" + pair.replace('/', '.') + ".key"));
      Files.write(
          state, Files.readAllLines(state).stream().filter(line -> !line.contains(pair)).toList());
    }

    ImmutableList<Bundle> after = render(CLUSTER);

    assertThat(of(after, "alpha")).isEqualTo(of(before, "alpha"));
    assertThat(Rendered.file(of(after, "gamma"), WG0))
        .contains("# delta\n")
        .startsWith(Rendered.file(of(before, "gamma"), WG0).split("# delta\n", -1)[0]);
  }

  @Test
  @ComputeTier
  void onlyADeviceLeavesNamesToWireGuardAndOnlyAHostThatNeedsOneFollowsThem() throws Exception {
    ImmutableList<Bundle> bundles = render(CLUSTER.replace("198.51.100.2", "beta.example.org"));

    assertThat(Rendered.file(of(bundles, "anna.phone"), "understudy.conf"))
        .contains("\nEndpoint = beta.example.org:51820\n");
    assertThat(Rendered.file(of(bundles, "engine"), WG0))
        .contains("\nEndpoint = 198.51.100.1:51820\n", "\n# Endpoint = beta.example.org:51820 ");
    assertThat(Rendered.file(of(bundles, "engine"), "/etc/understudy/host.json"))
        .contains('"' + TunnelNames.NAME + '"');
    assertThat(Rendered.bundle(Clusters.ENGINE).files())
        .extracting(RenderedFile::target)
        .doesNotContain(TunnelNames.SCRIPT);
  }

  /**
   * Real interfaces, two as in a rotation. The resolver is a socket that never answers, so only the
   * names in the hosts file resolve. Nobody answers the handshakes, so all peers are silent.
   */
  @Test
  @SystemTier
  void aNameThatDoesNotResolveDelaysNoOtherAndOneThatMovesIsFollowed() throws Exception {
    Tool.assumeInstalled("wg-quick", "wireguard-tools");
    Tool.assumeInstalled("wireguard-go", "wireguard-go");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeInstalled("systemd-analyze", "systemd");
    Tool.assumeNamespaces();
    Rendered.install(of(render(CLUSTER, Signal.ADVANCE), "alpha"), folder);
    Tool.Ended ended =
        Tool.run(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "bash",
            "-euc",
            """
            cd %s
            systemd-analyze security --no-pager --offline=true --threshold=20 "$PWD/etc/systemd/system/%s" >/dev/null
            mount -t tmpfs none /run
            mkdir etc/alternatives
            mount --bind /etc/alternatives etc/alternatives
            mount --rbind etc /etc
            ip link set lo up
            echo 'hosts: files dns' >/etc/nsswitch.conf
            printf 'nameserver 127.0.0.1\\noptions timeout:30\\n' >/etc/resolv.conf
            nc -dklu 127.0.0.1 53 >/dev/null &
            has() { timeout 20 bash -c "until wg show $1 endpoints | grep -q $2; do sleep 0.1; done"; echo "$1 has $2"; }
            echo '198.51.100.4 delta.example.org' >/etc/hosts
            timeout 20 wg-quick up wg0
            timeout 20 wg-quick up wg1
            sed 's/^RESOLVE_PAUSE=.*/RESOLVE_PAUSE=0.2/' %s >follow.sh
            bash follow.sh &
            has wg0 198.51.100.2:51820
            has wg0 198.51.100.4:51820
            has wg1 198.51.100.4:51821
            echo '198.51.100.44 delta.example.org' >moved
            mv moved /etc/hosts
            has wg0 198.51.100.44:51820
            """
                .formatted(folder, TunnelNames.NAME, TunnelNames.SCRIPT));

    assertThat(ended.output()).contains("wg0 has 198.51.100.44:51820");
    assertThat(ended.status()).as(ended.output()).isZero();
  }
}
