package io.understudy.node.driver.endpoint;

import static io.understudy.node.testing.DriverWaits.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.clientportal.EmbeddedLogin;
import io.understudy.node.driver.rest.Accounts;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.node.driver.webapi.SignedLogin;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.Secret;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.simulator.InstallWebApiKeys;
import io.understudy.simulator.broker.Broker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * An endpoint in this process, with either driver's way to the simulated broker and the session
 * logic of the daemon. It is logged in, and its gate is open.
 */
public final class PlayedEndpoint implements AutoCloseable {
  public static final GatewayId GATEWAY = new GatewayId("live");
  public static final String USER = "ana-surname";
  public static final String PASSWORD = "correct horse";
  public static final String ACCOUNT = "U7654321";
  public static final EndpointSettings SETTINGS =
      new EndpointSettings(GATEWAY, Optional.empty(), Optional.empty(), false, 64);

  /** What a driver has after its login. */
  public record Login(Upstream upstream, RestSession.Calls calls, Runnable end) {}

  private final Path folder = Files.createTempDirectory("endpoint");
  private final PlayedGate gate = new PlayedGate();
  private final FakeChoiceStore choices;
  private final IbkrLimits limits;
  private final Endpoints endpoints;
  private final Endpoint endpoint;
  private final RestSession session;
  private final SSLContext trust;
  private final HttpClient client;
  private Optional<Broker> broker = Optional.empty();
  private volatile Optional<Login> login = Optional.empty();
  private volatile Duration passed = Duration.ZERO;

  private PlayedEndpoint(EndpointSettings settings) throws Exception {
    this(settings, new FakeChoiceStore());
  }

  private PlayedEndpoint(EndpointSettings settings, FakeChoiceStore choices) throws Exception {
    this.choices = choices;
    limits = new IbkrLimits(folder.resolve("state"), Clock.systemUTC(), this::nanoTime, _ -> true);
    endpoints = new Endpoints(limits, this::nanoTime);
    endpoint = endpoints.endpoint(settings, gate, choices);
    TlsMaterial tls =
        new TestAuthority(folder, "authority").issue("node", "node").material().current();
    endpoint.attach(
        () -> Optional.of(new ProgramCertificate.Pair(tls.key(), tls.chain())),
        () -> login.map(Login::upstream));
    endpoint.listen();
    Duration call = Duration.ofSeconds(20);
    session =
        new RestSession(
            new RestSession.Timings(call, call, Duration.ofSeconds(30)),
            new Accounts.Settings(
                GATEWAY, Mode.LIVE, CountOrders.AUTO, call, Duration.ofSeconds(1)),
            Clock.systemUTC(),
            limits,
            endpoint.sessions(),
            endpoint::isInUse);
    trust = trusting(tls.authorities().getFirst());
    client = HttpClient.newBuilder().sslContext(trust).version(HttpClient.Version.HTTP_1_1).build();
  }

  /** With {@link #SETTINGS}, and a broker that enforces IBKR's limits. */
  public static PlayedEndpoint open(Driver driver) throws Exception {
    return open(driver, SETTINGS);
  }

  public static PlayedEndpoint open(Driver driver, EndpointSettings settings) throws Exception {
    PlayedEndpoint played = new PlayedEndpoint(settings);
    played.logIn(driver);
    return played;
  }

  /** With a test's own server in the place of IBKR or its program, and no broker. */
  public static PlayedEndpoint before(URI server, Driver driver, EndpointSettings settings)
      throws Exception {
    PlayedEndpoint played = new PlayedEndpoint(settings);
    played.login =
        Optional.of(
            driver == Driver.WEB_API
                ? SignedLogin.through(server, played.limits)
                : EmbeddedLogin.through(server, played.limits));
    return played;
  }

  /** {@link #SETTINGS} with a token that programs must show. */
  public static EndpointSettings withToken(String token) {
    return new EndpointSettings(
        GATEWAY, Optional.empty(), Optional.of(() -> Secret.of(token)), false, SETTINGS.places());
  }

  private void logIn(Driver driver) throws Exception {
    ObjectNode user =
        JsonNodeFactory.instance.objectNode().put("name", USER).put("password", PASSWORD);
    user.putArray("accounts").add(ACCOUNT);
    user.putObject("positions").putArray(ACCOUNT);
    user.putArray("orders");
    if (driver == Driver.WEB_API) {
      user.set("oauth2", InstallWebApiKeys.installClient(folder.resolve("keys"), "test-client"));
    }
    ObjectNode users = JsonNodeFactory.instance.objectNode();
    users.putArray("users").add(user);
    broker =
        Optional.of(
            Broker.start(
                new Broker.Settings(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    users,
                    Optional.empty(),
                    Duration.ofSeconds(2),
                    100,
                    Clock.systemUTC())));
    openSession(driver, folder.resolve("keys"));
  }

