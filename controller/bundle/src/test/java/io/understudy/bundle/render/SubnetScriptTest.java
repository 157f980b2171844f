package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.doctor.HostManifest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** {@code install.sh} refuses a subnet that overlaps a network of the host, with real routes. */
@SystemTier
final class SubnetScriptTest {
  private static final String CLOUD = "ip address add 10.77.0.50/24 dev eth0";

  @TempDir private Path folder;

  @BeforeEach
  void layOutTheBundle() throws IOException {
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeNamespaces();
    for (String name : new String[] {"host.sh", "tunnels.sh"}) {
      Files.writeString(folder.resolve(name), Resource.text(name));
    }
    Rendered.install(Rendered.bundle(Clusters.ENGINE), folder.resolve("files"));
  }

  private Tool.Ended check(String preparation) {
    return Tool.runIsolated(
        """
        cd %s; . ./host.sh; . ./tunnels.sh
        BUNDLE=$PWD INSTALLED=%s FIREWALL=nftables FORCE_SUBNET=false TARGETS=(/etc/wireguard/wg0.conf) FORMER=()
        # Debian's awk is a link through /etc.
        hash -p "$(realpath /usr/bin/awk)" awk
        mount -t tmpfs none /etc
        for name in eth0 wg0 wg1; do ip link add $name up type bridge; done
        %s
        check_subnet
        """
            .formatted(folder, HostManifest.TARGET, preparation));
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/io/understudy/bundle/overlaps.csv")
  void aRouteThatOverlapsIsRefused(String route, boolean overlaps) {
    Tool.Ended ended = check("ip route add " + route);

    assertThat(ended.output().contains("10.77.0.0/24 overlaps"))
        .as("%s", ended)
        .isEqualTo(overlaps);
    assertThat(ended.status()).as("%s", ended).isEqualTo(overlaps ? 1 : 0);
  }

  @Test
  void aWarningThatThePreviewHasShownIsNotRepeated() {
    Tool.Ended ended =
        check(
            """
            ip route add 10.77.0.0/16 dev eth0; FORCE_SUBNET=true
            check_subnet; UNDERSTUDY_SHOWN=$(echo other; check_subnet | sed 's/^warning: //')
            """);

    assertThat(ended.output()).containsOnlyOnce("warning: the tunnel's subnet");
  }

  @Test
  void anAddressCountsAlsoWhileItsInterfaceIsDown() {
    assertThat(check(CLOUD + "; ip link set eth0 down").output())
        .contains("overlaps this host's 10.77.0.50 on eth0", "tunnel.subnet");
  }

  @Test
  void aHostThatLacksIpIsCheckedToo() {
    assertThat(check(CLOUD + "; command() { false; }").output())
        .contains("overlaps this host's 10.77.0.0/24,");
  }

  @Test
  void aSubnetThatIsForcedOrInstalledAlreadyGetsAWarning() {
    for (String how : new String[] {"FORCE_SUBNET=true", "cp -r files/etc/understudy /etc/"}) {
      Tool.Ended ended = check(CLOUD + "; " + how);

      assertThat(ended.output()).startsWith("warning: the tunnel's subnet");
      assertThat(ended.status()).isZero();
    }
  }

  @Test
  void aSubnetThatIsInstalledIsRefusedWhenTheHostGetsTheFirewallOnlyNow() {
    String unguarded =
        CLOUD
            + "; cp -r files/etc/understudy /etc/"
            + "; mkdir -p $FIREWALL_DROP_INS; touch $FIREWALL_DROP_INS/none.conf";

    Tool.Ended ended = check(unguarded);

    assertThat(ended.output()).contains("or add --force-subnet");
    assertThat(ended.status()).isEqualTo(1);
    assertThat(check(unguarded + "; FIREWALL=none").status()).isZero();
  }

  @Test
  void theCheckComesBeforeTheFirstChange() {
    assertThat(Resource.text("install.sh")).containsSubsequence("\ncheck_subnet\n", "\nSTATUS=4\n");
  }
}
