package io.understudy.settings.gateway;

import static io.understudy.settings.gateway.Type.HTTP_URI;
import static io.understudy.settings.gateway.Type.TEXT;
import static io.understudy.settings.gateway.Type.TRUTH;
import static io.understudy.settings.gateway.Type.duration;
import static io.understudy.settings.gateway.Type.integer;
import static io.understudy.settings.gateway.Type.oneOf;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Every key of a gateway, with its type, range, default and description. Keys are read in this
 * order, so a key follows its section and the keys that its default or its use depends on.
 */
public final class GatewayKeys {
  /** A port for one of our programs, which run without root privileges. */
  public static final Format<Integer> UNPRIVILEGED_PORT =
      Format.integer(1024, 65535)
          .within("a port from 1024 to 65535, which needs no root privileges", _ -> true);

  /** Why {@code cluster.yaml} refuses a secret, or the name of its file. */
  public static final String NO_SECRETS =
      "does not belong in this file, which holds no secrets (remove it; apply asks for it on"
          + " the nodes)";

  /** The name of the tolerance for instrument classes that have none of their own. */
  public static final String OTHER_CLASSES = "default";

  /**
   * What the agent may need after {@code engine.stop-timeout}, to kill an engine and see its end.
   */
  public static final Duration ENGINE_KILL_TIME = ofSeconds(10);

  /** Has a file for each gateway whose containers still run as their owner started them. */
  public static final String UNADOPTED = "/var/lib/understudy-unadopted/";

  private static final List<Key<?>> ALL = new ArrayList<>();
  private static final String OWN_CERTIFICATE =
      "is derived by render (remove it; the cluster's authority issues the relays' certificates)";
  private static final String FROM_PROGRAMS =
      "is derived by render (remove it; it follows from units or compose)";
  private static final String SECRETS = "/etc/understudy/secrets/";
  private static final String BRIDGE = "(?!(lo|wg0|wg1)$)[A-Za-z][A-Za-z0-9_-]{0,14}";
  private static final Driver[] OWN_LOGINS = {
    Driver.CLIENT_PORTAL, Driver.IB_GATEWAY, Driver.WEB_API
  };
  private static final String SERVICE = "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}";
  private static final URI IBKR = URI.create("https://api.ibkr.com");
  private static final Type<Duration> STEP = duration(ofMillis(100), ofMinutes(10));
  private static final Type<Duration> WITHIN_LEAD = duration(ofMillis(50), ofSeconds(30));
  private static final Type<Integer> PORT = integer(1, 65535);
  private static final Type<Integer> CLUSTER_PORT = integer(UNPRIVILEGED_PORT, 1024, 65535);

  public static final Key<Driver> DRIVER =
      key("driver", oneOf(Driver.class), "How the nodes reach IBKR.")
          .mandatory()
          .inClusterByDefault(Driver.CLIENT_PORTAL)
          .shown("client-portal");
  public static final Key<Mode> MODE =
      key("mode", oneOf(Mode.class), "The kind of account.").mandatory().shown("live");
  public static final Key<Integer> RELAY_PORT =
      key(
              "relay-port",
              CLUSTER_PORT,
              "The port for trading programs, on each node's tunnel address and 127.0.0.1.")
          .inClusterOnly()
          .mandatory()
          .shown("4001");
  public static final Key<Integer> PROGRAM_PORT =
      key("program-port", CLUSTER_PORT, "The gateway program's port. Each gateway needs its own.")
          .inClusterOnly()
          .byDefault(5000);
  public static final Key<String> CONTAINER_NETWORK =
      key(
              "container-network",
              Type.matching(
                  Format.text(
                      "the name of a bridge as `ip link` shows it, with up to 15 letters, digits, - or _",
                      BRIDGE),
                  "^" + BRIDGE + "$"),
              "The bridge interface whose containers may reach the relay.")
          .inClusterOnly()
          .shown("br-engine");
  public static final Key<String> USERNAME_FILE =
      secret("username-file", FileKind.USERNAME, "The IBKR user name.", "live-username")
          .with(DRIVER, OWN_LOGINS);
  public static final Key<String> PASSWORD_FILE =
      secret("password-file", FileKind.PASSWORD, "Its password.", "live-password")
          .with(DRIVER, Driver.CLIENT_PORTAL, Driver.IB_GATEWAY);

  static {
    section("second-factor", "kind", "The second factor of a login.")
        .with(DRIVER, Driver.CLIENT_PORTAL, Driver.IB_GATEWAY);
  }

  public static final Key<SecondFactor> SECOND_FACTOR =
      key(
              "second-factor.kind",
              oneOf(SecondFactor.class),
              "A computed code, a tap on the phone, a typed code, none, or a passkey (experimental).")
          .mandatory()
          .shown("totp");
  public static final Key<String> TOTP_SECRET_FILE =
      secret(
              "second-factor.secret-file",
              FileKind.TOTP_SECRET,
              "The shared secret of the codes.",
              "live-totp")
          .with(SECOND_FACTOR, SecondFactor.TOTP);
  public static final Key<Duration> PUSH_TIMEOUT =
      key(
              "second-factor.push-timeout",
              STEP,
              "The wait for a tap or passkey. IBKR itself allows about 3m.")
          .byDefault(ofMinutes(4));
  public static final Key<Duration> CODE_TIMEOUT =
      key("second-factor.code-timeout", STEP, "The wait for a typed code.").byDefault(ofMinutes(2));
  public static final Key<Takeover> TAKEOVER =
      key(
              "takeover",
              oneOf(Takeover.class),
              "Whether a standby replaces a silent leader by itself, or only when you force it.")
          .byDefault(Takeover.AUTOMATIC);
  public static final Key<HaltPolicy> ON_HALT =
      key(
              "on-halt",
              oneOf(HaltPolicy.class),
              "Whether a halt shuts the relay, or lets programs only read.")
          .byDefault(HaltPolicy.SHUT);
  public static final Key<String> ON_STOP =
      key(
              "on-stop",
              Type.matching(
                  Format.text(
                      "stay-stopped, because a node no longer restarts what you stop: a trader could"
                          + " repeat orders during a restore. Remove the key, and deploy with"
                          + " `docker compose up -d` or `systemctl restart`",
                      "stay-stopped"),
                  "^stay-stopped$"),
              "Has no effect: what you stop always stays stopped.")
          .inClusterOnly()
          .shown("stay-stopped");

