package io.understudy.node.driver.ibgateway;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Mode;
import io.understudy.simulator.InstallIbGateway;
import io.understudy.simulator.broker.Broker;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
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
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;

/** The simulator's broker in this process, and its IB Gateway installed in a directory. */
final class PlayedDesktop implements AutoCloseable {
  static final String USER = "trader";
  static final String ACCOUNT = "U7654321";
  static final String PASSWORD = "correct-horse";
  static final String SECRET_TEXT = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
  private static final byte[] SECRET = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);

  private final Path directory;
  private final Broker broker;
  private final HttpClient client = HttpClient.newHttpClient();
  private final int port;
  private Duration pushTimeout = Duration.ofSeconds(30);
  private Duration clockOffset = Duration.ZERO;
  private boolean retakes = true;
  private Optional<ZoneId> zone = Optional.empty();
  private boolean readOnly;
  private DeclaredSettings declared = DeclaredSettings.USUAL;
  private SecondFactorKind factor = SecondFactorKind.TOTP;
  private Optional<Duration> clockSkewMax = Optional.empty();

  private PlayedDesktop(Path directory, Broker broker, int port) {
    this.directory = directory;
    this.broker = broker;
    this.port = port;
  }

  /**
   * @param scenario what the program's windows do differently, a line each
   */
  static PlayedDesktop install(Path directory, String... scenario) throws IOException {
    int port = FreePorts.next();
    return install(directory, port, ImmutableList.of("api-port=" + port), scenario);
  }

  /** The same with a program that listens on its standard port, until its settings are changed. */
  static PlayedDesktop installUnset(Path directory) throws IOException {
    return install(directory, FreePorts.next(), ImmutableList.of());
  }

  private static PlayedDesktop install(
      Path directory, int port, ImmutableList<String> options, String... scenario)
      throws IOException {
    JsonNode users =
        JsonMapper.builder()
            .build()
            .readTree(
                """
                {"users": [{
                  "name": "%1$s", "password": "%2$s", "accounts": ["%3$s"], "paper": false,
                  "secondFactor": {"kind": "totp", "tolerance": 1,
                    "secret": "%4$s"},
                  "cash": {"%3$s": "1000.50"},
                  "positions": {"%3$s": [{"conid": 265598, "ticker": "AAPL", "position": "100",
                    "mktPrice": "200.5", "avgCost": "180.25"}]},
                  "orders": []
                }]}
                """
                    .formatted(USER, PASSWORD, ACCOUNT, SECRET_TEXT));
    Broker broker =
        Broker.start(
            new Broker.Settings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                users,
                Optional.empty(),
                Duration.ZERO,
                100,
                Clock.systemUTC()));
    Path orders = Files.write(directory.resolve("scenario"), List.of(scenario));
    InstallIbGateway.install(
        directory.resolve("program"),
        ImmutableList.<String>builder()
            .add("broker=http://127.0.0.1:" + broker.port(), "scenario=" + orders)
            .addAll(options)
            .build());
    return new PlayedDesktop(directory, broker, port);
  }

  String brokerAddress() {
    return "http://127.0.0.1:" + broker.port();
  }

  /** The node compares its clock with the broker's before a login. */
  void comparesClocks(Duration skewMax) {
    clockSkewMax = Optional.of(skewMax);
  }

  void declaresZone(String name) {
    zone = Optional.of(ZoneId.of(name));
  }

  /** What the node's file says of the program's settings. */
  void declares(boolean wantsReadOnly, DeclaredSettings others) {
    readOnly = wantsReadOnly;
    declared = others;
  }

  /** Another login may keep the session that it took. */
  void yields() {
    retakes = false;
  }

  /** As a node would be configured, with the Java that the program names. */
  IbGatewaySettings settings() throws IOException {
    return new IbGatewaySettings(
        new GatewayId("live"),
        directory,
        new IbGatewaySettings.Program(
            directory.resolve("program"),
            Optional.empty(),
            ImmutableList.of(),
            zone,
            Path.of("/usr/bin/Xvfb"),
            Optional.of(agent())),
        port,
        Mode.LIVE,
        readOnly,
        LocalTime.of(0, 5),
        declared,
        Optional.of(ACCOUNT),
        factor,
        Optional.empty(),
        retakes,
        /* manualTakeover= */ false,
        ImmutableMap.of("a", "192.0.2.1", "b", "192.0.2.2"),
        () -> Secret.of(USER),
        () -> Secret.of(PASSWORD),
        clockSkewMax.map(most -> new IbGatewaySettings.Clock(URI.create(brokerAddress()), most)),
        new IbGatewaySettings.Timings(
            Duration.ofSeconds(60),
            Duration.ofSeconds(10),
            Duration.ofSeconds(4),
            Duration.ofSeconds(1),
            Duration.ofSeconds(20),
            Duration.ofSeconds(20),
            // Longer than any test: a program that was never told the port must be told at once.
            Duration.ofHours(1),
            Duration.ofSeconds(30),
            pushTimeout,
            Duration.ofSeconds(90)),
        Dialect.DAEMON);
  }

  /** Packed from the classes of its module, as the build does it. */
  private Path agent() throws IOException {
    Path classes = Path.of("../ibgateway-agent/target/classes").toAbsolutePath();
    Path jar = directory.resolve("agent.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", "io.understudy.agent.GatewayAgent");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        var _ = Files.copy(file, out);
      }
    }
    return jar;
  }

  /** IBKR's clock is moved on. */
  void passes(Duration time) {
    clockOffset = clockOffset.plus(time);
    control("clock", "{\"offset\": \"" + clockOffset.toSeconds() + "s\"}");
  }

  /** A code that the broker accepts and has not seen: its clock is moved on. */
  String freshCode() {
    passes(Duration.ofSeconds(90));
    try {
      return new TimeBasedOneTimePasswordGenerator()
          .generateOneTimePasswordString(
              new SecretKeySpec(SECRET, "RAW"), Instant.now().plus(clockOffset));
    } catch (InvalidKeyException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Has the program do something, e.g. {@code show unknown}. */
  void order(String order) {
    String source = directory.resolve("ib-gateway/live/settings").toString();
    control("gateways", "{\"source\": \"" + source + "\", \"fault\": \"" + order + "\"}");
  }

  /** The daily restart; the program may end before it has answered. */
  void restart() {
    try {
      order("restart");
    } catch (IllegalStateException e) {
      if (!String.valueOf(e.getMessage()).contains("no gateway is present")) {
        throw e;
      }
    }
  }

  /** Somebody else logs in with the same username, a few seconds later. */
  void rivalLogin() {
    passes(Duration.ofSeconds(5));
    control("third-party-login/" + USER, "{\"kind\": \"tws\"}");
  }

  /** What the program has saved of its configuration dialog. */
  String configuration() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("ib-gateway/live/settings"))) {
      Optional<Path> saved =
          files.filter(file -> file.endsWith("simulator-configuration.properties")).findFirst();
      return saved.isPresent() ? Files.readString(saved.get()) : "";
    }
  }

  /** The node is configured for that factor, and IBKR knows the user with this one. */
  void secondFactor(SecondFactorKind configured, String json) {
    factor = configured;
    control("users/" + USER, "{\"secondFactor\": " + json + "}");
  }

  void pushTimeout(Duration timeout) {
    pushTimeout = timeout;
  }

  JsonNode report() {
    return broker.report();
  }

  /** The user's orders in the broker's own book. */
  JsonNode orders() throws IOException, InterruptedException {
    URI book = URI.create("http://127.0.0.1:" + broker.port() + "/simulator/orders/" + USER);
    HttpRequest request = HttpRequest.newBuilder(book).build();
    return new ObjectMapper()
        .readTree(client.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  void control(String path, String json) {
    try {
      HttpResponse<String> answer =
          client.send(
              HttpRequest.newBuilder(
                      URI.create("http://127.0.0.1:" + broker.port() + "/simulator/" + path))
                  .POST(HttpRequest.BodyPublishers.ofString(json))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException(path + ": " + answer.body());
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    client.close();
    broker.close();
  }
}
