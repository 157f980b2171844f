package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.doctor.check.RelayReach;
import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers on two bridges, with the real nft and ufw in namespaces. */
class ContainerAccessTest {
  private static final ClusterFile CLUSTER =
      Clusters.withGateway(Clusters.WEB_API + ", container-network: br-engine");

  /** A host whose tunnel leads to the node 10.77.0.2. It masquerades, as Docker does. */
  private static final String HOST =
      """
      mount -t tmpfs none /run
      mkdir /run/netns /run/changes /run/work
      cp -a "$1"/etc/understudy /run/changes/
      mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/changes,workdir=/run/work /etc
      sed -i '/^understudy:/d; $a understudy:x:10001:10001::/:/bin/false' /etc/passwd
      inside() { nsenter --net=/run/netns/$1 "${@:2}"; }
      ip link set lo up
      echo 1 >/proc/sys/net/ipv4/ip_forward
      ip netns add beta
      ip link add wg0 type veth peer name wg0 netns beta
      ip address add $2/24 dev wg0
      ip -n beta address add 10.77.0.2/24 dev wg0
      ip link set wg0 up
      ip -n beta link set wg0 up
      nft 'add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }
        add rule ip nat out ip saddr 172.16.0.0/12 oifname "wg0" masquerade'
      container() { # BRIDGE NETWORK
        ip netns add $1
        ip link add $1 type bridge
        ip link add to-$1 master $1 up type veth peer name eth0 netns $1
        ip address add $2.1/24 dev $1
        ip link set $1 up
        ip -n $1 address add $2.2/24 dev eth0
        ip -n $1 link set eth0 up
        ip -n $1 route add default via $2.1
      }
      remove() { ip link delete to-$1; ip link delete $1; ip netns delete $1; }
      ip netns attach host $$
      listen() { # NAMESPACE ADDRESS PORT
        inside $1 perl -MIO::Socket::IP -e 'my $socket = IO::Socket::IP->new(LocalHost => shift,
          LocalPort => shift, GetAddrInfoFlags => 0, Listen => 99) or die; fork or sleep' $2 $3
      }
      listen host $2 4001
      listen host $2 7443
      listen beta 10.77.0.2 4001
      listen beta 10.77.0.2 7443
      reached() {
        local from address port
        {
          for from in br-engine br-other; do
            for address in $1 10.77.0.2; do
              for port in 4001 7443; do
                { inside $from nc -znw 2 $address $port && echo "$from $address:$port"; } &
              done
            done
          done
          wait
        } | sort
      }
      """;

  private static final String DOCTOR =
      "doctor() { '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s; }\n"
          .formatted(
              System.getProperty("java.home"),
              System.getProperty("java.class.path"),
              RelayReach.class.getName());

  @TempDir private Path root;

  /** All processes end with the script. */
  private String run(Host host, String script) {
    return run(CLUSTER, host, script);
  }

  private String run(ClusterFile cluster, Host host, String script) {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(cluster, Materials.STEADY, host), root);
    Tool.Ended ended =
        Tool.run(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "bash",
            "-euc",
            HOST + script,
            "test",
            root.toString(),
            host.address());
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  @Test
  @LongTier
  void onlyTheNamedBridgeReachesTheRelayOfItsNodeWheneverItIsMade() {
    assertThat(
            run(
                Clusters.ALPHA,
                """
                nft -f /etc/understudy/gate.nft
                nft -f /etc/understudy/firewall.nft
                container br-engine 172.18.0
                container br-other 172.19.0
                reached $2
                remove br-engine
                container br-engine 172.20.0
                reached $2
                """))
        .isEqualTo("br-engine 10.77.0.1:4001\n".repeat(2));
  }

  /**
   * What containers reach beside a ufw that lets one bridge in, and forwards all as Docker makes it
   * do. The tables are those that the firewall's unit loads.
   */
  private String reachedBesideUfw(ClusterFile cluster, Host host) {
    Tool.assumeInstalled("ufw", "ufw");
    return run(
        cluster,
        host,
        """
        /etc/understudy/firewall-ufw.sh >/dev/null
        sed -n '/^ExecStart=.*nft/s/ExecStart=//p' \\
          /etc/systemd/system/understudy-firewall.service.d/ufw.conf | sh -e
        ufw allow in on br-other >/dev/null
        iptables -I FORWARD -j ACCEPT
        container br-engine 172.18.0
        container br-other 172.19.0
        reached $2
        """);
  }

  @Test
  @LongTier
  void theSameHoldsForRelaysBesideAUfwThatLetsOtherContainersPass() {
    assertThat(reachedBesideUfw(CLUSTER, Clusters.ALPHA))
        .isEqualTo(
            """
            br-engine 10.77.0.1:4001
            br-engine 10.77.0.2:7443
            br-other 10.77.0.1:7443
            br-other 10.77.0.2:7443
            """);
  }

  @Test
  @LongTier
  void withoutANamedBridgeNoContainerReachesARelayBesideUfw() {
    assertThat(reachedBesideUfw(Clusters.withGateway(Clusters.WEB_API), Clusters.ALPHA))
        .contains("br-other 10.77.0.1:7443", "br-other 10.77.0.2:7443")
        .doesNotContain(":4001");
  }

