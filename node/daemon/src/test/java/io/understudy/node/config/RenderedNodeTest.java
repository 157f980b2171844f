package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.Material;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.GatewayCredential;
import io.understudy.bundle.render.Bundle;
import io.understudy.bundle.render.RenderedFile;
import io.understudy.bundle.render.Renderer;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.clientportal.ClientPortalSettings;
import io.understudy.node.program.PrivateFiles;
import io.understudy.oauth.KeyFile;
import io.understudy.oauth.PackedKeys;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import io.understudy.settings.gateway.PageElement;
import io.understudy.simulator.InstallWebApiKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daemon's own reader takes the settings that bundles bring. */
class RenderedNodeTest {
  /** Every key of a gateway is set in one of them. ROOT is the test's folder. */
  private static final String CLUSTER =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      hosts:
        alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
        beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
        gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
      timings: {session-timeout: 9s}
      log: {format: json, level: warn}
      alerts: {webhook: "https://alerts.example.org/hook"}
      operators: {anna: {role: operator, host: alpha}}
      gateways:
        live:
          mode: paper
          relay-port: 4000
          second-factor: totp
          competing-session: yield
          takeover: manual
          on-halt: refuse-orders
          on-stop: stay-stopped
          warm-standby: false
          engine: {units: [engine.service], state: [/opt/engine/state], start-after-crash: always,
            copy-timeout: 1m, local: [/opt/engine/dumps], code: [/opt/engine/app],
            restart-after-reset: true, stop-timeout: 20s, health: "http://127.0.0.1:8080/health"}
          relay: {connections-max: 200, requests-per-second: 100}
          timings: {start-timeout: 40s, login-timeout: 3m, verify-timeout: 70s, logout-timeout: 12s,
            fence-timeout: 2150ms, kill-grace: 1s, probe-interval: 2s}
          login-budget: {failures-max: 2, backoff: 1m, clock-skew-max: 5s}
          hold-down: {cedes-max-per-hour: 0}
          maintenance-region: europe
          maintenance: [{days: [Sat, Sun], from: "23:30", to: "00:30", zone: Europe/Zurich}]
          drill:
            rto: 90s
            timeout: 20m
            market-hours: [{days: [Mon, Fri], from: "09:30", to: "16:00", zone: America/New_York}]
          positions: {source: json-file, path: ROOT/live.json, timeout: 30s}
          client-portal:
            program: ROOT/gateway
            java: /bin/true
            java-options: [-Xmx256m, "-Dtitle=a: b # c", "null", "010", "~"]
            upstream: https://127.0.0.1:8443
            browser: {engine: chromium, binary: /bin/true, driver: /bin/false, keep-ready: never}
            auth-delay: 4s
            pre-submit-delay: 6s
            page-timeout: 20s
            call-timeout: 6s
            upstream-timeout: 11s
            orders-pause: 0s
            orders-once: false
            client-token: true
            count-orders: false
            selectors:
              username: ["#user", 'input[name="a: b"]:not(.c), #d\\:é']
              password: []
      OTHER_SELECTORS
        book:
          mode: live
          relay-port: 4001
          program-port: 5001
          second-factor: {kind: operator, code-timeout: 3m}
          client-portal: {program: ROOT/gateway, browser: htmlunit}
          positions:
            source: postgresql
            url: jdbc:postgresql://10.77.0.20:5432/trading
            query: |
              select "account", 'a\\b'
                from positions
            columns: {account: "no", instrument: conid, instrument-class: class, quantity: "1e3", side: way,
              symbol: ticker, currency: ccy, expiry: ends, strike: level, right: kind}
            tolerance: {CASH: 0.01}
            scope: {accounts: [U1234567], classes: [STK], instruments: [AAPL, 265598], except: [BRK B]}
            explained: open
            on-difference: refuse-orders
            interval: 10m
        desktop:
          driver: ib-gateway
          mode: live
          relay-port: 4002
          program-port: 5002
          second-factor: {kind: push, push-timeout: 1m}
          ib-gateway: {program: ROOT/gateway, java: /bin/true, java-options: [-Xmx1024m],
            read-only: true, restart-time: "07:05", time-zone: Asia/Tokyo, account: U1234567, device: IB Key,
            bypass-precautions: [bond, redirect-order], master-client-id: 0, api-log: true,
            queue-orders: true,
            display: /bin/true, clock: "http://127.0.0.1:8080"}
        keys:
          driver: web-api
          mode: live
          relay-port: 4003
          program-port: 5003
          web-api: {upstream: "http://127.0.0.1:8080", sign-query: false, client-token: true,
            public-address: 192.0.2.9, local-address: 192.0.2.2, upstream-timeout: 9s,
            orders-pause: 1s, count-orders: true}
        own:
          driver: external
          mode: live
          relay-port: 4004
          program-port: 5004
          external: {units: [ibc.service], read-only: true, unattended: false, account: U1234567,
            install-timeout: 7m, tool: ibg-controller,
            upstream: "http://127.0.0.1:8080"}
      """;

  @SuppressWarnings("NullAway.Init") // Set before all tests.
  private static Path root;

  @SuppressWarnings("NullAway.Init") // Set before all tests.
  private static ClusterFile cluster;

  @SuppressWarnings("NullAway.Init") // Set before all tests.
  private static NodeConfig config;

  @BeforeAll
  static void renderAndLoad(@TempDir Path folder) throws Exception {
    root = folder;
    String selectors =
        GatewayKeys.SELECTORS.values().stream()
            .map(Key::name)
            .filter(name -> !name.equals("username") && !name.equals("password"))
            .map(name -> "        %1$s: ['#%1$s']".formatted(name))
            .collect(Collectors.joining("\n"));
    cluster =
        ClusterFile.load(
            Files.writeString(
                root.resolve("cluster.yaml"),
                CLUSTER.replace("OTHER_SELECTORS", selectors).replace("ROOT", root.toString())));
    Material material;
    try (Authority authority =
        Authority.create(root.resolve("authority"), "main", InstantSource.system())) {
      material = authority.material(cluster);
    }
    provideWhatIsNotInTheBundle();
    Bundle beta = Renderer.render(cluster, material, "").get(1);
    config = NodeConfig.load(install(beta), _ -> Optional.empty());
  }

  private static GatewayConfig daemon(String gateway) {
    return Objects.requireNonNull(config.gateways().get(new GatewayId(gateway)));
  }

  /** The bundle's files below a folder, with the paths in the settings moved along. */
  private static Path install(Bundle bundle) throws IOException {
    for (RenderedFile file : bundle.files()) {
      Path path = root.resolve(file.target().substring(1));
      Files.createDirectories(path.getParent());
      Files.writeString(
          path,
          file.content()
              .replace("/etc/understudy/", root + "/etc/understudy/")
              .replace("/run/credentials/understudyd.service/", root + "/credentials/")
              .replace("/var/lib/understudy", root + "/state"));
      Files.setPosixFilePermissions(path, file.permissions());
    }
    return root.resolve("etc/understudy/understudyd.yaml");
  }

  private static void provideWhatIsNotInTheBundle() throws IOException {
    Files.createDirectories(root.resolve("gateway"));
    Path credentials = PrivateFiles.directory(root.resolve("credentials"));
    for (Gateway gateway : cluster.gateways().values()) {
      for (GatewayCredential credential : GatewayCredential.of(gateway)) {
        PrivateFiles.write(
            credentials.resolve(credential.nameFor(gateway)),
            credential == GatewayCredential.KEYS ? keys() : credential.nameFor(gateway) + "\n");
      }
    }
  }

  private static String keys() throws IOException {
    Path folder = root.resolve("keys");
    var _ = InstallWebApiKeys.install(folder, "TESTCONS");
    Map<KeyFile, String> texts = new EnumMap<>(KeyFile.class);
    for (KeyFile file : KeyFile.OF_CONSUMER) {
      texts.put(file, Files.readString(folder.resolve(file.fileName())));
    }
    return PackedKeys.of(texts);
  }

  @Test
  void theDaemonFindsTheMonitoringOfBothNodes() throws Exception {
    assertThat(MonitoringFile.read(config.monitoringFile()))
        .map(node -> node.node() + " " + node.prometheus() + " " + node.alertmanager())
        .containsExactly(
            "alpha 10.77.0.1:7490 10.77.0.1:7493", "beta 10.77.0.2:7490 10.77.0.2:7493");
  }

  @Test
  void aChangedSelectorReachesTheDriver() {
    ClientPortalSettings driver = ClientPortalSettings.of(daemon("live"), root);

    assertThat(driver.selectors(PageElement.USERNAME))
        .containsExactly("#user", "input[name=\"a: b\"]:not(.c), #d\\:é");
    assertThat(driver.program().javaOptions())
        .containsExactly("-Xmx256m", "-Dtitle=a: b # c", "null", "010", "~");
    assertThat(ClientPortalSettings.of(daemon("book"), root).selectors(PageElement.USERNAME))
        .isEqualTo(PageElement.USERNAME.selectors());
  }

  @Test
  void everyKeyOfBothFilesReachesTheDaemon() {
    for (Key<?> key : GatewayKeys.all()) {
      if (key.isSection() || !key.acceptedIn(Dialect.CLUSTER) || !key.acceptedIn(Dialect.DAEMON)) {
        continue;
      }
      List<Gateway> setting =
          cluster.gateways().values().stream()
              .filter(gateway -> gateway.values().chosen(key).isPresent())
              .toList();
      assertThat(setting).as("this test's cluster file must set " + key).isNotEmpty();
      for (Gateway gateway : setting) {
        assertThat(daemon(gateway.name()).values().chosen(key))
            .as(gateway.name() + "." + key)
            .isEqualTo(gateway.values().chosen(key));
      }
    }
  }

  @Test
  void theDaemonSpellsKeysAsTheClusterFileDoes() {
    Dialect dialect = daemon("live").dialect();

    assertThat(dialect.name(GatewayKeys.RELAY_LISTEN)).isEqualTo("relay-port");
    assertThat(dialect.name(GatewayKeys.PORTAL_PORT)).isEqualTo("program-port");
  }

  @Test
  void theDaemonTakesTheSettingsOfItsBundle() {
    assertThat(config.cluster()).isEqualTo("main");
    assertThat(config.node().value()).isEqualTo("beta");
    assertThat(config.coordination().connect())
        .as("its own server first")
        .isEqualTo("10.77.0.2:2281,10.77.0.1:2281,10.77.0.3:2281");
    assertThat(config.coordination().sessionTimeout()).isEqualTo(Duration.ofSeconds(9));
    assertThat(config.coordination().tls()).isPresent();
    assertThat(config.log()).isEqualTo(new LogConfig(LogConfig.Format.JSON, LogConfig.Level.WARN));
    assertThat(config.api().listen()).hasToString("10.77.0.2:7443");
    assertThat(config.describe())
        .contains(
            "gateways.live.client-portal.listen-port=5000",
            "gateways.live.relay.listen=10.77.0.2:4000",
            "gateways.live.second-factor.kind=totp",
            "gateways.live.takeover=manual",
            "gateways.desktop.takeover=automatic",
            "gateways.live.drill.rto=90s",
            "gateways.live.drill.timeout=20m",
            "gateways.live.drill.market-hours[0].zone=America/New_York",
            "gateways.desktop.driver=ib-gateway",
            "gateways.desktop.ib-gateway.listen-port=5002",
            "gateways.desktop.ib-gateway.device=IB Key",
            "gateways.desktop.ib-gateway.read-only=true",
            "gateways.desktop.ib-gateway.bypass-precautions=[bond, redirect-order]",
            "gateways.desktop.ib-gateway.master-client-id=0",
            "gateways.desktop.ib-gateway.restart-time=07:05",
            "gateways.desktop.ib-gateway.time-zone=Asia/Tokyo",
            "gateways.desktop.ib-gateway.clock=http://127.0.0.1:8080",
            "gateways.keys.web-api.listen-port=5003",
            "gateways.keys.web-api.sign-query=false",
            "gateways.keys.web-api.count-orders=true",
            "gateways.book.second-factor.kind=operator",
            "gateways.live.maintenance-region=europe",
            "gateways.live.client-portal.pre-submit-delay=6s",
            "gateways.book.positions.columns.account=no",
            "gateways.book.positions.columns.instrument=conid",
            "gateways.book.positions.tolerance.default=0",
            "gateways.book.positions.tolerance.CASH=0.01",
            "gateways.book.positions.scope.instruments=[AAPL, 265598]",
            "gateways.book.positions.explained=open",
            "gateways.book.positions.interval=10m",
            "gateways.book.positions.query=select \"account\", 'a\\b'\n  from positions\n");
  }
}