  public static final Key<SessionPolicy> COMPETING_SESSION =
      key(
              "competing-session",
              oneOf(SessionPolicy.class),
              "Whether to take the session back, once, when somebody else logs in.")
          .byDefault(SessionPolicy.RETAKE)
          .with(DRIVER, OWN_LOGINS);
  public static final Key<Boolean> WARM_STANDBY =
      key("warm-standby", TRUTH, "Whether standbys run the program, logged out.")
          .byDefault(true)
          .with(DRIVER, OWN_LOGINS);

  static {
    section("client-portal", "IBKR's Client Portal Gateway.").with(DRIVER, Driver.CLIENT_PORTAL);
  }

  public static final Key<String> PORTAL_PROGRAM =
      path("client-portal.program", FileKind.DIRECTORY, "Where you unpacked the program.")
          .mandatory()
          .inClusterByDefault("/opt/clientportal.gw")
          .shown("/opt/clientportal.gw");
  public static final Key<String> PORTAL_JAVA =
      path("client-portal.java", FileKind.PROGRAM, "The Java that runs it.")
          .byDefault("the daemon's", _ -> System.getProperty("java.home", "/usr") + "/bin/java")
          .shown("/usr/bin/java");
  public static final Key<ImmutableList<String>> PORTAL_JAVA_OPTIONS =
      javaOptions("client-portal", "-Xmx128m");
  public static final Key<Integer> PORTAL_PORT = port("client-portal").byDefault(5000);
  // The program reads both when it starts, and can do without them.
  public static final Key<String> PORTAL_CERTIFICATE =
      certificate("client-portal", FileKind.FILE).unset("one that nobody else can verify");
  public static final Key<String> PORTAL_KEY = privateKey("client-portal", FileKind.FILE);
  public static final Key<URI> PORTAL_UPSTREAM = upstream("client-portal");
  public static final Key<Boolean> PORTAL_CLIENT_TOKEN = clientToken("client-portal");
  public static final Key<String> PORTAL_CLIENT_TOKEN_FILE = clientTokenFile(PORTAL_CLIENT_TOKEN);
  public static final Key<Boolean> PORTAL_ORDERS_ONCE =
      key(
              "client-portal.orders-once",
              TRUTH,
              "Whether an order with a repeated cOID or Idempotency-Key gets the first result.")
          .byDefault(true);

  static {
    section("client-portal.browser", "engine", "The browser that fills in the login page.");
  }

  public static final Key<String> BROWSER_BINARY =
      path("client-portal.browser.binary", FileKind.FILE, "The Chromium executable.")
          .byDefault("/usr/bin/chromium");
  public static final Key<String> BROWSER_DRIVER =
      path("client-portal.browser.driver", FileKind.FILE, "The ChromeDriver executable.")
          .byDefault("/usr/bin/chromedriver");
  public static final Key<Engine> BROWSER_ENGINE =
      key(
              "client-portal.browser.engine",
              oneOf(Engine.class),
              "HtmlUnit cannot use IBKR's real page.")
          .byDefault(
              "chromium if binary and driver are installed, otherwise htmlunit",
              GatewayKeys::installedEngine)
          .inClusterByDefault(Engine.CHROMIUM)
          .shown("chromium");
  public static final Key<KeepReady> BROWSER_KEEP_READY =
      key(
              "client-portal.browser.keep-ready",
              oneOf(KeepReady.class),
              "Whether an unused Chromium waits on the login page; with auto, if memory allows.")
          .byDefault(KeepReady.AUTO);
  // Without any pause the program never opens the session.
  public static final Key<Duration> PORTAL_AUTH_DELAY =
      key(
              "client-portal.auth-delay",
              duration(ofMillis(100), ofSeconds(30)),
              "The pause between login and brokerage session.")
          .byDefault(ofSeconds(3));
  public static final Key<Duration> PORTAL_PRE_SUBMIT_DELAY =
      key(
              "client-portal.pre-submit-delay",
              duration(Duration.ZERO, ofSeconds(30)),
              "The pause before submitting, because IBKR refuses logins that come too early. Refusals add up to 10s.")
          .byDefault(ofSeconds(5));
  public static final Key<Duration> PORTAL_PAGE_TIMEOUT =
      key("client-portal.page-timeout", STEP, "The wait for the login form.")
          .byDefault(ofSeconds(15));
  public static final Key<Duration> PORTAL_CALL_TIMEOUT =
      key("client-portal.call-timeout", STEP, "The wait for the program's own answers.")
          .byDefault(ofSeconds(5));
  public static final Key<Duration> PORTAL_UPSTREAM_TIMEOUT = upstreamTimeout("client-portal");
  public static final Key<Duration> PORTAL_ORDERS_PAUSE = ordersPause("client-portal");
  public static final Key<CountOrders> PORTAL_COUNT_ORDERS = countOrders("client-portal");

  static {
    section(
        "client-portal.selectors",
        "CSS selectors for the login page, tried in order on visible elements.");
  }

  public static final ImmutableMap<PageElement, Key<ImmutableList<String>>> SELECTORS =
      Maps.toMap(
          Arrays.asList(PageElement.values()),
          element ->
              key(
                      "client-portal.selectors." + Format.printConstant(element),
                      new Type.Texts(),
                      element.description())
                  .byDefault(element.selectors()));

  static {
    section("ib-gateway", "IBKR's desktop program IB Gateway.").with(DRIVER, Driver.IB_GATEWAY);
  }

