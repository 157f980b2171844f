package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.authority.TunnelKeys;
import io.understudy.bundle.cluster.Host;

/**
 * {@code /etc/wireguard/wgN.conf}, for {@code wg-quick}: one for each set of keys, with the peers
 * that this host needs and no others.
 *
 * <p>{@code Table = off}, and a route for each peer with a metric: during a key rotation two
 * interfaces have the same addresses, the metric decides which one the host sends over, and both
 * receive. {@code wg-quick}'s own routes have no metric and would collide. Routes disappear with
 * their interface.
 *
 * <p>Answers may then arrive on the interface that this host does not send over, which a strict
 * reverse path filter (ufw sets one) would drop: the interface's own filter is set to loose. The
 * firewall refuses tunnel addresses on all other interfaces.
 *
 * <p>An endpoint that is a name stands in a comment, because {@code wg-quick} gives up the whole
 * interface when one name does not resolve. {@link TunnelNames} sets it.
 */
final class WireGuardConf {
  private static final int PREFERRED_METRIC = 100;
  private static final int OTHER_METRIC = 200;

  private WireGuardConf() {}

  static ImmutableList<RenderedFile> of(Place place) {
    return place.tunnels().stream()
        .map(keys ->
            RenderedFile.secret(
                "/etc/wireguard/" + keys.interfaceName() + ".conf", text(place, keys), "root"))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * For the WireGuard app of an operator's device: it sets routes by itself and knows no commands.
   * A device can have only one tunnel to the same addresses, the one that nodes send over.
   */
  static String ofDevice(Place place) {
    TunnelKeys keys =
        place.tunnels().stream().filter(TunnelKeys::preferred).findFirst().orElseThrow();
    StringBuilder text = new StringBuilder(place.header());
    text.append("[Interface]\n");
    text.append("PrivateKey = %s\n".formatted(key(keys, place.host()).privateKey()));
    text.append("Address = %s/32\n".formatted(place.host().address()));
    text.append("MTU = %d\n".formatted(place.cluster().tunnel().mtu()));
    for (Host peer : place.cluster().peersOf(place.host())) {
      text.append(peer(place, keys, peer));
    }
    return text.toString();
  }

  private static String text(Place place, TunnelKeys keys) {
    StringBuilder text = new StringBuilder(place.header());
    text.append(ownEnd(place, keys));
    for (Host peer : place.cluster().peersOf(place.host())) {
      text.append(peer(place, keys, peer));
    }
    return text.toString();
  }

  private static String ownEnd(Place place, TunnelKeys keys) {
    Host host = place.host();
    StringBuilder text = new StringBuilder();
    text.append("[Interface]\n");
    text.append("PrivateKey = %s\n".formatted(key(keys, host).privateKey()));
    text.append("Address = %s/32\n".formatted(host.address()));
    host.endpoint()
        .ifPresent(endpoint ->
            text.append("ListenPort = %d\n".formatted(endpoint.getPort() + keys.portOffset())));
    text.append("MTU = %d\n".formatted(place.cluster().tunnel().mtu()));
    text.append("Table = off\n");
    text.append("SaveConfig = false\n");
    text.append("PostUp = echo 2 >/proc/sys/net/ipv4/conf/%i/rp_filter || true\n");
    for (Host peer : place.cluster().peersOf(host)) {
      text.append(
          "PostUp = ip route replace %s/32 dev %%i metric %d src %s\n"
              .formatted(
                  peer.address(),
                  keys.preferred() ? PREFERRED_METRIC : OTHER_METRIC,
                  host.address()));
    }
    return text.toString();
  }

  private static String peer(Place place, TunnelKeys keys, Host peer) {
    StringBuilder text = new StringBuilder();
    text.append("\n# %s\n[Peer]\n".formatted(peer.id()));
    text.append("PublicKey = %s\n".formatted(key(keys, peer).publicKey()));
    text.append("PresharedKey = %s\n".formatted(keys.preSharedKey(place.host().id(), peer.id())));
    text.append("AllowedIPs = %s/32\n".formatted(peer.address()));
    String line =
        TunnelNames.follows(place.host(), peer)
            ? "# Endpoint = %s is set by " + TunnelNames.SCRIPT + "\n"
            : "Endpoint = %s\n";
    peer.endpoint()
        .map(at -> HostAndPort.fromParts(at.getHost(), at.getPort() + keys.portOffset()))
        .ifPresent(endpoint -> text.append(line.formatted(endpoint)));
    // A device connects when it is used. Keepalives would only wake it up.
    if (!peer.device() && !place.host().device()) {
      text.append(
          "PersistentKeepalive = %d\n".formatted(place.cluster().tunnel().keepalive().toSeconds()));
    }
    return text.toString();
  }

  private static TunnelKeys.HostKey key(TunnelKeys keys, Host host) {
    TunnelKeys.HostKey key = keys.hosts().get(host.id());
    if (key == null) {
      throw new IllegalArgumentException(
          "the authority has no key of " + keys.interfaceName() + " for " + host.id());
    }
    return key;
  }
}
