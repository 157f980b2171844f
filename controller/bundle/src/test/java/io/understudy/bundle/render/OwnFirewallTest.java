package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.doctor.HostManifest;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host with a firewall of its own, with the real nft in namespaces. */
@SystemTier
class OwnFirewallTest {
  private static final String START =
      """
      script=$1 rules=$2
      own() { # FAMILY POLICY RULES
        nft "table $1 own; delete table $1 own
          table $1 own { chain input { type filter hook input priority 0; policy $2; $3
          }; }"
      }
      """;

  /** Runs the advice as it is printed, with the backend that the script can see. */
  static final String IPTABLES =
      """
      sudo() { "$@"; }
      iptables() { iptables-nft "$@"; }
      ip6tables() { ip6tables-nft "$@"; }
      """;

  @TempDir private Path root;

  @BeforeEach
  void theBundleIsInstalled() {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(Clusters.ALPHA), root);
  }

  /** All processes end with the script. */
  private String run(String script) {
    Tool.Ended ended =
        Tool.run(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--kill-child",
            "bash",
            "-euc",
            START + script,
            "test",
            root + HostManifest.OWN_FIREWALL,
            root + NftablesRules.TARGET);
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  /** A chain behind all others notes what passed them, so no knock has to wait for silence. */
  @Test
  void whatItAllowsIsOpenWhileItExistsButNeverAPortOfTheCluster() {
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    assertThat(
            run(
                """
                mount -t tmpfs none /run
                mkdir /run/netns /run/firewall.d
                sed -i 's|/etc/understudy/firewall.d|/run/firewall.d|' $rules
                connect() { # DEVICE NAMESPACE NETWORK
                  ip netns add $2
                  ip link add $1 type veth peer name eth0 netns $2
                  ip address add $3.1/24 dev $1
                  ip link set $1 up
                  ip -n $2 address add $3.20/24 dev eth0
                  ip -n $2 link set eth0 up
                }
                connect public outside 198.51.100
                connect wg0 engine 10.77.0
                nft 'table inet count {
                  set knocked { type inet_service; flags dynamic; }
                  set passed { type inet_service; flags dynamic; }
                  chain first { type filter hook input priority -100; tcp flags syn add @knocked { tcp dport }; }
                  chain last { type filter hook input priority 100; tcp flags syn add @passed { tcp dport }; }
                }'
                await() {
                  local end=$((SECONDS + 30))
                  until "$@"; do
                    if ((SECONDS > end)); then echo "never: $*"; exit 1; fi
                    sleep 0.01
                  done
                }
                ports() { nft list set inet count $1 | sed -n '/elements/,$p' | grep -oE '[0-9]+' | sort -n | xargs; }
                ALL='80 443 2281 4001 5000 7443'
                all_knocked() { [ "$(ports knocked)" = "$ALL" ]; }
                knock() { # WHEN [NAMESPACE ADDRESS]
                  local port knocks=()
                  nft 'flush set inet count knocked; flush set inet count passed'
                  for port in $ALL; do
                    nsenter --net=/run/netns/${2:-outside} nc -z ${3:-198.51.100.1} $port &
                    knocks+=($!)
                  done
                  await all_knocked
                  kill "${knocks[@]}" 2>/dev/null || true
                  wait "${knocks[@]}" || true
                  echo "$1: [$(ports passed)]"
                }
                open() { [[ $(nft list set inet understudy own_firewall 2>&1) == *ipv4* ]]; }
                closed() { ! open; }

                nft -f $rules
                $script watch $rules >/dev/null &
                watcher=$!
                knock 'none'
                own inet drop 'tcp dport { 443, 1024-65535 } accept; iifname "wg0" accept'
                await open
                knock 'own'
                knock 'tunnel' engine 10.77.0.1
                nft -f $rules
                await open
                knock 'reloaded'
                nft delete table inet understudy
                await open
                knock 'restored'
                nft delete table inet own
                await closed
                knock 'vanished'
                own inet drop 'tcp dport 443 accept'
                await open
                nft 'chain inet own input { policy accept; }'
                await closed
                knock 'accepting'
                nft 'chain inet own input { policy drop; }'
                await open
                kill $watcher
                wait $watcher || true
                $script close
                knock 'unwatched'
                nft delete table inet own
                echo 'tcp dport { 80, 5000 } accept' >/run/firewall.d/own.nft
                nft -f $rules
                knock 'folder'
                """))
        .isEqualTo(
            """
            none: []
            own: [443]
            tunnel: [4001]
            reloaded: [443]
            restored: [443]
            vanished: []
            accepting: []
            unwatched: []
            folder: [80]
            """);
  }

  @Test
  void onlyAChainThatRefusesByDefaultCountsAndOnlyForItsIpVersion() {
    assertThat(
            run(
                """
                nft -f $rules
                try() { own "$@"; echo "$*: [$($script versions)]"; nft delete table $1 own; }
                try inet drop ''
                try ip drop ''
                try ip6 drop ''
                try inet drop 'counter accept'
                try inet accept 'tcp dport 25 drop'
                try inet accept 'limit rate 1/second drop'
                try inet accept 'reject with tcp reset'
                try inet accept 'reject with icmp type host-prohibited'
                try inet accept 'reject with icmpx type admin-prohibited'
                try ip accept 'counter log prefix "in " drop comment "rest"'
                own inet drop ''
                nft 'add table inet own { flags dormant; }'
                nft 'table ip other { chain forward { type filter hook forward priority 0; policy drop; }; }'
                echo "dormant, forward: [$($script versions)]"
                """))
        .isEqualTo(
            """
            inet drop : [ipv4,ipv6]
            ip drop : [ipv4]
            ip6 drop : [ipv6]
            inet drop counter accept: []
            inet accept tcp dport 25 drop: []
            inet accept limit rate 1/second drop: []
            inet accept reject with tcp reset: []
            inet accept reject with icmp type host-prohibited: []
            inet accept reject with icmpx type admin-prohibited: [ipv4,ipv6]
            ip accept counter log prefix "in " drop comment "rest": [ipv4]
            dormant, forward: []
            """);
  }

  @Test
  void whatItBlocksOfTheClusterIsNamedWithTheMissingRule() {
    assertThat(
            run(
                """
                try() { own inet "$@"; echo ==; $script check $rules; }
                try accept ''
                try drop 'tcp dport 51820 accept; udp dport 51821 accept; iifname != "wg0" tcp dport 1 accept'
                try drop 'udp dport { 51820, 51821 } accept; iifname { "wg0", "wg1" } accept'
                try drop 'udp dport 51000-52000 accept; ip saddr 10.77.0.0/24 accept'
                """))
        .isEqualTo(
            """
            ==
            ==
            The table inet own seems to block WireGuard's port 51820.\tudp dport 51820 accept
            The table inet own seems to block the tunnel.\tiifname { "wg0", "wg1" } accept
            ==
            ==
            """);
  }

  @Test
  void onlyARuleThatAPacketCanReachCounts() {
    assertThat(
            run(
                """
                try() {
                  nft "table inet own; delete table inet own; table inet own {
                    chain open { udp dport 51820 accept; }
                    map zones { type ifname : verdict; elements = { eth0 : jump open }; }
                    chain input { type filter hook input priority 0; policy drop; iifname wg0 accept; $1; }; }"
                  echo "$1: $($script check $rules | wc -l)"
                }
                try 'udp dport 51820 accept; reject'
                try 'reject; udp dport 51820 accept'
                try 'tcp dport 25 reject; udp dport 51820 accept'
                try 'jump open; drop'
                try 'drop; jump open'
                try 'iifname vmap { eth0 : goto open, eth1 : drop }'
                try 'iifname vmap @zones'
                """))
        .isEqualTo(
            """
            udp dport 51820 accept; reject: 0
            reject; udp dport 51820 accept: 1
            tcp dport 25 reject; udp dport 51820 accept: 0
            jump open; drop: 0
            drop; jump open: 1
            iifname vmap { eth0 : goto open, eth1 : drop }: 0
            iifname vmap @zones: 0
            """);
  }

  /** Beta's endpoint is an IPv6 address. */
  @Test
  void theAdviceForIptablesIsItsCommandsAndOpensNothingElse() {
    Tool.assumeInstalled("iptables-nft", "iptables");
    assertThat(
            run(
                IPTABLES
                    + """
                    for program in iptables ip6tables; do
                      $program -A INPUT -j REJECT
                      $program -A INPUT -p udp --dport 51820 -j ACCEPT
                    done
                    eval "$($script check $rules | cut -f2)"
                    $script check $rules
                    iptables -S INPUT
                    ip6tables -S INPUT
                    """))
        .isEqualTo(
            """
            -P INPUT ACCEPT
            -A INPUT -i wg1 -j ACCEPT
            -A INPUT -i wg0 -j ACCEPT
            -A INPUT -p udp -m udp --dport 51820 -j ACCEPT
            -A INPUT -j REJECT --reject-with icmp-port-unreachable
            -A INPUT -p udp -m udp --dport 51820 -j ACCEPT
            -P INPUT ACCEPT
            -A INPUT -p udp -m udp --dport 51820 -j ACCEPT
            -A INPUT -j REJECT --reject-with icmp6-port-unreachable
            -A INPUT -p udp -m udp --dport 51820 -j ACCEPT
            """);
  }

  @Test
  void aFirewallForIpv6IsNoObstacleWithoutSuchAnEndpoint() {
    assertThat(
            run(
                """
                own ip6 drop ''
                $script check $rules
                echo ==
                sed -i 's/^Endpoint = .*/Endpoint = 198.51.100.2:51820/' ${rules%/*}/../wireguard/wg0.conf
                $script check $rules
                """))
        .isEqualTo(
            """
            The table ip6 own seems to block WireGuard's port 51820.\tudp dport 51820 accept
            ==
            """);
  }

  @Test
  void aTableOfNftablesThatIsOnlyNamedLikeThatOfIptablesGetsItsOwnSyntax() {
    assertThat(
            run(
                """
                nft 'table ip filter { chain input { type filter hook input priority 0; policy drop; iifname wg0 accept; }; }'
                $script check $rules | cut -f2
                """))
        .isEqualTo("udp dport 51820 accept\n");
  }
}