  public static final Key<String> IB_PROGRAM =
      path(
              "ib-gateway.program",
              FileKind.DIRECTORY,
              "Where you installed it, or the directory above its only version.")
          .mandatory()
          .inClusterByDefault("/opt/ibgateway")
          .shown("/opt/ibgateway");
  public static final Key<String> IB_JAVA =
      path("ib-gateway.java", FileKind.PROGRAM, "The Java that runs it, version 8 to 25.")
          .unset("its own")
          .shown("/usr/lib/jvm/java-17-openjdk-amd64/bin/java");
  public static final Key<ImmutableList<String>> IB_JAVA_OPTIONS =
      javaOptions("ib-gateway", "-Xmx768m");
  public static final Key<Integer> IB_PORT =
      port("ib-gateway")
          .byDefault(
              "4001 with mode live, 4002 with paper", values -> values.get(MODE).ibGatewayPort())
          .shown("4001");
  public static final Key<Boolean> IB_READ_ONLY =
      key("ib-gateway.read-only", TRUTH, "Whether its API refuses orders.").byDefault(false);
  public static final Key<ImmutableList<Precaution>> IB_BYPASS_PRECAUTIONS =
      key(
              "ib-gateway.bypass-precautions",
              new Type.Several<>(oneOf(Precaution.class)),
              "The precautions that API orders skip.")
          .unset("none")
          .shown("[order-precautions, redirect-order]");
  public static final Key<Integer> IB_MASTER_CLIENT_ID =
      key(
              "ib-gateway.master-client-id",
              integer(0, Integer.MAX_VALUE),
              "The client that sees all orders and fills. With your own, the node cannot read fills.")
          .unset("10007, the node's own")
          .shown("0");
  public static final Key<Boolean> IB_API_LOG =
      key("ib-gateway.api-log", TRUTH, "Whether it logs every API message.").byDefault(false);
  public static final Key<Boolean> IB_QUEUE_ORDERS =
      key(
              "ib-gateway.queue-orders",
              TRUTH,
              "Whether it queues orders while IBKR is away. A halt does not stop those.")
          .byDefault(false);
  public static final LocalTime RESTART_TIME_BY_DEFAULT = LocalTime.of(23, 45);
  public static final Key<LocalTime> IB_RESTART_TIME =
      key(
              "ib-gateway.restart-time",
              new Type.Single<>(Format.TIME, Map.of("type", "string")),
              "When it restarts each day, by default at 23:45. Choose a time outside IBKR's maintenance windows.")
          .byDefault(RESTART_TIME_BY_DEFAULT)
          .shown("\"17:05\"");
  public static final Key<ZoneId> IB_TIME_ZONE =
      key(
              "ib-gateway.time-zone",
              new Type.Single<>(
                  // The program was reported to ignore what is not the name of a zone.
                  Format.ZONE.within(
                      Format.ZONE.expected(),
                      zone -> ZoneId.getAvailableZoneIds().contains(zone.getId())),
                  Map.of("type", "string")),
              "The zone of restart-time and of API times.")
          .unset("its own, probably UTC")
          .shown("America/New_York");
  public static final Key<String> IB_ACCOUNT =
      key("ib-gateway.account", TEXT, "An account that must belong to the login.")
          .unset("any")
          .shown("U1234567");
  public static final Key<String> IB_DEVICE =
      key("ib-gateway.device", TEXT, "The second factor to choose among several.")
          .unset("IB Key with push, Passkey with passkey, otherwise Mobile Authenticator")
          .shown("Mobile Authenticator app");
  public static final Key<String> IB_DISPLAY =
      path("ib-gateway.display", FileKind.PROGRAM, "The X server for its windows.")
          .byDefault("/usr/bin/Xvfb");
  public static final Key<ImmutableMap<String, String>> IB_NODE_ADDRESSES =
      key(
              "ib-gateway.node-addresses",
              new Type.Named<>(TEXT, _ -> true, "a node"),
              "Each node's public address or name, to recognise its sessions.")
          .byDefault(ImmutableMap.of())
          .shown("{a: 198.51.100.1, b: 198.51.100.2}")
          .derived("is derived by render (set the endpoint of each node in hosts instead)");
  public static final Key<URI> IB_CLOCK =
      key(
              "ib-gateway.clock",
              HTTP_URI,
              "The server that gives the time for totp, and shows outages.")
          .byDefault(IBKR);

  static {
    section("web-api", "IBKR's Web API, which needs no gateway program.")
        .with(DRIVER, Driver.WEB_API);
  }

  public static final Key<String> WEB_KEYS =
      secret(
          "web-api.keys",
          FileKind.WEB_API_KEYS,
          "The output of understudy webapi keys or pack.",
          "live-keys");
  public static final Key<Integer> WEB_PORT = port("web-api").byDefault(5000);
  public static final Key<URI> WEB_UPSTREAM = upstream("web-api");
  public static final Key<Boolean> WEB_SIGN_QUERY =
      key(
              "web-api.sign-query",
              TRUTH,
              "Whether signatures cover the query (RFC 5849). Try false if calls for positions get 401.")
          .byDefault(true);
  public static final Key<String> WEB_CERTIFICATE =
      certificate("web-api", FileKind.CERTIFICATE).unset("the node's");
  public static final Key<String> WEB_KEY = privateKey("web-api", FileKind.PRIVATE_KEY);
  public static final Key<Boolean> WEB_CLIENT_TOKEN = clientToken("web-api");
  public static final Key<String> WEB_CLIENT_TOKEN_FILE = clientTokenFile(WEB_CLIENT_TOKEN);
  public static final Key<String> WEB_PUBLIC_ADDRESS =
      key("web-api.public-address", TEXT, "The address that IBKR sees, for OAuth 2.0.")
          .unset("in a cluster, the endpoint's IP address")
          .shown("198.51.100.1")
          .forEachNode();
  public static final Key<String> WEB_LOCAL_ADDRESS =
      key("web-api.local-address", TEXT, "The source address of calls to IBKR.")
          .unset("chosen by the system")
          .shown("198.51.100.1")
          .forEachNode();
  public static final Key<Duration> WEB_UPSTREAM_TIMEOUT = upstreamTimeout("web-api");
  public static final Key<Duration> WEB_ORDERS_PAUSE = ordersPause("web-api");
  public static final Key<CountOrders> WEB_COUNT_ORDERS = countOrders("web-api");