  @Test
  @LongTier
  void onATradingHostOnlyTheNamedBridgeReachesTheRelaysBesideUfw() {
    assertThat(reachedBesideUfw(CLUSTER, Clusters.ENGINE))
        .contains("br-engine 10.77.0.2:4001", "br-other 10.77.0.2:7443")
        .doesNotContain("br-other 10.77.0.2:4001");
  }

  @Test
  @LongTier
  void onATradingHostTheNamedBridgeReachesTheRelaysOfNodes() {
    assertThat(
            run(
                Clusters.ENGINE,
                """
                nft -f /etc/understudy/firewall.nft
                container br-engine 172.18.0
                container br-other 172.19.0
                reached $2
                """))
        .isEqualTo("br-engine 10.77.0.2:4001\n");
  }

  @Test
  @SystemTier
  void aFirewallOfTheHostsOwnThatBlocksTheBridgeIsNamed() {
    assertThat(
            run(
                Clusters.ALPHA,
                """
                nft 'add table inet own; add chain inet own in { type filter hook input priority 0; policy drop; }
                  add rule inet own in udp dport 51820 accept; add rule inet own in iifname "wg0" accept
                  add chain inet own DOCKER-FORWARD; add rule inet own DOCKER-FORWARD iifname "br-engine" accept
                  add chain inet own on { type filter hook forward priority 0; }; add rule inet own on iifname "br-engine" accept'
                check() { /etc/understudy/own-firewall.sh check /etc/understudy/firewall.nft; }
                check
                nft add rule inet own in "$(check | cut -f2)"
                check
                """))
        .isEqualTo(
            "The table inet own seems to block the containers of \"br-engine\".\t"
                + "iifname \"br-engine\" tcp dport 4001 accept\n");
  }

  @Test
  @SystemTier
  void theAdviceForIptablesLetsTheBridgeReachTheRelay() {
    Tool.assumeInstalled("iptables-nft", "iptables");
    String script =
        """
        nft -f /etc/understudy/firewall.nft
        container br-engine 172.18.0
        iptables -A INPUT -j REJECT --reject-with icmp-host-prohibited
        knock() { inside br-engine nc -z -w 5 $1 4001 && echo open || echo shut; }
        check() { /etc/understudy/own-firewall.sh check /etc/understudy/firewall.nft; }
        knock $2
        eval "$(check | cut -f2)"
        knock $2
        check
        """;

    assertThat(run(Clusters.ALPHA, OwnFirewallTest.IPTABLES + script)).isEqualTo("shut\nopen\n");
  }

  @Test
  @SystemTier
  void theDoctorConnectsFromAContainerAndItsRemedyForUfwWorks() {
    Tool.assumeInstalled("ufw", "ufw");
    String script =
        """
        nft -f /etc/understudy/firewall.nft
        container br-engine 172.18.0
        container br-other 172.19.0
        listen br-other 172.19.0.2 80
        doctor
        listen br-engine 172.18.0.2 80
        ufw --force enable >/dev/null
        said=$(doctor)
        echo "$said"
        ${said#*sudo } >/dev/null
        doctor
        """;

    assertThat(run(Clusters.ALPHA, DOCTOR + script))
        .matches("RelayNotTried .*\nEngineCutOff .*br-engine.*\nHealthy \n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @LongTier
  void onATradingHostTheDoctorTriesTheRelayOfEachNode(boolean bridge) {
    String script =
        """
        ip -n beta address add 10.77.0.1/24 dev wg0
        listen beta 10.77.0.1 4001
        container br-engine 172.18.0
        listen br-engine 172.18.0.2 80
        nft 'add table ip own; add chain ip own out { type filter hook %s priority 0; }
          add rule ip own out ip daddr 10.77.0.2 drop'
        doctor
        """
            .formatted(bridge ? "forward" : "output");
    ClusterFile cluster = bridge ? CLUSTER : Clusters.withGateway(Clusters.WEB_API);

    assertThat(run(cluster, Clusters.ENGINE, DOCTOR + script))
        .matches("Healthy \nEngineCutOff .*" + (bridge ? "ufw route allow.*10.77.0.2.*\n" : "\n"));
  }

  @Test
  void theDaemonAndTheWitnessHearNothingOfIt() {
    assertThat(
            Rendered.file(
                Rendered.bundle(CLUSTER, Materials.STEADY, Clusters.ALPHA), NodeYaml.CONFIG))
        .doesNotContain("br-engine");
    assertThat(
            Rendered.file(
                Rendered.bundle(CLUSTER, Materials.STEADY, Clusters.GAMMA), NftablesRules.TARGET))
        .doesNotContain("br-engine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wg0", "br-*", "myproject_default", "a b"})
  void whatCannotBeTheNameOfABridgeIsRefused(String name) {
    assertThatThrownBy(
            () -> Clusters.withGateway(Clusters.WEB_API + ", container-network: '" + name + "'"))
        .hasStackTraceContaining("the name of a bridge");
  }
}
