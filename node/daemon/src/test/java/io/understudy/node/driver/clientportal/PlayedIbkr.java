package io.understudy.node.driver.clientportal;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.Browser;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Program;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Timings;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Upstream;
import io.understudy.node.driver.endpoint.Endpoint;
import io.understudy.node.driver.endpoint.Endpoints;
import io.understudy.node.driver.endpoint.FakeChoiceStore;
import io.understudy.node.driver.endpoint.PlayedEndpoint;
import io.understudy.node.driver.endpoint.PlayedGate;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.program.PrivateFiles;
import io.understudy.settings.gateway.Engine;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.KeepReady;
import io.understudy.simulator.InstallGateway;
import io.understudy.simulator.broker.Broker;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.crypto.spec.SecretKeySpec;

/** The simulator's broker in this process, and its gateway program installed in a directory. */
final class PlayedIbkr implements AutoCloseable {
  static final String USER = "ana-surname";
  static final String PASSWORD = "correct horse 4711";
  static final String ACCOUNT = "U7654321";
  private static final byte[] SECRET = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);
  private static final String SECRET_TEXT = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

  static final Browser HTMLUNIT =
      new Browser(
          Engine.HTMLUNIT,
          Path.of(GatewayKeys.BROWSER_BINARY.standard()),
          Path.of(GatewayKeys.BROWSER_DRIVER.standard()),
          KeepReady.AUTO);
  static final Browser CHROMIUM =
      new Browser(Engine.CHROMIUM, HTMLUNIT.binary(), HTMLUNIT.driver(), KeepReady.NEVER);

  /**
   * Shorter than in production, and long enough that the program's own calls before and after it do
   * not come in the same second: together they would leave no room within IBKR's limit.
   */
  private static final Duration AUTH_DELAY = Duration.ofMillis(1200);

  /** Sets the user's second factor back. */
  static final String SECOND_FACTOR =
      "{\"secondFactor\": {\"kind\": \"totp\", \"secret\": \""
          + SECRET_TEXT
          + "\", \"tolerance\": 1}}";

  /** How much faster than real time IBKR's limits run, for the simulator and for the drivers. */
  private static final int SPEED = 4;

  private static final ObjectMapper JSON = JsonMapper.builder().build();

  private final Broker broker;
  private final Path folder;
  private final int gatewayPort;
  private final IbkrLimits limits;
  private final HttpClient client = HttpClient.newHttpClient();
  private Duration clockOffset = Duration.ZERO;

  /** How much more time has passed for the limits of the drivers than for IBKR. */
  private volatile Duration ahead = Duration.ZERO;

  final PlayedGate gate = new PlayedGate();
  private final Endpoints endpoints;

  private PlayedIbkr(Broker broker, Path folder, int gatewayPort) {
    this.broker = broker;
    this.folder = folder;
    this.gatewayPort = gatewayPort;
    this.limits =
        new IbkrLimits(
            stateDirectory(),
            Clock.systemUTC(),
            () -> SPEED * System.nanoTime() + ahead.toNanos(),
            _ -> true);
    this.endpoints = new Endpoints(limits);
  }

  static PlayedIbkr open(Path folder, String... gatewayOptions) throws IOException {
    JsonNode users =
        JSON.readTree(
            """
            {"users": [{
              "name": "%s", "password": "%s", "accounts": ["%s"],
              "secondFactor": {"kind": "totp", "secret": "%s", "tolerance": 1},
              "positions": {"%s": []}, "orders": []
            }]}
            """
                .formatted(USER, PASSWORD, ACCOUNT, SECRET_TEXT, ACCOUNT));
    Broker broker =
        Broker.start(
            new Broker.Settings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                users,
                Optional.empty(),
                Duration.ofSeconds(2),
                100,
                Clock.systemUTC()));
    InstallGateway.install(folder.resolve("program"), List.of(gatewayOptions));
    PlayedIbkr ibkr = new PlayedIbkr(broker, folder, FreePorts.next());
    try {
      ibkr.control("POST", "limits", "{\"speed\": " + SPEED + "}");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      ibkr.close();
      throw new IOException(e);
    }
    return ibkr;
  }

  /** What all drivers have in common, as on a node. */
  IbkrLimits limits() {
    return limits;
  }

  /** Lets the drivers' pauses pass. */
  void passForLimits(Duration time) {
    ahead = ahead.plus(time);
  }

  int gatewayPort() {
    return gatewayPort;
  }

  Path stateDirectory() {
    return folder.resolve("state");
  }

  SettingsBuilder settingsBuilder() {
    return new SettingsBuilder(
        stateDirectory(),
        new Upstream("http://127.0.0.1:" + broker.port(), false, AUTH_DELAY),
        new Program(
            folder.resolve("program"),
            Path.of(System.getProperty("java.home"), "bin", "java"),
            ImmutableList.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")),
        gatewayPort);
  }

  ClientPortalSettings settings() {
    return settingsBuilder().build();
  }

  /** A driver with other settings than the usual ones. */
  ClientPortalDriver driver(UnaryOperator<SettingsBuilder> change) {
    return driver(change, endpoint());
  }

  /** For a driver; it does not listen yet. */
  Endpoint endpoint() {
    return endpoints.endpoint(PlayedEndpoint.SETTINGS, gate, new FakeChoiceStore());
  }

  ClientPortalDriver driver(UnaryOperator<SettingsBuilder> change, Endpoint endpoint) {
    return new ClientPortalDriver(
        change.apply(settingsBuilder()).build(), Clock.systemUTC(), new Turns(), limits, endpoint);
  }

  ClientPortalDriver driver() {
    return driver(UnaryOperator.identity());
  }

  /** Short enough for tests, long enough for a busy machine. */
  static Timings quick() {
    return new Timings(
        Duration.ofSeconds(20),
        Duration.ofSeconds(2),
        Duration.ofSeconds(2),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(1),
        Duration.ofMillis(1500),
        Duration.ofSeconds(10),
        Duration.ofSeconds(10),
        Duration.ZERO,
        Duration.ofSeconds(8),
        Duration.ofSeconds(30),
        Duration.ofSeconds(2),
        Duration.ofSeconds(60));
  }

  /**
   * A one-time code that the broker accepts and has not seen: its clock is moved on, since it
   * refuses a step that was used.
   */
  String freshCode() {
    clockOffset = clockOffset.plusSeconds(90);
    try {
      control("POST", "clock", "{\"offset\": \"" + clockOffset.toSeconds() + "s\"}");
      return code(Duration.ZERO);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * The next step's code, which the broker accepts early. Its clock moves to the start of a step,
   * so that a wrong code before this one does not use up the next step.
   */
  String codeOfTheNextStep() {
    long secondsIntoStep = Instant.now().plus(clockOffset).getEpochSecond() % 30;
    clockOffset = clockOffset.plusSeconds(30 - secondsIntoStep);
    var _ = freshCode();
    return code(Duration.ofSeconds(30));
  }

  private String code(Duration ahead) {
    try {
      return new TimeBasedOneTimePasswordGenerator()
          .generateOneTimePasswordString(
              new SecretKeySpec(SECRET, "RAW"), Instant.now().plus(clockOffset).plus(ahead));
    } catch (InvalidKeyException e) {
      throw new IllegalStateException(e);
    }
  }

  JsonNode report() {
    return broker.report();
  }

  /** Adds a fault, e.g. {@code {"kind": "hang"}}. */
  void fault(String json) throws IOException, InterruptedException {
    control("POST", "faults", json);
  }

  void noFaults() throws IOException, InterruptedException {
    control("DELETE", "faults", "");
  }

  void user(String json) throws IOException, InterruptedException {
    control("POST", "users/" + USER, json);
  }

  void positions(String json) throws IOException, InterruptedException {
    control("POST", "positions/" + USER + "/" + ACCOUNT, json);
  }

  void control(String method, String path, String json) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(
            HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + broker.port() + "/simulator/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new IllegalStateException(path + ": " + answer.statusCode() + " " + answer.body());
    }
  }

  /** Every text that must never be written or said anywhere but on the page. */
  static ImmutableList<String> secrets() {
    return ImmutableList.of(
        PASSWORD, URLEncoder.encode(PASSWORD, StandardCharsets.UTF_8), "horse", SECRET_TEXT);
  }

  /** Also ends what a test that failed has left running. */
  @Override
  public void close() throws IOException {
    client.close();
    endpoints.close();
    broker.close();
    RunDirectory directory = new RunDirectory(settings());
    for (ProcessHandle left :
        OwnProcesses.find(
            ImmutableSet.of(
                OwnProcesses.marker(directory.base()),
                OwnProcesses.browserMarker(directory.base())),
            directory.pidFile())) {
      left.destroyForcibly();
      left.onExit().join();
    }
    if (Files.exists(stateDirectory())) {
      PrivateFiles.deleteTree(stateDirectory());
    }
  }
}