  static {
    section("external", "Your own IB Gateway, with a tool that logs it in.")
        .with(DRIVER, Driver.EXTERNAL);
  }

  public static final Key<String> EXTERNAL_COMPOSE =
      key(
              "external.compose",
              EngineFormats.FILE,
              "Its compose file on the nodes. Set this or units.")
          .inClusterOnly()
          .shown("/opt/gateway/compose.yaml");
  public static final Key<String> EXTERNAL_SERVICE =
      key(
              "external.service",
              Type.matching(Format.text("the name of a service", SERVICE), "^" + SERVICE + "$"),
              "Its service in that file.")
          .inClusterOnly()
          .byDefault("ib-gateway");
  public static final Key<Integer> EXTERNAL_API_PORT =
      key("external.api-port", PORT, "The port on which its container offers the API.")
          .inClusterOnly()
          .byDefault(
              "4003 with mode live, 4004 with paper",
              values -> values.get(MODE).ibGatewayPort() + 2)
          .shown("4003");
  public static final Key<ImmutableList<String>> EXTERNAL_COMPOSE_VARIABLES =
      key(
              "external.compose-variables",
              new Type.Items(EngineFormats.COMPOSE_VARIABLE, 0),
              "Variables for Compose that choose the project. The import records them.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[COMPOSE_PROFILES=broker]");
  public static final Key<ImmutableList<String>> EXTERNAL_ENVIRONMENT =
      key(
              "external.environment",
              new Type.Items(EngineFormats.SETTING, 0),
              "Settings that its container gets in place of your own. No secrets.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[TWS_MASTER_CLIENT_ID=10007]");
  public static final Key<ImmutableList<Integer>> EXTERNAL_OTHER_PORTS =
      key(
              "external.other-ports",
              new Type.Several<>(Type.integer(1, 65_535)),
              "Ports of its container that stay published, besides 3389, 5800 and 5900.")
          .inClusterOnly()
          .unset("none")
          .shown("[6080]");
  public static final Key<Duration> EXTERNAL_INSTALL_TIMEOUT =
      key(
              "external.install-timeout",
              duration(ofSeconds(1), ofMinutes(60)),
              "How long its container may run before it starts IB Gateway.")
          .byDefault(ofMinutes(10));
  public static final Key<ImmutableList<String>> EXTERNAL_UNITS =
      key(
              "external.units",
              new Type.Items(EngineFormats.UNIT, 0),
              "Its systemd services. Their API must listen on program-port.")
          .inClusterOnly()
          .byDefault(ImmutableList.of());
  public static final Key<Boolean> EXTERNAL_READ_ONLY =
      key("external.read-only", TRUTH, "Whether your tool makes the API refuse orders.")
          .byDefault(false);
  public static final Key<Boolean> EXTERNAL_UNATTENDED =
      key("external.unattended", TRUTH, "Whether your tool logs in without a tap or a typed code.")
          .byDefault(true);
  public static final Key<Tool> EXTERNAL_TOOL =
      key(
              "external.tool",
              oneOf(Tool.class),
              "What logs it in. A known tool gets more time for a login or restart.")
          .byDefault(Tool.OTHER)
          .shown("ibc");
  public static final Key<String> EXTERNAL_ACCOUNT =
      key("external.account", TEXT, "An account that must belong to the login.")
          .unset("any")
          .shown("U1234567");
  public static final Key<URI> EXTERNAL_UPSTREAM =
      key("external.upstream", HTTP_URI, "The server that shows IBKR's outages.").byDefault(IBKR);
  public static final Key<Integer> EXTERNAL_PORT = port("external").byDefault(5000);
  public static final Key<String> EXTERNAL_ADDRESS =
      key("external.address", TEXT, "The address of this host that has that port.")
          .byDefault("127.0.0.1")
          .derived(FROM_PROGRAMS);
  public static final Key<String> EXTERNAL_SOCKET =
      path("external.socket", FileKind.FILE, "The socket of the supervisor that runs it.")
          .mandatory()
          .shown("/run/understudy-engine-live.gateway.socket")
          .derived(FROM_PROGRAMS);
  public static final Key<String> EXTERNAL_MARKER =
      path("external.marker", FileKind.FILE, "The supervisor removes this file when it has ended.")
          .mandatory()
          .shown("/run/understudy-engine/live.gateway/started.conf")
          .derived(FROM_PROGRAMS);

  static {
    section("relay", "Where trading programs connect.");
  }

  public static final Key<HostAndPort> RELAY_LISTEN =
      key(
              "relay.listen",
              new Type.Single<>(Format.ADDRESS, Map.of("type", "string")),
              "The address for trading programs.")
          .mandatory()
          .shown("10.77.0.1:4001")
          .derivedFrom(RELAY_PORT);
  public static final Key<Boolean> RELAY_LOOPBACK =
      key("relay.loopback", TRUTH, "Whether it also listens on 127.0.0.1.")
          .byDefault(false)
          .derived("is derived by render (remove it; every relay also listens on 127.0.0.1)");
  public static final Key<ImmutableMap<String, HostAndPort>> RELAY_PEERS =
      key(
              "relay.peers",
              new Type.Named<>(
                  new Type.Single<>(
                      Format.ADDRESS.within(
                          "an IP address with a port",
                          address -> InetAddresses.isInetAddress(address.getHost())),
                      Map.of("type", "string")),
                  name -> name.matches("[a-z][a-z0-9-]{0,31}"),
                  "the name of a node"),
              "The other nodes' relays. Without them, a standby trusts the address in ZooKeeper.")
          .byDefault(ImmutableMap.of())
          .shown("{b: \"10.77.0.2:4001\"}")
          .derived("is derived by render (remove it; it follows from hosts)");
  public static final Key<Integer> RELAY_CONNECTIONS_MAX =
      key(
              "relay.connections-max",
              integer(1, 1000),
              "Simultaneous connections; with the TWS API, 31 at most.")
          .byDefault(64);
  public static final Key<Integer> RELAY_REQUESTS_PER_SECOND =
      key(
              "relay.requests-per-second",
              integer(10, 10_000),
              "With the TWS API, IBKR's limit: half of the username's market data lines.")
          .byDefault(50);

