package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.understudy.bundle.authority.Identity;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.GatewayCredential;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Log;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The daemon's configuration, and the files that it names. It contains what render derives and what
 * the operator has set; the daemon's defaults apply to the rest.
 */
final class NodeYaml {
  static final String USER = "understudy";
  static final String CONFIG = "/etc/understudy/understudyd.yaml";
  static final String STATE = "/var/lib/understudy";
  private static final String TLS = "/etc/understudy/tls/";
  static final String AUTHORITY = TLS + "authority.crt";

  /**
   * Not part of a bundle: an operator may create it on the node, and the daemon uses it at once.
   */
  private static final String VIEWER_TOKEN = "/etc/understudy/viewer-token";

  private NodeYaml() {}

  static ImmutableList<RenderedFile> of(Place place) {
    Identity node = place.identity(place.material().nodes());
    Identity client = place.identity(place.material().coordinationClients());
    Identity page = place.identity(place.material().pages());
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    if (place.material().relays().containsKey(place.host().id())) {
      Identity relay = place.identity(place.material().relays());
      files.add(
          RenderedFile.open(TLS + "relay.crt", relay.certificate()),
          RenderedFile.secret(TLS + "relay.key", relay.key(), USER));
    }
    return files
        .add(
            RenderedFile.open(CONFIG, config(place)),
            RenderedFile.open(TLS + "node.crt", node.certificate()),
            RenderedFile.secret(TLS + "node.key", node.key(), USER),
            RenderedFile.open(TLS + "page.crt", page.certificate()),
            RenderedFile.secret(TLS + "page.key", page.key(), USER),
            RenderedFile.secret(
                TLS + "fingerprint.key", place.material().fingerprintKey() + "\n", USER),
            RenderedFile.open(AUTHORITY, place.material().apiTrust()),
            RenderedFile.open(TLS + "revoked", revoked(place)),
            RenderedFile.open(TLS + "coordination.crt", client.certificate()),
            RenderedFile.secret(TLS + "coordination.key", client.key(), USER),
            RenderedFile.open(
                TLS + "coordination-authority.crt", place.material().coordinationTrust()))
        .build();
  }

  private static String revoked(Place place) {
    StringBuilder text = new StringBuilder(place.header());
    text.append("# Serial numbers of revoked certificates, in hexadecimal.\n");
    place.material().revoked().forEach(serial -> text.append(serial).append('\n'));
    return text.toString();
  }

  private static String config(Place place) {
    ClusterFile cluster = place.cluster();
    String own = place.host().address() + ":";
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("cluster", cluster.name());
    tree.put("node", place.host().id());
    // A single node is never a standby, and need not restart when it gets an endpoint.
    if (cluster.nodes().size() > 1) {
      place.host().endpoint().ifPresent(at -> tree.put("public-address", at.getHost()));
    }
    tree.put("state-directory", STATE);
    tree.put("tunnel-socket", TunnelUnits.SOCKET_PATH);
    tree.put("coordination", coordination(place));
    tree.put(
        "api",
        ImmutableMap.of(
            "listen", own + cluster.ports().api(),
            "certificate", TLS + "node.crt",
            "key", TLS + "node.key",
            "authority", AUTHORITY,
            "revoked", TLS + "revoked"));
    Log log = cluster.log();
    if (!log.equals(Log.DEFAULT)) {
      tree.put(
          "log",
          ImmutableMap.of(
              "format", Format.printConstant(log.format()),
              "level", Format.printConstant(log.level())));
    }
    tree.put("http", ImmutableMap.of("listen", ImmutableList.of(own + cluster.ports().http())));
    tree.put(
        "page",
        ImmutableMap.of("listen", own + cluster.ports().page(), "viewer-token-file", VIEWER_TOKEN));
    tree.put("gateways", Maps.transformValues(cluster.gateways(), each -> gateway(place, each)));
    return place.header() + YamlText.of(tree);
  }

  private static Map<String, Object> coordination(Place place) {
    ClusterFile cluster = place.cluster();
    Map<String, Object> section = new LinkedHashMap<>();
    section.put("connect", connect(place));
    section.put("session-timeout", Place.printed(cluster.sessionTimeout()));
    if (cluster.nodes().size() == 1 && cluster.voters().size() == 1) {
      section.put("alone", true);
    } else {
      section.put(
          "hosts",
          cluster.voters().stream()
              .sorted(Comparator.comparing(Host::id))
              .collect(ImmutableMap.toImmutableMap(Host::id, Host::address)));
    }
    section.put(
        "tls",
        ImmutableMap.of(
            "certificate", TLS + "coordination.crt",
            "key", TLS + "coordination.key",
            "authority", TLS + "coordination-authority.crt"));
    return section;
  }

