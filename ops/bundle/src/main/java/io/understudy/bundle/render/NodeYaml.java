package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.understudy.bundle.authority.Identity;
import io.understudy.bundle.cluster.DriverNeeds;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.GatewayCredential;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Log;
import io.understudy.bundle.cluster.Ports;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The daemon's configuration, and the files that it names. It contains only what differs from the
 * daemon's defaults.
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
    Ports ports = place.cluster().ports();
    String own = place.host().address();
    String head =
        """
        cluster: %s
        node: %s
        state-directory: %s
        tunnel-socket: %s

        coordination:
          connect: %s
          session-timeout: %s
          tls:
            certificate: %8$scoordination.crt
            key: %8$scoordination.key
            authority: %8$scoordination-authority.crt

        api:
          listen: %7$s
          certificate: %8$snode.crt
          key: %8$snode.key
          authority: %8$sauthority.crt
          revoked: %8$srevoked

        """
            .formatted(
                YamlText.quoted(place.cluster().name()),
                YamlText.quoted(place.host().id()),
                STATE,
                TunnelUnits.SOCKET_PATH,
                YamlText.quoted(connect(place)),
                Place.printed(place.cluster().sessionTimeout()),
                YamlText.quoted(own + ":" + ports.api()),
                TLS);
    String http =
        """
        http:
          listen: [%s]

        page:
          listen: %s
          viewer-token-file: %s

        gateways:
        """
            .formatted(
                YamlText.quoted(own + ":" + ports.http()),
                YamlText.quoted(own + ":" + ports.page()),
                VIEWER_TOKEN);
    return place.header()
        + head
        + log(place.cluster().log())
        + http
        + place.cluster().gateways().values().stream()
            .map(gateway -> gateway(place, gateway).indent(2))
            .collect(Collectors.joining("\n"));
  }

  private static String log(Log log) {
    return log.equals(Log.DEFAULT)
        ? ""
        : "log: {format: %s, level: %s}\n\n"
            .formatted(constant(log.format()), constant(log.level()));
  }

  /** The server on this host comes first: the daemon prefers it. */
  private static String connect(Place place) {
    return place.cluster().voters().stream()
        .map(Host::address)
        .sorted(Comparator.comparing(address -> !address.equals(place.host().address())))
        .map(address -> address + ":" + place.cluster().ports().coordination())
        .collect(Collectors.joining(","));
  }

  private static String gateway(Place place, Gateway gateway) {
    return """
    %s:
      driver: %s
      mode: %s
      username-file: %s
    %s  competing-session: %s
      relay:
        listen: %s
      maintenance-region: %s
    """
            .formatted(
                YamlText.quoted(gateway.name()),
                constant(gateway.driver()),
                constant(gateway.mode()),
                GatewayCredential.USERNAME.readAt(gateway),
                password(gateway),
                constant(gateway.competingSession()),
                YamlText.quoted(place.host().address() + ":" + gateway.relayPort()),
                gateway.maintenanceRegion())
        + windows("maintenance", gateway.maintenance()).indent(2)
        + drill(gateway.drill()).indent(2)
        + program(place, gateway).indent(2)
        + positions(gateway).indent(2);
  }

  private static String password(Gateway gateway) {
    return GatewayCredential.of(gateway).contains(GatewayCredential.PASSWORD)
        ? "  password-file: %s\n  second-factor: %s\n"
            .formatted(GatewayCredential.PASSWORD.readAt(gateway), secondFactor(gateway))
        : "";
  }

  private static String secondFactor(Gateway gateway) {
    return switch (gateway.secondFactor()) {
      case TOTP ->
          "{kind: totp, secret-file: %s}".formatted(GatewayCredential.TOTP.readAt(gateway));
      case PUSH, OPERATOR, NONE -> "{kind: %s}".formatted(constant(gateway.secondFactor()));
    };
  }

  private static String drill(Gateway.Drill drill) {
    if (drill.equals(Gateway.Drill.DEFAULT)) {
      return "";
    }
    return "drill:\n  rto: %s\n  timeout: %s\n"
            .formatted(Place.printed(drill.rto()), Place.printed(drill.timeout()))
        + windows("market-hours", drill.marketHours()).indent(2);
  }

  private static String windows(String key, ImmutableList<Gateway.Window> windows) {
    if (windows.isEmpty()) {
      return "";
    }
    StringBuilder text = new StringBuilder(key + ":\n");
    for (Gateway.Window window : windows) {
      text.append(
          "  - {days: [%s], from: %s, to: %s, zone: %s}\n"
              .formatted(
                  String.join(", ", window.days()),
                  YamlText.quoted(window.from()),
                  YamlText.quoted(window.to()),
                  YamlText.quoted(window.zone())));
    }
    return text.toString();
  }

  private static String program(Place place, Gateway gateway) {
    return switch (gateway.program()) {
      case Gateway.ClientPortal portal ->
          clientPortal(portal, gateway.programPort()) + certificate(place);
      case Gateway.IbGateway ibGateway ->
          ibGateway(ibGateway, gateway.programPort()) + nodeAddresses(place);
      case Gateway.WebApi webApi ->
          webApi(webApi, gateway) + publicAddress(place) + certificate(place);
    };
  }

  private static String webApi(Gateway.WebApi webApi, Gateway gateway) {
    StringBuilder text = new StringBuilder("web-api:\n");
    text.append("  keys: %s\n".formatted(GatewayCredential.KEYS.readAt(gateway)));
    text.append("  listen-port: %d\n".formatted(gateway.programPort()));
    webApi
        .upstream()
        .ifPresent(uri -> text.append("  upstream: %s\n".formatted(YamlText.quoted(uri))));
    if (!webApi.signQuery()) {
      text.append("  sign-query: false\n");
    }
    if (!webApi.countOrders()) {
      text.append("  count-orders: false\n");
    }
    if (webApi.clientToken()) {
      text.append(
          "  client-token-file: %s\n".formatted(GatewayCredential.CLIENT_TOKEN.readAt(gateway)));
    }
    return text.toString();
  }

  private static String ibGateway(Gateway.IbGateway ibGateway, int port) {
    StringBuilder text = new StringBuilder("ib-gateway:\n");
    text.append("  program: %s\n".formatted(YamlText.quoted(ibGateway.program())));
    text.append("  display: %s\n".formatted(DriverNeeds.DISPLAY.path()));
    text.append("  listen-port: %d\n".formatted(port));
    ibGateway
        .java()
        .ifPresent(java -> text.append("  java: %s\n".formatted(YamlText.quoted(java))));
    ibGateway
        .device()
        .ifPresent(device -> text.append("  device: %s\n".formatted(YamlText.quoted(device))));
    if (ibGateway.readOnly()) {
      text.append("  read-only: true\n");
    }
    ibGateway
        .restartTime()
        .ifPresent(time -> text.append("  restart-time: \"%s\"\n".formatted(time)));
    ibGateway
        .clock()
        .ifPresent(clock -> text.append("  clock: %s\n".formatted(YamlText.quoted(clock))));
    return text.toString();
  }

  /** IBKR names another session by its public address. */
  private static String nodeAddresses(Place place) {
    return mapping(
        "node-addresses",
        place.cluster().nodes().stream()
            .filter(host -> host.endpoint().isPresent())
            .collect(
                ImmutableMap.toImmutableMap(
                    Host::id, host -> YamlText.quoted(host.endpoint().orElseThrow().getHost()))));
  }

  /** IBKR ties some sessions to the address that it sees, which it wants to be told before. */
  private static String publicAddress(Place place) {
    return place
        .host()
        .endpoint()
        .map(HostAndPort::getHost)
        .filter(InetAddresses::isInetAddress)
        .map(address -> "  public-address: %s\n".formatted(YamlText.quoted(address)))
        .orElse("");
  }

  private static String clientPortal(Gateway.ClientPortal portal, int port) {
    StringBuilder text = new StringBuilder("client-portal:\n");
    text.append("  program: %s\n".formatted(YamlText.quoted(portal.program())));
    text.append("  listen-port: %d\n".formatted(port));
    portal
        .upstream()
        .ifPresent(uri -> text.append("  upstream: %s\n".formatted(YamlText.quoted(uri))));
    text.append("  browser: {engine: %s}\n".formatted(portal.browser()));
    portal.preSubmitDelay().ifPresent(delay -> text.append("  pre-submit-delay: " + delay + "\n"));
    return text.toString();
  }

  /** What the program shows to trading programs. */
  private static String certificate(Place place) {
    return place.material().relays().containsKey(place.host().id())
        ? "  certificate: %1$srelay.crt\n  key: %1$srelay.key\n".formatted(TLS)
        : "";
  }

  private static String positions(Gateway gateway) {
    StringBuilder text = new StringBuilder("positions:\n");
    text.append("  source: %s\n".formatted(gateway.positions().source()));
    gateway
        .positions()
        .settings()
        .forEach((key, value) -> text.append("  %s: %s\n".formatted(key, YamlText.quoted(value))));
    if (GatewayCredential.of(gateway).contains(GatewayCredential.POSITIONS_PASSWORD)) {
      text.append(
          "  user-file: %s\n  password-file: %s\n"
              .formatted(
                  GatewayCredential.POSITIONS_USER.readAt(gateway),
                  GatewayCredential.POSITIONS_PASSWORD.readAt(gateway)));
    }
    text.append(
        mapping("columns", Maps.transformValues(gateway.positions().columns(), YamlText::quoted)));
    text.append(
        mapping(
            "tolerance",
            Maps.transformValues(gateway.positions().tolerance(), BigDecimal::toPlainString)));
    return text.toString();
  }

  /** Empty without entries, so that the daemon's defaults apply. */
  private static String mapping(String key, Map<String, String> entries) {
    return entries.isEmpty()
        ? ""
        : entries.entrySet().stream()
            .map(entry -> YamlText.quoted(entry.getKey()) + ": " + entry.getValue())
            .collect(Collectors.joining(", ", "  " + key + ": {", "}\n"));
  }

  private static String constant(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