  static {
    section("timings", "How long each step may take.");
  }

  public static final Key<Duration> START_TIMEOUT =
      key("timings.start-timeout", STEP, "The wait for the program to start.")
          .byDefault(
              "30s, with the TWS API 90s, with a known external.tool as login-timeout",
              values ->
                  values
                      .find(EXTERNAL_TOOL)
                      .map(tool -> tool.restart(values.get(EXTERNAL_UNATTENDED)))
                      .orElse(ofSeconds(isDesktop(values) ? 90 : 30)))
          .shown("30s");
  public static final Key<Duration> LOGIN_TIMEOUT =
      key("timings.login-timeout", STEP, "The limit for a whole login.")
          .byDefault(
              "90s, or 60s more than the wait for a tap or a typed code; with external 40s, or 60s with a tap; with a known external.tool 120s or 300s",
              values ->
                  values.get(DRIVER) == Driver.EXTERNAL
                      ? values.get(EXTERNAL_TOOL).login(values.get(EXTERNAL_UNATTENDED))
                      : Comparators.max(
                          ofSeconds(90), GatewayRules.secondFactorWait(values).plusSeconds(60)))
          .shown("90s");
  public static final Key<Duration> VERIFY_TIMEOUT =
      key("timings.verify-timeout", STEP, "The wait for the session after a login.")
          .byDefault(ofSeconds(60))
          .shown("60s");
  public static final Key<Duration> LOGOUT_TIMEOUT =
      key("timings.logout-timeout", STEP, "The limit for a planned logout.")
          .byDefault("5s, with the TWS API 30s", values -> ofSeconds(isDesktop(values) ? 30 : 5))
          .shown("5s");
  public static final Key<Duration> FENCE_TIMEOUT =
      key(
              "timings.fence-timeout",
              WITHIN_LEAD,
              "The limit for killing the gateway. The default is the maximum.")
          .byDefault(
              "the self-fence lead (a quarter of the session timeout) less 100ms",
              GatewayRules::fenceMax)
          .shown("1400ms");
  public static final Key<Duration> KILL_GRACE =
      key(
              "timings.kill-grace",
              WITHIN_LEAD,
              "From SIGTERM to SIGKILL. At most half of fence-timeout and of logout-timeout.")
          .byDefault(
              "a third of the self-fence lead, at most 2500ms and its maximum",
              values ->
                  Comparators.min(
                      Comparators.min(values.selfFenceLead().dividedBy(3), ofMillis(2500)),
                      GatewayRules.killGraceMax(values)))
          .shown("500ms");
  public static final Key<Duration> PROBE_INTERVAL =
      key(
              "timings.probe-interval",
              duration(ofMillis(100), ofMinutes(1)),
              "How often the gateway is checked.")
          .byDefault(ofSeconds(1));

  static {
    section("login-budget", "How often the whole cluster may try to log in.");
  }

  public static final Key<Integer> FAILURES_MAX =
      key(
              "login-budget.failures-max",
              integer(1, 5),
              "Consecutive refused logins until understudy unlock is needed.")
          .byDefault(3);
  public static final Key<Duration> BACKOFF =
      key(
              "login-budget.backoff",
              duration(ofSeconds(1), ofHours(1)),
              "The pause after a refused login. It doubles each time.")
          .byDefault(ofSeconds(30));
  public static final Key<Duration> CLOCK_SKEW_MAX =
      key(
              "login-budget.clock-skew-max",
              duration(ofSeconds(1), ofSeconds(25)),
              "A larger difference from IBKR's clock prevents one-time codes.")
          .byDefault(ofSeconds(10));

  static {
    section("hold-down", "Limits changes of the leader.");
  }

  public static final Key<Integer> CEDES_MAX_PER_HOUR =
      key(
              "hold-down.cedes-max-per-hour",
              integer(0, 60),
              "How often a leader that cannot log in may hand over.")
          .byDefault(3);
  public static final Key<MaintenanceRegion> MAINTENANCE_REGION =
      key(
              "maintenance-region",
              oneOf(MaintenanceRegion.class),
              "Selects IBKR's maintenance windows, which silence some alerts and save the last login attempt. cluster init writes north-america.")
          .byDefault(MaintenanceRegion.NONE);
  public static final Key<ImmutableList<Window>> MAINTENANCE =
      key(
              "maintenance",
              new Type.Windows(),
              "Additional maintenance windows. One with a single day counts as a weekly window.")
          .byDefault(ImmutableList.of())
          .shown("days: [Sun, Mon]\nfrom: \"00:15\"\nto: \"01:45\"\nzone: America/New_York");

  static {
    section("drill", "Failover drills, see understudy drill.");
  }

  public static final Key<Duration> DRILL_RTO =
      key(
              "drill.rto",
              duration(ofSeconds(1), ofHours(2)),
              "A drill fails if orders stop for longer.")
          .byDefault(ofMinutes(2));
  public static final Key<Duration> DRILL_TIMEOUT =
      key("drill.timeout", duration(ofMinutes(2), ofHours(2)), "A drill fails if it lasts longer.")
          .byDefault(ofMinutes(15));
  public static final Key<ImmutableList<Window>> MARKET_HOURS =
      key("drill.market-hours", new Type.Windows(), "Time windows that drills must avoid.")
          .byDefault(ImmutableList.of())
          .shown(
              "days: [Mon, Tue, Wed, Thu, Fri]\nfrom: \"09:30\"\nto: \"16:00\"\nzone: America/New_York");

