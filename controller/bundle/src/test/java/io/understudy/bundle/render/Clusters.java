package io.understudy.bundle.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.Alerts;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Drills;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Gateways;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.cluster.Log;
import io.understudy.bundle.cluster.Operator;
import io.understudy.bundle.cluster.Ports;
import io.understudy.bundle.cluster.Subnet;
import io.understudy.bundle.cluster.Timings;
import io.understudy.bundle.cluster.Tunnel;
import java.net.URI;
import java.util.Optional;

/** A cluster with a host of each role, one gateway of each kind. */
final class Clusters {
  static final String IB_GATEWAY = "driver: ib-gateway, second-factor: totp";
  static final String WEB_API = "driver: web-api, web-api: {client-token: true}";

  static final Host ALPHA = host("alpha", HostRole.PRIMARY, "198.51.100.1:51820", "10.77.0.1");
  static final Host BETA = host("beta", HostRole.STANDBY, "[2001:db8::2]:51820", "10.77.0.2");
  static final Host GAMMA = host("gamma", HostRole.WITNESS, "198.51.100.3:51820", "10.77.0.3");
  static final Host DESK = host("desk", HostRole.OPERATOR, "", "10.77.0.10");
  static final Host ENGINE = host("engine", HostRole.TRADING, "", "10.77.0.20");

  /** The witness stands first, and still has the highest server id. */
  static final ClusterFile MAIN =
      new ClusterFile(
          "main",
          new Tunnel(Subnet.parse("10.77.0.0/24"), Tunnel.KEEPALIVE_DEFAULT, Tunnel.MTU_DEFAULT),
          hosts(GAMMA, ALPHA, BETA, DESK, ENGINE),
          Ports.DEFAULT,
          Timings.DEFAULT,
          ImmutableMap.of("live", live(), "paper", paper()),
          ImmutableMap.of(
              "anna", new Operator("anna", Operator.Role.OPERATOR, "desk"),
              "watch", new Operator("watch", Operator.Role.VIEWER, "desk")),
          Alerts.NONE,
          Log.DEFAULT,
          Drills.DEFAULT);

  /** Those that the cluster file describes; {@link ChannelsTest} has the receiver. */
  static final Alerts EVERY_CHANNEL =
      new Alerts(
          Optional.of(new Alerts.Telegram(-1001)),
          Optional.of(
              new Alerts.Email(
                  "anna@example.org",
                  "cluster@example.org",
                  "mail.example.org:587",
                  Optional.of("clus\\ter\"s"))),
          Optional.of(URI.create("https://alerts.example.org/understudy")),
          false,
          Optional.of(URI.create("https://hc.example.org/understudy")),
          Alerts.MonitoringPorts.DEFAULT,
          Alerts.Limits.DEFAULT);

  /** The same, which tells people by every channel. */
  static final ClusterFile ALERTING = with(EVERY_CHANNEL);

  /** Without mail, which would not pass the proxy of {@link ChannelsTest}. */
  static final ClusterFile WITH_RECEIVER =
      with(
          new Alerts(
              EVERY_CHANNEL.telegram(),
              Optional.empty(),
              EVERY_CHANNEL.webhook(),
              true,
              EVERY_CHANNEL.heartbeat(),
              Alerts.MonitoringPorts.DEFAULT,
              Alerts.Limits.DEFAULT));

  static final ClusterFile ONE_GATEWAY_WITH_ALERTS =
      new ClusterFile(
          MAIN.name(),
          MAIN.tunnel(),
          MAIN.hosts(),
          MAIN.ports(),
          MAIN.timings(),
          ImmutableMap.of("live", requireNonNull(MAIN.gateways().get("live"))),
          MAIN.operators(),
          EVERY_CHANNEL,
          MAIN.log(),
          MAIN.drills());

  private Clusters() {}

  static ClusterFile with(Alerts alerts) {
    return new ClusterFile(
        MAIN.name(),
        MAIN.tunnel(),
        MAIN.hosts(),
        MAIN.ports(),
        MAIN.timings(),
        MAIN.gateways(),
        MAIN.operators(),
        alerts,
        MAIN.log(),
        MAIN.drills());
  }

  static ClusterFile with(Log log) {
    return new ClusterFile(
        MAIN.name(),
        MAIN.tunnel(),
        MAIN.hosts(),
        MAIN.ports(),
        MAIN.timings(),
        MAIN.gateways(),
        MAIN.operators(),
        MAIN.alerts(),
        log,
        MAIN.drills());
  }

  static ClusterFile with(Drills drills) {
    return new ClusterFile(
        MAIN.name(),
        MAIN.tunnel(),
        MAIN.hosts(),
        MAIN.ports(),
        MAIN.timings(),
        MAIN.gateways(),
        MAIN.operators(),
        MAIN.alerts(),
        MAIN.log(),
        drills);
  }

  static ClusterFile with(Timings timings) {
    return new ClusterFile(
        MAIN.name(),
        MAIN.tunnel(),
        MAIN.hosts(),
        MAIN.ports(),
        timings,
        MAIN.gateways(),
        MAIN.operators(),
        MAIN.alerts(),
        MAIN.log(),
        MAIN.drills());
  }

  /** With only one gateway, which has these keys besides its mode and its port. */
  static ClusterFile withGateway(String keys) {
    Gateway gateway = Gateways.of("live", "mode: live, relay-port: 4001, " + keys);
    return new ClusterFile(
        MAIN.name(),
        MAIN.tunnel(),
        MAIN.hosts(),
        MAIN.ports(),
        MAIN.timings(),
        ImmutableMap.of("live", gateway),
        MAIN.operators(),
        MAIN.alerts(),
        MAIN.log(),
        MAIN.drills());
  }

  private static ImmutableMap<String, Host> hosts(Host... hosts) {
    ImmutableMap.Builder<String, Host> byId = ImmutableMap.builder();
    for (Host host : hosts) {
      byId.put(host.id(), host);
    }
    return byId.buildOrThrow();
  }

  private static Host host(String id, HostRole role, String endpoint, String address) {
    return new Host(
        id,
        role,
        endpoint.isEmpty() ? Optional.empty() : Optional.of(HostAndPort.fromString(endpoint)),
        address);
  }

  private static Gateway live() {
    return Gateways.of(
        "live",
        """
        mode: live, relay-port: 4001, second-factor: totp, maintenance-region: north-america,
        maintenance: [{days: [Sat, Sun], from: "02:00", to: "02:30", zone: Europe/Zurich}],
        drill: {rto: 90s, timeout: 20m,
          market-hours: [{days: [Mon, Fri], from: "09:30", to: "16:00", zone: America/New_York}]},
        positions: {source: json-file, path: /var/lib/understudy/positions/live.json},
        client-portal: {browser: htmlunit}
        """);
  }

  private static Gateway paper() {
    return Gateways.of(
        "paper",
        """
        mode: paper, relay-port: 4002, program-port: 5001, second-factor: none,
        competing-session: yield,
        positions: {source: postgresql, url: "jdbc:postgresql://10.77.0.20:5432/trading",
          query: 'select account, "instrument" from positions',
          columns: {account: 'the "account"'}, tolerance: {default: 0, CASH: 0.01}},
        client-portal: {upstream: "https://localhost:9443", browser: htmlunit, pre-submit-delay: 1s}
        """);
  }
}
