package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.alerts.ChannelTrial;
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

  /** The real Alertmanager, and no other table, as with {@code firewall: none}. */
  @Test
  void onlyRootTheDaemonAndTheMonitoringOfANodeReachAnAlertmanager() {
    Tool.assumeInstalled("prometheus-alertmanager", "prometheus-alertmanager");
    assertThat(
            run(
                Clusters.ALERTING,
                "units=$1/etc/systemd/system trial=%s\n".formatted(ChannelTrial.ADDRESS)
                    + """
                    # The tunnel leads to node beta and to the witness. A container has a bridge.
                    ip netns add peers
                    ip link add wg0 type veth peer name wg0 netns peers
                    ip address add 10.77.0.1/24 dev wg0
                    ip link set wg0 up
                    printf '%s\\n' 'address add 10.77.0.2/24 dev wg0' 'address add 10.77.0.3/24 dev wg0' 'link set wg0 up' \\
                      'link set lo up' 'route add default via 10.77.0.1' | ip -n peers -batch -
                    ip -n outside route add default via 198.51.100.1
                    echo 1 >/proc/sys/net/ipv4/ip_forward
                    alpha() { "$@"; }
                    peers() { nsenter --net=/run/netns/peers "$@"; }
                    container() { nsenter --net=/run/netns/outside "$@"; }
                    group() { sed -n 's/^Group=//p' $units/understudy-$1.service; }
                    root() { "$@"; }
                    daemon() { as 10001 "$@"; }
                    user() { as 1000 "$@"; }
                    other_service() { as 61500 "$@"; }
                    prometheus() { setpriv --reuid=61501 --regid=$(group prometheus) --clear-groups "$@"; }
                    alertmanager() { setpriv --reuid=61502 --regid=$(group alertmanager) --clear-groups "$@"; }
                    echo '{route: {receiver: none}, receivers: [{name: none}]}' >/run/config.yml
                    start() { # HOST ADDRESS OPTION...
                      install -d -o 61502 /run/$2
                      $1 setpriv --reuid=61502 --regid=$(group alertmanager) --clear-groups prometheus-alertmanager \\
                        --config.file=/run/config.yml --storage.path=/run/$2 --web.listen-address=$2:7493 \\
                        --cluster.listen-address=$2:7494 "${@:3}" &>/dev/null &
                      await $1 nc -z $2 7493
                    }
                    callers() { # COMMAND...
                      local caller
                      echo "${*: -2}:" $(for caller in root daemon prometheus alertmanager user other_service container; do
                        ! $caller "$@" &>/dev/null || echo $caller
                      done)
                    }
                    datagram='IO::Socket::IP->new(PeerHost => shift, PeerPort => shift, Proto => "udp")->send("x") or die'
                    start peers 10.77.0.2
                    callers nc -znw 1 10.77.0.2 7493
                    nft -f /etc/understudy/gate.nft
                    nft -f /etc/understudy/gate.nft
                    echo with the rules
                    start alpha 10.77.0.1 --cluster.peer=10.77.0.2:7494
                    for node in 10.77.0.1 10.77.0.2; do
                      for port in 7493 7494; do callers nc -znw 1 $node $port; done
                    done
                    for source in 10.77.0.2 10.77.0.3; do
                      for port in 7493 7494; do ! peers nc -znw 1 -s $source 10.77.0.1 $port || echo "$source reaches $port"; done
                    done
                    # The kernel tells only a sender on this host of a dropped datagram.
                    container() { false; }
                    callers perl -MIO::Socket::IP -e "$datagram" 10.77.0.2 7494
                    nc -lk $trial 40000 &
                    await listens $trial 40000
                    callers nc -znw 1 $trial 40000
                    daemon amtool --alertmanager.url=http://10.77.0.1:7493 silence add -a olga -c gossip alertname=NodeDown >/dev/null
                    has_silence() { peers amtool --alertmanager.url=http://10.77.0.2:7493 silence query | grep NodeDown; }
                    await has_silence
                    """))
        .isEqualTo(
            """
            10.77.0.2 7493: root daemon prometheus alertmanager user other_service container
            with the rules
            10.77.0.1 7493: root daemon prometheus alertmanager
            10.77.0.1 7494: root daemon prometheus alertmanager
            10.77.0.2 7493: root daemon prometheus alertmanager
            10.77.0.2 7494: root daemon prometheus alertmanager
            10.77.0.2 reaches 7493
            10.77.0.2 reaches 7494
            10.77.0.2 7494: root daemon prometheus alertmanager
            127.0.74.93 40000: root daemon prometheus alertmanager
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