  static {
    section("positions", "The positions that your engine expects IBKR to hold.");
  }

  public static final Key<PositionsSource> POSITIONS_SOURCE =
      key("positions.source", oneOf(PositionsSource.class), "Where they come from.")
          .byDefault(PositionsSource.NONE);
  public static final Key<String> POSITIONS_PATH =
      path("positions.path", FileKind.FILE, "The file on the nodes.")
          .mandatory()
          .shown("/var/lib/understudy/positions/live.json")
          .with(POSITIONS_SOURCE, PositionsSource.JSON_FILE, PositionsSource.CSV_FILE);
  public static final Key<String> POSITIONS_URL =
      key(
              "positions.url",
              new Type.Single<>(
                  Format.postgresqlUrl("them in user-file and password-file"),
                  Format.postgresqlUrl("none; apply asks for them on the nodes"),
                  Map.of("type", "string", "pattern", "^jdbc:postgresql://[^@]+$")),
              "jdbc:postgresql://HOST:PORT/DATABASE, without credentials.")
          .mandatory()
          .shown("jdbc:postgresql://10.77.0.20:5432/trading")
          .with(POSITIONS_SOURCE, PositionsSource.POSTGRESQL);
  public static final Key<String> POSITIONS_USER_FILE =
      secret("positions.user-file", FileKind.SECRET_LINE, "The database user.", "positions-user")
          .with(POSITIONS_SOURCE, PositionsSource.POSTGRESQL);
  public static final Key<String> POSITIONS_PASSWORD_FILE =
      secret("positions.password-file", FileKind.SECRET_LINE, "Its password.", "positions-password")
          .with(POSITIONS_SOURCE, PositionsSource.POSTGRESQL);
  public static final Key<String> POSITIONS_QUERY =
      key("positions.query", TEXT, "The SQL query.")
          .mandatory()
          .shown("select account, instrument, instrument_class, quantity from positions")
          .with(POSITIONS_SOURCE, PositionsSource.POSTGRESQL);

  static {
    section("positions.columns", "The names of the columns.")
        .with(POSITIONS_SOURCE, PositionsSource.CSV_FILE, PositionsSource.POSTGRESQL);
  }

  public static final Key<String> COLUMN_ACCOUNT =
      key("positions.columns.account", TEXT, "The column with the account.").byDefault("account");
  public static final Key<String> COLUMN_INSTRUMENT =
      key("positions.columns.instrument", TEXT, "The column with IBKR's conid.")
          .byDefault("instrument");
  public static final Key<String> COLUMN_INSTRUMENT_CLASS =
      key("positions.columns.instrument-class", TEXT, "The column with STK, OPT and so on.")
          .byDefault("instrument_class");
  public static final Key<String> COLUMN_QUANTITY =
      key("positions.columns.quantity", TEXT, "The column with the signed quantity.")
          .byDefault("quantity");
  public static final Key<String> COLUMN_SIDE =
      key("positions.columns.side", TEXT, "The column with Long or Short, L or S, Buy or Sell.")
          .unset("a column side, where it says Long or Short")
          .shown("direction");
  public static final Key<String> COLUMN_SYMBOL =
      key(
              "positions.columns.symbol",
              TEXT,
              "The column with IBKR's symbol, for rows without a conid.")
          .unset("a column symbol, if there is one")
          .shown("ticker");
  public static final Key<String> COLUMN_CURRENCY =
      key("positions.columns.currency", TEXT, "The column with the currency of the symbol.")
          .unset("a column currency, if there is one")
          .shown("ccy");
  public static final Key<String> COLUMN_EXPIRY =
      key("positions.columns.expiry", TEXT, "The column with the last trading day, or its month.")
          .unset("a column expiry, if there is one")
          .shown("last_day");
  public static final Key<String> COLUMN_STRIKE =
      key("positions.columns.strike", TEXT, "The column with the strike of an option.")
          .unset("a column strike, if there is one")
          .shown("strike_price");
  public static final Key<String> COLUMN_RIGHT =
      key("positions.columns.right", TEXT, "The column with C or Call, P or Put.")
          .unset("a column right, if there is one")
          .shown("put_call");

  static {
    var _ = section("positions.scope", "Which holdings are compared.");
  }

  public static final Key<ImmutableList<String>> SCOPE_ACCOUNTS =
      key(
              "positions.scope.accounts",
              listOf("an account like U1234567", "U1", "[A-Z]{1,3}[0-9][A-Z0-9]{0,28}"),
              "Only these accounts.")
          .unset("all")
          .shown("[U1234567]");
  public static final Key<ImmutableList<String>> SCOPE_CLASSES =
      key(
              "positions.scope.classes",
              listOf(
                  "an instrument class like STK",
                  "STK",
                  "STK|OPT|FUT|FOP|CASH|CFD|BOND|BILL|FUND|WAR|IOPT|CMDTY|CRYPTO|FWD|FIXED|SLB"),
              "Only these instrument classes.")
          .unset("all; CASH only if the books name a pair")
          .shown("[STK, OPT]");
  public static final Key<ImmutableList<String>> SCOPE_INSTRUMENTS =
      key("positions.scope.instruments", instruments(), "Only these conids and symbols.")
          .unset("all")
          .shown("[AAPL, ES]");
  public static final Key<ImmutableList<String>> SCOPE_EXCEPT =
      key("positions.scope.except", instruments(), "Never these conids and symbols.")
          .unset("none")
          .shown("[VT, EUR.USD]");
  public static final Key<Duration> POSITIONS_TIMEOUT =
      key("positions.timeout", duration(ofMillis(100), ofMinutes(1)), "The wait for the source.")
          .byDefault(ofSeconds(5));
  public static final Key<ImmutableMap<String, BigDecimal>> TOLERANCE =
      key(
              "positions.tolerance",
              new Type.Named<>(
                  new Type.Single<>(Format.QUANTITY, Map.of("type", "number", "minimum", 0)),
                  name -> name.equals(OTHER_CLASSES) || name.equals(name.toUpperCase(Locale.ROOT)),
                  "an instrument class like STK, or default"),
              "The allowed difference by instrument class, such as {CASH: 0.01, default: 0}.")
          .byDefault(ImmutableMap.of(OTHER_CLASSES, BigDecimal.ZERO));
  public static final Key<ExplainedPolicy> EXPLAINED =
      key(
              "positions.explained",
              oneOf(ExplainedPolicy.class),
              "Whether the gate opens when fills of API orders explain a difference exactly.")
          .byDefault(ExplainedPolicy.HOLD);
  public static final Key<DifferencePolicy> ON_DIFFERENCE =
      key(
              "positions.on-difference",
              oneOf(DifferencePolicy.class),
              "Whether a difference shuts the gate, lets programs only read, or only alerts.")
          .byDefault(DifferencePolicy.SHUT);
  public static final Key<Duration> POSITIONS_INTERVAL =
      key(
              "positions.interval",
              duration(Duration.ZERO, Duration.ofHours(24)),
              "Between the periodic comparisons while serving. 0s disables them.")
          .byDefault(ofMinutes(5));

