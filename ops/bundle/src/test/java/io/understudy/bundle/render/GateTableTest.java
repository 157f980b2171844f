package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways around the gate, with the real nft and ufw in namespaces. */
@SystemTier
class GateTableTest {
  /** A node with a neighbour. Every listener belongs to the daemon's user. */
  private static final String NODE =
      """
      mount -t tmpfs none /run
      mkdir /run/netns /run/changes /run/work
      cp -a "$1"/etc/understudy /run/changes/
      mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/changes,workdir=/run/work /etc
      sed -i '/^understudy:/d; $a understudy:x:10001:10001::/:/bin/false' /etc/passwd
      ip netns add outside
      ip link add public type veth peer name eth0 netns outside
      ip address add 198.51.100.1/24 dev public
      ip -n outside address add 198.51.100.9/24 dev eth0
      ip -n outside link set eth0 up
      ip link set public up
      ip link set lo up
      as() { setpriv --reuid=$1 --regid=$1 --clear-groups "${@:2}"; }
      await() {
        local end=$((SECONDS + 30))
        until "$@" >/dev/null 2>&1; do
          if ((SECONDS > end)); then echo "never: $*"; exit 1; fi
          sleep 0.01
        done
      }
      listens() { [ -n "$(ss -Hltn "src [$1]:$2")" ]; }
      listen() { # ADDRESS PORT
        as 10001 perl -MIO::Socket::IP -e 'my $socket = IO::Socket::IP->new(
          LocalHost => shift, LocalPort => shift, GetAddrInfoFlags => 0, Listen => 99, ReusePort => 1) or die; sleep' $1 $2 &
        await listens $1 $2
      }
      # Prints the users who are answered. One who is not refused gets a second.
      who() { # ADDRESS PORT
        local user
        echo "$1 $2:" $({
          for user in 0 1000 10001 65534; do { as $user nc -znw 1 $1 $2 && echo $user; } & done
          wait
        } | sort -n)
      }
      neighbour() { ! nsenter --net=/run/netns/outside nc -znw 1 198.51.100.1 $1 || echo "the neighbour reaches $1"; }
      """;

  @TempDir private Path root;

  /** All processes end with the script. */
  private String run(ClusterFile cluster, String script) {
    Tool.assumeInstalled("nft", "nftables");
    Tool.assumeInstalled("ip", "iproute2");
    Tool.assumeInstalled("nc", "netcat-openbsd");
    Tool.assumeNamespaces();
    Rendered.install(Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), root);
    Tool.Ended ended =
        Tool.run(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--kill-child",
            "bash",
            "-euc",
            NODE + script,
            "test",
            root.toString());
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  @Test
  void onlyTheDaemonReachesAProgramOrABrowserAndEveryoneTheRelay() {
    assertThat(
            run(
                Clusters.MAIN,
                """
                listen 0.0.0.0 5000
                listen ::1 5001
                listen 127.0.0.1 4001
                listen 127.0.0.1 40000
                who 127.0.0.1 5000
                neighbour 5000
                nft -f /etc/understudy/gate.nft
                nft -f /etc/understudy/gate.nft
                echo with the rules
                neighbour 5000 &
                who 127.0.0.1 5000
                who 127.0.0.2 5000
                who 198.51.100.1 5000
                who ::1 5001
                who 127.0.0.1 4001
                who 127.0.0.1 40000
                echo 2 >/proc/sys/net/ipv4/tcp_syncookies
                who 127.0.0.1 40000
                wait $!
                """))
        .isEqualTo(
            """
            127.0.0.1 5000: 0 1000 10001 65534
            the neighbour reaches 5000
            with the rules
            127.0.0.1 5000: 10001
            127.0.0.2 5000: 10001
            198.51.100.1 5000: 10001
            ::1 5001: 10001
            127.0.0.1 4001: 0 1000 10001 65534
            127.0.0.1 40000: 10001
            127.0.0.1 40000: 10001
            """);
  }

  @Test
  void ibGatewayOnItsDefaultPortIsNotTakenForTheRelay() {
    assertThat(
            run(
                Clusters.withGateway(Clusters.IB_GATEWAY),
                """
                nft -f /etc/understudy/gate.nft
                listen 127.0.0.1 4001
                listen :: 4001
                who 127.0.0.1 4001
                who 198.51.100.1 4001
                who ::1 4001
                """))
        .isEqualTo(
            """
            127.0.0.1 4001: 0 1000 10001 65534
            198.51.100.1 4001:
            ::1 4001:
            """);
  }

  @Test
  void theRulesHoldBesideUfwAndReturnAfterAFlush() {
    Tool.assumeInstalled("ufw", "ufw");
    assertThat(
            run(
                Clusters.withGateway(Clusters.WEB_API),
                """
                listen 0.0.0.0 5000
                nft -f /etc/understudy/gate.nft
                ufw --force enable >/dev/null
                who 127.0.0.1 5000
                mkdir -p /etc/systemd/system/understudy-firewall.service.d
                touch /etc/systemd/system/understudy-firewall.service.d/ufw.conf
                /etc/understudy/own-firewall.sh watch /etc/understudy/firewall.nft &>/dev/null &
                nft flush ruleset
                await nft list table inet understudy_gate
                who 127.0.0.1 5000
                """))
        .isEqualTo("127.0.0.1 5000: 10001\n127.0.0.1 5000: 10001\n");
  }
}