  /**
   * This node dies, and another one logs in at the same broker. It has nothing but the cluster's
   * records. Close it before this one.
   */
  public PlayedEndpoint failOver(Driver driver, EndpointSettings settings) throws Exception {
    gate.shut();
    endpoint.close();
    endLogin();
    PlayedEndpoint next = new PlayedEndpoint(settings, choices);
    next.broker = broker;
    next.gate.shut();
    next.openSession(driver, folder.resolve("keys"));
    next.gate.open();
    return next;
  }

  private void openSession(Driver driver, Path keys) throws Exception {
    // The login takes no time here, and must not use up what a test may send.
    control("limits", "{\"on\": false}");
    if (driver == Driver.WEB_API) {
      login = Optional.of(SignedLogin.at(brokerAddress(), keys, limits));
      passForLimits(Duration.ofSeconds(2));
      var _ = session.open(calls(), /* compete= */ true, () -> false);
    } else {
      login = Optional.of(EmbeddedLogin.at(brokerAddress(), folder, limits));
    }
    await("the session is established")
        .until(() -> {
          passForLimits(Duration.ofSeconds(2));
          return session.ask(calls()).state() == SessionState.ESTABLISHED;
        });
    passForLimits(Duration.ofSeconds(2));
    control("limits", "{\"on\": true}");
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  public PlayedGate gate() {
    return gate;
  }

  public IbkrLimits limits() {
    return limits;
  }

  /** The daemon's session logic; it takes {@link #calls}. */
  public RestSession session() {
    return session;
  }

  /** The daemon's own calls. */
  public RestSession.Calls calls() {
    return login.orElseThrow().calls();
  }

  /** As when the gateway program has ended, or the token was forgotten. */
  public void endLogin() {
    login.ifPresent(present -> present.end().run());
    login = Optional.empty();
  }

  /** Time passes for this node's limits and idle connections, but not for the broker. */
  public synchronized void passForLimits(Duration time) {
    passed = passed.plus(time);
  }

  private long nanoTime() {
    return System.nanoTime() + passed.toNanos();
  }

  public int port() {
    return endpoint.address().orElseThrow().getPort();
  }

  public URI address(String target) {
    return URI.create("https://127.0.0.1:" + port() + target);
  }

  /** For a trading program that verifies the endpoint. */
  public SSLContext trust() {
    return trust;
  }

  /** A trading program's client. */
  public HttpClient client() {
    return client;
  }

  /**
   * A trading program's request.
   *
   * @param headers names and values in turn
   */
  public HttpRequest request(String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address(target)).method(method, BodyPublishers.ofString(body));
    return (headers.length == 0 ? request : request.headers(headers)).build();
  }

  /** Sends a {@link #request} and waits for its answer. */
  public HttpResponse<String> ask(String method, String target, String body, String... headers)
      throws IOException, InterruptedException {
    return client.send(request(method, target, body, headers), BodyHandlers.ofString());
  }

  public JsonNode report() {
    return broker.orElseThrow().report();
  }

  /** Posts a command to the simulator, e.g. {@code faults}. */
  public void control(String path, String json) throws IOException, InterruptedException {
    var _ = control("POST", path, json);
  }

  public String control(String method, String path, String json)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(
            HttpRequest.newBuilder(brokerAddress().resolve("/simulator/" + path))
                .method(method, BodyPublishers.ofString(json))
                .build(),
            BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new IllegalStateException(path + ": " + answer.statusCode() + " " + answer.body());
    }
    return answer.body();
  }

  private URI brokerAddress() {
    return URI.create("http://127.0.0.1:" + broker.orElseThrow().port());
  }

  /** For a client that trusts this certificate, or what it has signed. */
  public static SSLContext trusting(X509Certificate certificate)
      throws GeneralSecurityException, IOException {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("trusted", certificate);
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  @Override
  public void close() throws IOException {
    client.shutdownNow();
    endpoint.close();
    endLogin();
    endpoints.close();
    broker.ifPresent(Broker::close);
    PrivateFiles.deleteTree(folder);
  }
}