  static {
    var _ =
        key(
            "engine",
            new Type.Group(Optional.empty(), /* optional= */ true),
            "A trading engine that runs only on the leader.");
  }

  public static final Key<ImmutableList<String>> ENGINE_UNITS =
      key(
              "engine.units",
              new Type.Items(EngineFormats.UNIT, 1),
              "Its systemd services and timers. Set this, compose, or both.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[engine.service, rebalance.timer]");
  public static final Key<String> ENGINE_COMPOSE =
      key("engine.compose", EngineFormats.FILE, "Its compose file on the nodes.")
          .inClusterOnly()
          .shown("/opt/engine/compose.yaml");
  public static final Key<ImmutableList<String>> ENGINE_STATE =
      key(
              "engine.state",
              new Type.Items(EngineFormats.FOLDER, 0),
              "Folders, or names of Docker volumes, that are copied to the standbys.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[/opt/engine/state]");
  public static final Key<ImmutableList<String>> ENGINE_LOCAL =
      key(
              "engine.local",
              new Type.Items(EngineFormats.LOCAL, 0, 256),
              "Folders, files, volumes or patterns that it writes to, and that stay on each node.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[/opt/engine/backups, /opt/engine/app/fills.json]");
  public static final Key<ImmutableList<String>> ENGINE_CODE =
      key(
              "engine.code",
              new Type.Items(EngineFormats.CODE, 0, 256),
              "Folders or files that it could write to, but that belong to the project's version.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[/opt/engine/app]");

  /** It has a value exactly if the daemon manages an engine. */
  public static final Key<String> ENGINE_SOCKET =
      path("engine.socket", FileKind.FILE, "The socket of the supervisor that runs the engine.")
          .mandatory()
          .shown("/run/understudy-engine-live.socket")
          .derived(FROM_PROGRAMS);

  /** It has a value exactly if the daemon's engine has state. */
  public static final Key<String> ENGINE_STATE_SOCKET =
      path("engine.state-socket", FileKind.FILE, "The socket of the copier of its state.")
          .shown("/run/understudy-state-live.socket")
          .derivedFrom(ENGINE_STATE);

  public static final Key<ImmutableList<String>> ENGINE_STATE_EXCEPT =
      key(
              "engine.state-except",
              new Type.Items(EngineFormats.PATTERN, 0),
              "Patterns of files in the state that stay on each node, such as logs.")
          .inClusterOnly()
          .byDefault(ImmutableList.of())
          .shown("[/opt/engine/state/ticks, \"trader-*.log\"]");
  public static final Key<Integer> ENGINE_STATE_MAX_MIB =
      key("engine.state-max-mib", Type.integer(1, 65_536), "Larger state is not copied.")
          .inClusterOnly()
          .byDefault(1024);
  public static final Key<Duration> ENGINE_COPY_TIMEOUT =
      key(
              "engine.copy-timeout",
              duration(ofSeconds(5), ofMinutes(5)),
              "A switchover's wait for the last copy.")
          .byDefault(ofSeconds(30));

  public static final Key<CrashPolicy> ENGINE_START_AFTER_CRASH =
      key(
              "engine.start-after-crash",
              oneOf(CrashPolicy.class),
              "Whether it starts by itself. With if-current, it does if the standby was in step.")
          .byDefault(CrashPolicy.IF_CURRENT);
  public static final Key<Boolean> ENGINE_RESTART_AFTER_RESET =
      key(
              "engine.restart-after-reset",
              TRUTH,
              "Whether it restarts when the relay resets its connection.")
          .byDefault(false);
  public static final Key<Duration> ENGINE_STOP_TIMEOUT =
      key(
              "engine.stop-timeout",
              duration(ofSeconds(1), ofMinutes(2)),
              "The wait before it is killed.")
          .byDefault(ofSeconds(10));
  public static final Key<URI> ENGINE_HEALTH =
      key(
              "engine.health",
              EngineFormats.URL,
              "A local URL that answers 2xx while it is healthy. Otherwise it is restarted after 2 minutes.")
          .shown("http://127.0.0.1:8080/health");
  public static final Key<URI> ENGINE_METRICS =
      key("engine.metrics", EngineFormats.URL, "The URL of its metrics.")
          .inClusterOnly()
          .shown("http://127.0.0.1:8080/metrics");
  public static final Key<String> ENGINE_ALERT_RULES =
      key("engine.alert-rules", EngineFormats.FILE, "A file on the nodes with your alert rules.")
          .inClusterOnly()
          .shown("/opt/engine/alerts.yml");

  private GatewayKeys() {}

  /** All keys and their sections, in the order in which they are read. */
  public static List<Key<?>> all() {
    return Collections.unmodifiableList(ALL);
  }