  /** The server on this host comes first: the daemon prefers it. */
  private static String connect(Place place) {
    return place.cluster().voters().stream()
        .map(Host::address)
        .sorted(Comparator.comparing(address -> !address.equals(place.host().address())))
        .map(address -> address + ":" + place.cluster().ports().coordination())
        .collect(Collectors.joining(","));
  }

  /** What render derives, with the operator's own values laid over it. */
  private static Map<String, Object> gateway(Place place, Gateway gateway) {
    Map<Key<?>, Object> values = derived(place, gateway);
    values.putAll(gateway.values().forDaemon(place.host().id()));
    return GatewayKeys.tree(values);
  }

  private static Map<Key<?>, Object> derived(Place place, Gateway gateway) {
    Map<Key<?>, Object> values = new HashMap<>();
    GatewayCredential.of(gateway)
        .forEach(each -> values.put(each.keyFor(gateway), each.readAt(gateway)));
    values.put(GatewayKeys.RELAY_LISTEN, place.host().address() + ":" + gateway.relayPort());
    values.put(GatewayKeys.RELAY_LOOPBACK, true);
    values.put(GatewayKeys.RELAY_PEERS, otherRelays(place, gateway));
    values.put(GatewayKeys.listenPort(gateway.driver()), gateway.programPort());
    values.putAll(
        switch (gateway.driver()) {
          case CLIENT_PORTAL ->
              certificate(place, GatewayKeys.PORTAL_CERTIFICATE, GatewayKeys.PORTAL_KEY);
          case IB_GATEWAY -> Map.of(GatewayKeys.IB_NODE_ADDRESSES, nodeAddresses(place));
          case WEB_API -> certificate(place, GatewayKeys.WEB_CERTIFICATE, GatewayKeys.WEB_KEY);
          case EXTERNAL -> agentOf(place, gateway.own().orElseThrow());
        });
    gateway
        .engine()
        .ifPresent(engine -> {
          values.put(GatewayKeys.ENGINE_SOCKET, EngineUnits.socket(engine.gateway()));
          if (!engine.state().isEmpty()) {
            values.put(GatewayKeys.ENGINE_STATE_SOCKET, engine.stateSocket());
          }
        });
    if (gateway.driver() == Driver.WEB_API) {
      publicAddress(place).ifPresent(own -> values.put(GatewayKeys.WEB_PUBLIC_ADDRESS, own));
    }
    return values;
  }

  private static Map<Key<?>, Object> agentOf(Place place, OwnGateway own) {
    return Map.of(
        GatewayKeys.EXTERNAL_ADDRESS, own.address(place.host()),
        GatewayKeys.EXTERNAL_SOCKET, EngineUnits.socket(own.agent()),
        GatewayKeys.EXTERNAL_MARKER, EngineUnits.run(own.agent()) + "/started.conf");
  }

  private static ImmutableMap<String, String> otherRelays(Place place, Gateway gateway) {
    return place.otherNodes().stream()
        .collect(
            ImmutableMap.toImmutableMap(
                Host::id, host -> host.address() + ":" + gateway.relayPort()));
  }

  /** IBKR names another session by its public address. */
  private static ImmutableMap<String, String> nodeAddresses(Place place) {
    return place.cluster().nodes().stream()
        .filter(host -> host.endpoint().isPresent())
        .collect(
            ImmutableMap.toImmutableMap(Host::id, host -> host.endpoint().orElseThrow().getHost()));
  }

  /** IBKR ties some sessions to the address that it sees, which it wants to be told before. */
  private static Optional<String> publicAddress(Place place) {
    return place.host().endpoint().map(HostAndPort::getHost).filter(InetAddresses::isInetAddress);
  }

  /** What the program shows to trading programs. */
  private static Map<Key<?>, Object> certificate(
      Place place, Key<String> certificate, Key<String> key) {
    return place.material().relays().containsKey(place.host().id())
        ? Map.of(certificate, TLS + "relay.crt", key, TLS + "relay.key")
        : Map.of();
  }
}
