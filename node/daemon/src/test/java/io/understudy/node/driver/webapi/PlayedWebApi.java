package io.understudy.node.driver.webapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.node.config.ConsumerKeyFiles;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.endpoint.EndpointSettings;
import io.understudy.node.driver.endpoint.Endpoints;
import io.understudy.node.driver.endpoint.FakeChoiceStore;
import io.understudy.node.driver.endpoint.PlayedEndpoint;
import io.understudy.node.driver.endpoint.PlayedGate;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.webapi.WebApiSettings.Timings;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.Secret;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.oauth.AccessKeys;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Mode;
import io.understudy.simulator.InstallWebApiKeys;
import io.understudy.simulator.broker.Broker;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The simulator's broker in this process, and an application that is registered there. */
final class PlayedWebApi implements AutoCloseable {
  static final GatewayId GATEWAY = new GatewayId("live");
  static final String USER = "ana-surname";
  static final String ACCOUNT = "U7654321";

  /** Too short for a second request for a session. */
  private static final Duration LOGIN = Duration.ofMillis(500);

  /** How much faster than real time IBKR's limits run, for the simulator and for the drivers. */
  private static final int SPEED = 4;

  private final Path folder;
  private final Broker broker;
  private final int port;
  private final IbkrLimits limits;
  private final Endpoints endpoints;
  private final Reloaded<TlsMaterial> tls;
  private final HttpClient client = HttpClient.newHttpClient();

  private volatile Duration passed = Duration.ZERO;

  /** Whether the node logs in by OAuth 2.0. */
  volatile boolean byClient;

  final PlayedGate gate = new PlayedGate();

  /** Whether the node leads. */
  volatile boolean leads = true;

  private PlayedWebApi(Path folder, Broker broker, int port, Reloaded<TlsMaterial> tls) {
    this.folder = folder;
    this.broker = broker;
    this.port = port;
    this.tls = tls;
    this.limits =
        new IbkrLimits(
            folder.resolve("state"), Clock.systemUTC(), () -> SPEED * System.nanoTime(), _ -> true);
    this.endpoints = new Endpoints(limits);
  }

  static PlayedWebApi open() throws Exception {
    Path folder = Files.createTempDirectory("web-api");
    ObjectNode user = JsonNodeFactory.instance.objectNode().put("name", USER).put("password", "-");
    user.putArray("accounts").add(ACCOUNT);
    user.putObject("positions").putArray(ACCOUNT);
    user.putArray("orders");
    user.set("oauth", InstallWebApiKeys.install(folder.resolve("keys"), "TESTCONS"));
    user.set("oauth2", InstallWebApiKeys.installClient(folder.resolve("client"), "test-client"));
    ArrayNode users = JsonNodeFactory.instance.arrayNode().add(user);
    Broker broker =
        Broker.start(
            new Broker.Settings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                JsonNodeFactory.instance.objectNode().set("users", users),
                Optional.empty(),
                Duration.ofSeconds(2),
                100,
                Clock.systemUTC()));
    PlayedWebApi ibkr =
        new PlayedWebApi(
            folder,
            broker,
            FreePorts.next(),
            new TestAuthority(folder, "authority").issue("node", "node").material());
    ibkr.control("limits", "{\"speed\": " + SPEED + "}");
    return ibkr;
  }

  int port() {
    return port;
  }

  /** Where the keys lie. */
  Path keys() {
    return folder.resolve("keys");
  }

  WebApiSettings settings() {
    return settings(URI.create("http://127.0.0.1:" + broker.port() + "/"), port, this::readKeys);
  }

  static WebApiSettings settings(URI upstream, int port, WebApiSettings.KeySource keys) {
    return new WebApiSettings(
        GATEWAY,
        keys,
        port,
        upstream,
        true,
        () -> Secret.of(USER),
        Optional.of("127.0.0.1"),
        Optional.empty(),
        Mode.LIVE,
        CountOrders.AUTO,
        new Timings(
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            LOGIN,
            ZoneOffset.UTC,
            Duration.ofSeconds(1)),
        Dialect.DAEMON);
  }

  WebApiDriver driver() {
    return new WebApiDriver(
        settings(),
        () -> Instant.now().plus(passed),
        limits,
        new Guard(),
        endpoints.endpoint(
            new EndpointSettings(
                GATEWAY,
                Optional.of(new EndpointSettings.Port(port, "web-api.listen-port")),
                Optional.empty(),
                false,
                64),
            gate,
            new FakeChoiceStore()),
        tls);
  }

  private AccessKeys readKeys() throws DriverException {
    return ConsumerKeyFiles.read(byClient ? folder.resolve("client") : keys());
  }

  private final class Guard implements LeaseGuard {
    @Override
    public boolean permits(GatewayId gateway, Epoch epoch) {
      return leads;
    }
  }

  /** For a trading program that trusts the cluster's authority. */
  SSLContext trustingContext() throws GeneralSecurityException, IOException {
    return PlayedEndpoint.trusting(tls.current().authorities().getFirst());
  }

  /** The clocks of the node and of IBKR move on. */
  void passes(Duration time) throws IOException, InterruptedException {
    passed = passed.plus(time);
    control("clock", "{\"offset\": \"" + passed.toSeconds() + "s\"}");
  }

  JsonNode report() {
    return broker.report();
  }

  /** The user's orders in the broker's own book. */
  List<JsonNode> orders() throws IOException, InterruptedException {
    return new ObjectMapper().readTree(ask("GET", "orders/" + USER, "")).valueStream().toList();
  }

  /** Sends a command to the simulator, e.g. {@code faults}. */
  void control(String path, String json) throws IOException, InterruptedException {
    var _ = ask("POST", path, json);
  }

  private String ask(String method, String path, String json)
      throws IOException, InterruptedException {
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
    return answer.body();
  }

  @Override
  public void close() throws IOException {
    client.close();
    endpoints.close();
    broker.close();
    PrivateFiles.deleteTree(folder);
  }
}
