package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Drills;
import io.understudy.bundle.cluster.Host;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirewallTest {
  @TempDir private Path root;

  private static Place place(Host host) {
    return new Place(Clusters.MAIN, Materials.STEADY, host);
  }

  private static String rules(Host host) {
    return Rendered.file(Rendered.bundle(host), NftablesRules.TARGET);
  }

  @Test
  void operatorsReachTheRelaysOnlyWhereDrillsAreMeasuredThere() {
    ClusterFile probing = Clusters.with(new Drills(Drills.Unattended.NONE, Optional.empty(), true));
    assertThat(relayClients(Clusters.MAIN)).containsExactly("10.77.0.2", "10.77.0.20");
    assertThat(relayClients(probing)).containsExactly("10.77.0.2", "10.77.0.10", "10.77.0.20");
  }

  @Test
  void aNodeLoadsTheRulesOfItsGateWithNftablesAndWithUfw() {
    for (String file :
        ImmutableList.of("/etc/systemd/system/" + FirewallUnit.NAME, UfwRules.TARGET)) {
      assertThat(Rendered.file(Rendered.bundle(Clusters.ALPHA), file))
          .contains("ExecStart=" + GateTable.LOAD + "\n", "ExecReload=" + GateTable.LOAD + "\n");
      assertThat(Rendered.file(Rendered.bundle(Clusters.GAMMA), file)).doesNotContain("gate.nft");
    }
  }

  private static ImmutableList<String> relayClients(ClusterFile cluster) {
    return Firewall.openPorts(new Place(cluster, Materials.STEADY, Clusters.ALPHA)).stream()
        .filter(opening -> opening.purpose().equals("relay of live"))
        .findFirst()
        .orElseThrow()
        .from();
  }

  @Test
  void relaysAreForTradingHostsAndOtherNodesAndTheApiForNodesAndOperators() {
    assertThat(rules(Clusters.ALPHA))
        .contains("ip saddr { 10.77.0.2, 10.77.0.20 } tcp dport 4001 accept")
        .contains("ip saddr { 10.77.0.2, 10.77.0.10 } tcp dport 7443 accept")
        .contains("ip saddr { 10.77.0.2, 10.77.0.10 } tcp dport 7480 accept");
  }

  @Test
  void theStatusPageIsForOperatorsAlone() {
    assertThat(rules(Clusters.ALPHA)).contains("ip saddr { 10.77.0.10 } tcp dport 7481 accept");
  }

  @Test
  void coordinationIsForNodesAndTheQuorumForVoters() {
    assertThat(rules(Clusters.ALPHA))
        .contains("ip saddr { 10.77.0.2 } tcp dport 2281 accept")
        .contains("ip saddr { 10.77.0.3, 10.77.0.2 } tcp dport 2888 accept")
        .contains("ip saddr { 10.77.0.3, 10.77.0.2 } tcp dport 3888 accept");
    assertThat(Firewall.openPorts(place(Clusters.GAMMA)))
        .extracting(Firewall.OpenPort::port)
        .containsExactly(2281, 2888, 3888);
  }

  @Test
  void operatorsMayLookAtPrometheusAndNodesAloneReachAlertmanagers() {
    String rules =
        Rendered.file(
            Rendered.bundle(Clusters.ALERTING, Materials.STEADY, Clusters.ALPHA),
            NftablesRules.TARGET);
    assertThat(rules)
        .contains("ip saddr { 10.77.0.2, 10.77.0.10 } tcp dport 7490 accept")
        .contains("ip saddr { 10.77.0.2 } tcp dport 7493 accept")
        .contains("ip saddr { 10.77.0.2 } tcp dport 7494 accept")
        .contains("ip saddr { 10.77.0.2 } udp dport 7494 accept");
    assertThat(rules(Clusters.ALPHA)).doesNotContain("dport 749");
  }

  @Test
  void onlyNodesReachTheDiskMetricsOfAWitness() {
    assertThat(
            Rendered.file(
                Rendered.bundle(Clusters.ALERTING, Materials.STEADY, Clusters.GAMMA),
                NftablesRules.TARGET))
        .contains("ip saddr { 10.77.0.1, 10.77.0.2 } tcp dport 7490 accept");
    assertThat(rules(Clusters.GAMMA)).doesNotContain("dport 749");
  }

  @Test
  void gatewayProgramsHaveNoOpenPort() {
    assertThat(rules(Clusters.ALPHA).lines().filter(line -> line.matches(".*500[01].*")))
        .containsExactly("    tcp dport { 5000, 5001 } drop comment \"gateway programs\"");
  }

  @Test
  void aSwitchThatAsksWhoListensToGroupsIsAnswered() {
    assertThat(rules(Clusters.ALPHA))
        .contains("ip6 saddr fe80::/10 icmpv6 type { mld-listener-query, ");
  }

  @Test
  void hostsThatServeNobodyOpenNoPort() {
    assertThat(Firewall.openPorts(place(Clusters.DESK))).isEmpty();
    assertThat(Firewall.openPorts(place(Clusters.ENGINE))).isEmpty();
    assertThat(rules(Clusters.DESK)).doesNotContain("WireGuard");
  }

  @Test
  @SystemTier
  void nftablesLoadsTheRulesAgainAndAgain() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeNamespaces();
    for (Host host : Clusters.MAIN.hosts().values()) {
      Rendered.install(Rendered.bundle(Clusters.MAIN, Materials.ROTATING, host), root);
      Tool.Ended ended =
          Tool.runIsolated(
              """
              nft -c -f %1$s%2$s
              nft -f %1$s%2$s
              nft -f %1$s%2$s
              nft list chains | grep -c 'hook input .* policy drop'
              """
                  .formatted(root, NftablesRules.TARGET));
      assertThat(ended.output()).as(host.id()).isEqualTo("1\n");
    }
  }

  /** An upgrade and the way back. Each change of the kernel's rules has a generation. */
  @Test
  @SystemTier
  void rulesWithAnotherChainAreReplacedInOneTransaction() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.MAIN, Materials.STEADY, Clusters.ALPHA), root);
    String script =
        """
        rules=%s%s; sed s/from_peers/former_name/ $rules >$rules.former
        nft -f $rules.former
        exec 3< <(exec nft monitor); monitor=$! tries=0
        until nft add table ip mark$((++tries)) && read -r -t 0.1 -u 3 _; do :; done
        nft add table ip begin; nft -f $rules; nft -f $rules.former; nft add table ip end
        while read -r -u 3 line && [ "$line" != 'add table ip end' ]; do echo "$line"; done |
          sed -n '/ip begin/,$p' | grep -oE '^# new generation|^add chain inet understudy f[a-z]*_[a-z]*'
        kill $monitor
        """
            .formatted(root, NftablesRules.TARGET);

    assertThat(Tool.runIsolated(script).output())
        .isEqualTo(
            """
            # new generation
            add chain inet understudy from_peers
            # new generation
            add chain inet understudy former_name
            # new generation
            """);
  }

  /** What comes from the public side, and what a neighbour there pretends. */
  @Test
  @SystemTier
  void fromOutsideOnlyWireGuardAndSshAnswer() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.ALPHA), root);
    Tool.Ended ended =
        Tool.runIsolated(
            """

            mount -t tmpfs none /run
            mkdir -p /run/netns
            ip netns add outside
            trap 'ip netns delete outside' EXIT
            ip link add public type veth peer name neighbour netns outside
            ip link set lo up
            ip link set public up
            ip address add 198.51.100.1/24 dev public
            ip tuntap add wg0 mode tun
            ip address add 10.77.0.1/32 dev wg0
            ip link set wg0 up
            ip -n outside link set lo up
            ip -n outside link set neighbour up
            ip -n outside address add 198.51.100.9/24 dev neighbour
            ip -n outside address add 10.77.0.10/32 dev neighbour
            ip -n outside route add 10.77.0.1/32 via 198.51.100.1
            nft -f %s%s
            knock() { # FROM ADDRESS PORT: nobody listens, so whoever is let in is refused
              local said
              said=$(ip netns exec outside nc -zv -w 2 -s "$1" "$2" "$3" 2>&1) || true
              [[ $said != *refused* ]] || echo "$1 reaches $2:$3"
            }
            for port in 22 7443 7480 7481 4001 5000 2281 2888 3888; do
              for from in 198.51.100.9 10.77.0.10; do
                knock $from 198.51.100.1 $port &
                knock $from 10.77.0.1 $port &
              done
            done
            wait
            """
                .formatted(root, NftablesRules.TARGET));
    assertThat(ended.output()).isEqualTo("198.51.100.9 reaches 198.51.100.1:22\n");
  }

  /**
   * Container networks as Docker and Podman make them: the outside knows no way to a container, but
   * for the address that hides it and the port that is published. The operator's own rules open one
   * more port of the host.
   */
  @Test
  @SystemTier
  void containersAndWhatTheOperatorAllowsWorkAsBefore() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.ALPHA), root);
    Tool.Ended ended =
        Tool.runIsolated(
            """

            mount -t tmpfs none /run
            mkdir -p /run/netns /run/firewall.d
            trap 'ip -all netns delete' EXIT
            connect() { # DEVICE NAMESPACE HOST-ADDRESS ITS-ADDRESS
              ip netns add $2
              ip link add $1 type veth peer name eth0 netns $2
              ip link set $1 up
              ip address add $3/24 dev $1
              ip -n $2 link set lo up
              ip -n $2 link set eth0 up
              ip -n $2 address add $4/24 dev eth0
            }
            ip link set lo up
            echo 1 >/proc/sys/net/ipv4/ip_forward
            connect public outside 198.51.100.1 198.51.100.9
            connect docker0 docker 172.17.0.1 172.17.0.2
            connect podman1 podman 10.89.0.1 10.89.0.2
            ip -n docker route add default via 172.17.0.1
            ip -n podman route add default via 10.89.0.1
            nft -f - <<'END'
            table ip containers {
              chain published {
                type nat hook prerouting priority dstnat;
                iifname "public" tcp dport 8080 dnat to 172.17.0.2:80
                iifname "public" tcp dport 8090 dnat to 10.89.0.2:80
              }
              chain hidden {
                type nat hook postrouting priority srcnat;
                ip saddr { 172.17.0.0/16, 10.89.0.0/24 } oifname "public" masquerade
              }
            }
            table inet own {
              chain input {
                type filter hook input priority filter; policy drop;
                ct state established,related accept
                tcp dport { 53, 443 } accept
              }
            }
            END
            echo 'tcp dport 443 accept' >/run/firewall.d/own.nft
            knock() { # NAMESPACE ADDRESS PORT: nobody listens, so whoever is let through is refused
              local said
              said=$(ip netns exec $1 nc -zv -w 2 $2 $3 2>&1) || true
              [[ $said != *refused* ]] || echo "$1 reaches $2:$3"
            }
            all() {
              knock docker 198.51.100.9 80
              knock podman 198.51.100.9 80
              knock outside 198.51.100.1 8080
              knock outside 198.51.100.1 8090
              knock podman 10.89.0.1 53
              knock outside 198.51.100.1 443
            }
            all
            # This machine has no folder for them.
            sed 's|/etc/understudy/firewall.d|/run/firewall.d|' %1$s%2$s >/run/rules
            nft -f /run/rules
            echo with our rules
            all
            knock outside 198.51.100.1 53
            """
                .formatted(root, NftablesRules.TARGET));
    String open =
        """
        docker reaches 198.51.100.9:80
        podman reaches 198.51.100.9:80
        outside reaches 198.51.100.1:8080
        outside reaches 198.51.100.1:8090
        podman reaches 10.89.0.1:53
        outside reaches 198.51.100.1:443
        """;
    assertThat(ended.output()).isEqualTo(open + "with our rules\n" + open);
  }

  /** Docker and virtual machines need a host that forwards, and bring rules of their own. */
  @Test
  @SystemTier
  void containersStayReachableAndTheTunnelIsNotForwardedTo() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.ALPHA), root);
    Tool.Ended ended =
        Tool.runIsolated(
            """

            mount -t tmpfs none /run
            mkdir -p /run/netns
            trap 'ip -all netns delete' EXIT
            connect() { # DEVICE NAMESPACE HOST-ADDRESS ITS-ADDRESS
              ip netns add $2
              ip link add $1 type veth peer name eth0 netns $2
              ip link set $1 up
              ip address add $3/24 dev $1
              ip -n $2 link set eth0 up
              ip -n $2 address add $4/24 dev eth0
              ip -n $2 route add default via $3
            }
            echo 1 >/proc/sys/net/ipv4/ip_forward
            connect public outside 198.51.100.1 198.51.100.9
            connect docker0 container 172.17.0.1 172.17.0.2
            connect wg0 peer 10.77.0.1 10.77.0.2
            nft -f %s%s
            knock() { # NAMESPACE ADDRESS: nobody listens, so whoever is let through is refused
              local said
              said=$(ip netns exec $1 nc -zv -w 2 $2 80 2>&1) || true
              [[ $said != *refused* ]] || echo "$1 reaches $2"
            }
            knock outside 172.17.0.2
            knock container 198.51.100.9
            knock outside 10.77.0.2
            knock container 10.77.0.2
            """
                .formatted(root, NftablesRules.TARGET));
    assertThat(ended.output())
        .isEqualTo("outside reaches 172.17.0.2\ncontainer reaches 198.51.100.9\n");
  }

  @Test
  @SystemTier
  void theScriptForUfwIsSoundAndCanRunTwice() {
    Tool.assumeInstalled("ufw", "ufw");
    Tool.assumeInstalled("shellcheck", "shellcheck");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.ALPHA), root);
    String script = root + UfwRules.TARGET;
    assertThat(Tool.run("shellcheck", script)).isEqualTo(new Tool.Ended(0, ""));
    Tool.Ended ended =
        Tool.runIsolated(
            """
            # A copy of ufw's own files: it would write those of this machine.
            cp -a /etc/ufw %2$s/etc/ufw
            cp /etc/default/ufw %2$s/etc/default-ufw
            mount --bind %2$s/etc/ufw /etc/ufw
            mount --bind %2$s/etc/default-ufw /etc/default/ufw
            mount --bind %2$s/etc/systemd/system /etc/systemd/system
            mount -t tmpfs none /run
            ip link set lo up
            ufw allow in on wg0 from 10.77.0.99 to any port 7443 proto tcp comment understudy
            ufw allow 8080/tcp comment mine
            %1$s
            ufw show added >/run/once
            %1$s
            ufw show added >/run/twice
            diff /run/once /run/twice
            echo ==
            cat /run/once
            ufw status verbose
            """
                .formatted(script, root));
    assertThat(ended.status()).as(ended.output()).isZero();
    assertThat(ended.output().substring(ended.output().indexOf("==")))
        .contains("ufw allow 22/tcp comment 'understudy'")
        .contains("ufw allow 51820/udp comment 'understudy'")
        .contains("in on wg0 from 10.77.0.20 to any port 4001 proto tcp comment 'understudy'")
        .contains("ufw allow 8080/tcp comment 'mine'")
        .contains("Default: deny (incoming)")
        .doesNotContain("10.77.0.99", "5000");
    assertThat(root.resolve("etc/systemd/system/understudy-firewall.service.d/ufw.conf"))
        .content()
        .contains("Wants=ufw.service")
        .doesNotContain("Requires=");
  }

  @Test
  @SystemTier
  void withOwnPortsOnlyThoseOfTheClusterAreClosed() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.ALPHA), root);
    Tool.Ended ended =
        Tool.runIsolated(
            """
            mount -t tmpfs none /run
            ip netns add outside
            trap 'ip netns delete outside' EXIT
            ip link add public up type veth peer name eth0 netns outside
            ip address add 198.51.100.1/24 dev public
            ip -n outside link set eth0 up
            ip -n outside address add 198.51.100.9/24 dev eth0
            echo accept >/run/firewall-own-ports.nft
            sed 's|/etc/understudy/|/run/|' %s%s >/run/rules
            nft -f /run/rules
            for port in 2222 8050 7443 4001 5000 2281; do
              { [[ $(ip netns exec outside nc -zv -w 4 198.51.100.1 $port 2>&1) != *refused* ]] || echo $port; } &
            done | sort
            """
                .formatted(root, NftablesRules.TARGET));
    assertThat(ended.output()).isEqualTo("2222\n8050\n");
  }

  @Test
  @SystemTier
  void anActiveUfwKeepsItsDefaultsAndItsOwnersRules() {
    Tool.assumeInstalled("ufw", "ufw");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.GAMMA), root);
    Tool.Ended ended =
        Tool.runIsolated(
            """
            cp -a /etc/ufw /etc/default %1$s/etc
            for folder in ufw default systemd/system; do mount --bind %1$s/etc/$folder /etc/$folder; done
            mount -t tmpfs none /run
            ufw default reject incoming; ufw limit 2222/tcp; ufw allow 51820/udp; ufw --force enable
            ufw status verbose >/run/before
            %1$s%2$s
            ufw status verbose | grep -v ' on wg[01] .*# understudy' | diff -w /run/before -
            ufw status | grep -q '^2888/tcp on wg0'
            """
                .formatted(root, UfwRules.TARGET));
    assertThat(ended.status()).as(ended.output()).isZero();
  }
}