  /** The daemon's key for the port to which the relay leads. */
  public static Key<Integer> listenPort(Driver driver) {
    return switch (driver) {
      case CLIENT_PORTAL -> PORTAL_PORT;
      case IB_GATEWAY -> IB_PORT;
      case WEB_API -> WEB_PORT;
      case EXTERNAL -> EXTERNAL_PORT;
    };
  }

  /** Arranges values in the sections of their keys, as a file has them. */
  public static Map<String, Object> tree(Map<Key<?>, Object> values) {
    return tree("", values);
  }

  private static Map<String, Object> tree(String section, Map<Key<?>, Object> values) {
    Map<String, Object> tree = new LinkedHashMap<>();
    for (Key<?> key : below(section)) {
      Object value = key.isSection() ? tree(key.path(), values) : values.get(key);
      if (value != null && !value.equals(Map.of())) {
        tree.put(key.name(), value);
      }
    }
    return tree;
  }

  /** The keys and sections directly in that section. */
  static List<Key<?>> below(String section) {
    return ALL.stream().filter(key -> key.parent().equals(section)).toList();
  }

  private static <T> Key<T> key(String path, Type<T> type, String description) {
    Key<T> key = new Key<>(path, type, description);
    ALL.add(key);
    return key;
  }

  @CanIgnoreReturnValue
  private static Key<Section> section(String path, String description) {
    return key(path, new Type.Group(Optional.empty(), /* optional= */ false), description);
  }

  @CanIgnoreReturnValue
  private static Key<Section> section(String path, String mainKey, String description) {
    return key(path, new Type.Group(Optional.of(mainKey), /* optional= */ false), description);
  }

  private static Type<ImmutableList<String>> instruments() {
    return listOf("a conid, or a symbol like AAPL", "AAPL", "[A-Za-z0-9][A-Za-z0-9 .&/_+-]{0,39}");
  }

  private static Type<ImmutableList<String>> listOf(String expected, String sample, String form) {
    Format.Parser<String> parser =
        text -> {
          if (!text.matches(form)) {
            throw new IllegalArgumentException(text);
          }
          return text;
        };
    return new Type.Several<>(
        new Type.Single<>(
            new Format<>(expected, sample, parser, text -> text),
            Map.of("type", List.of("string", "integer"), "pattern", "^(" + form + ")$")));
  }

  private static Key<String> path(String path, FileKind kind, String description) {
    return key(path, new Type.File(kind), description);
  }

  private static Key<String> secret(String path, FileKind kind, String description, String file) {
    return path(path, kind, description).mandatory().shown(SECRETS + file).derived(NO_SECRETS);
  }

  private static Key<ImmutableList<String>> javaOptions(String driver, String heap) {
    return key(driver + ".java-options", new Type.Texts(), "Options for that Java.")
        .byDefault(ImmutableList.of(heap));
  }

  private static Key<Integer> port(String driver) {
    return key(driver + ".listen-port", PORT, "The local port behind the relay.")
        .derivedFrom(PROGRAM_PORT);
  }

  private static Key<String> certificate(String driver, FileKind kind) {
    return path(
            driver + ".certificate",
            kind,
            "Shown to trading programs. It must also cover localhost and 127.0.0.1.")
        .shown("/etc/understudy/tls/relay.crt")
        .derived(OWN_CERTIFICATE);
  }

  private static Key<String> privateKey(String driver, FileKind kind) {
    return path(driver + ".key", kind, "The key of that certificate.")
        .shown("/etc/understudy/tls/relay.key")
        .derived(OWN_CERTIFICATE);
  }

  private static Key<URI> upstream(String driver) {
    return key(driver + ".upstream", HTTP_URI, "The address of IBKR.").byDefault(IBKR);
  }

  private static Key<Duration> upstreamTimeout(String driver) {
    return key(driver + ".upstream-timeout", STEP, "The wait for IBKR's answers.")
        .byDefault(ofSeconds(10));
  }

  private static Key<Duration> ordersPause(String driver) {
    return key(
            driver + ".orders-pause",
            duration(Duration.ZERO, ofSeconds(10)),
            "IBKR loads open orders slowly, so an empty list counts only after six such pauses.")
        .byDefault(ofSeconds(5));
  }

  private static Key<Boolean> clientToken(String driver) {
    return key(
            driver + ".client-token",
            TRUTH,
            "Whether trading programs need a token, which `apply` asks for.")
        .inClusterOnly()
        .byDefault(false);
  }

  private static Key<String> clientTokenFile(Key<Boolean> wanted) {
    return path(
            wanted.path() + "-file",
            FileKind.SECRET_LINE,
            "A token that trading programs must show.")
        .shown(SECRETS + "live-client-token")
        .derivedFrom(wanted);
  }

  private static Key<CountOrders> countOrders(String driver) {
    Format<CountOrders> words = Format.oneOf(CountOrders.class);
    // YAML also writes True and FALSE.
    Format<CountOrders> anyCase =
        new Format<>(
            words.expected(),
            words.placeholder(),
            text -> words.parser().parse(text.toLowerCase(Locale.ROOT)),
            words.printer());
    Map<String, Object> schema =
        Map.of("anyOf", List.of(Map.of("type", "boolean"), Map.of("const", "auto")));
    return key(
            driver + ".count-orders",
            new Type.Single<>(anyCase, schema),
            "Whether the daemon reads the order list for metrics and status; with auto, metrics yield to programs that read it.")
        .byDefault(CountOrders.AUTO);
  }

  private static boolean isDesktop(GatewayValues values) {
    return values.get(DRIVER).speaksTws();
  }

  private static Engine installedEngine(GatewayValues values) {
    return Files.isExecutable(Path.of(values.get(BROWSER_BINARY)))
            && Files.isExecutable(Path.of(values.get(BROWSER_DRIVER)))
        ? Engine.CHROMIUM
        : Engine.HTMLUNIT;
  }
}
