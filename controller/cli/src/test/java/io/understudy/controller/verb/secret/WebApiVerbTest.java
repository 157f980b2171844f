package io.understudy.controller.verb.secret;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.controller.Clusters;
import io.understudy.controller.Harness;
import io.understudy.simulator.InstallWebApiKeys;
import io.understudy.simulator.broker.Broker;
import io.understudy.testing.SystemTier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of IBKR's Web API, against the simulated broker. */
@SystemTier
final class WebApiVerbTest {
  @TempDir private static Path made;
  private static JsonNode registration;

  private Harness harness;
  private Path keys;
  private Broker broker;
  private Duration passed = Duration.ZERO;

  @BeforeAll
  static void makeKeys() throws Exception {
    registration = InstallWebApiKeys.install(made.resolve("keys"), "TESTCONS");
  }

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    harness = new Harness(folder);
    keys = Files.createDirectory(folder.resolve("keys"));
    try (Stream<Path> files = Files.list(made.resolve("keys"))) {
      for (Path file : files.toList()) {
        Files.copy(file, keys.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    ObjectNode user = JsonNodeFactory.instance.objectNode().put("name", "ana").put("password", "-");
    user.putArray("accounts").add("U7654321");
    user.set("oauth", registration);
    ObjectNode users = JsonNodeFactory.instance.objectNode();
    users.putArray("users").add(user);
    broker =
        Broker.start(
            new Broker.Settings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                users,
                Optional.empty(),
                Duration.ofSeconds(2),
                100,
                Clock.fixed(Clusters.NOW, ZoneOffset.UTC)));
  }

  @AfterEach
  void stop() {
    harness.close();
    broker.close();
  }

  private Harness.Run verify(String... options) {
    String[] arguments = new String[options.length + 3];
    arguments[0] = "webapi";
    arguments[1] = "verify";
    arguments[2] = keys.toString();
    System.arraycopy(options, 0, arguments, 3, options.length);
    return harness.runAsIs(arguments);
  }

  private Harness.Run ask() {
    return verify("--ask-ibkr", "--upstream=http://127.0.0.1:" + broker.port());
  }

  @Test
  void keysAreCheckedHereAndAtIbkr() throws Exception {
    assertThat(verify().out()).contains("TESTCONS are complete and belong together");
    Harness.Run accepted = ask();
    assertThat(accepted.out()).as(accepted.err()).contains("IBKR accepts the keys of TESTCONS.");
    assertThat(broker.report().path("displacements").asInt()).isZero();

    Files.writeString(keys.resolve("access-token"), "0123456789\n");
    Harness.Run refused = ask();

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("IBKR refused the keys (401: \"", "two weeks");
  }

  @Test
  void aSessionIsOpenedAndClosed() throws Exception {
    Harness.Run run = openSession();

    assertThat(run.out()).as(run.err()).contains("session opened, answered and was closed");
    assertThat(broker.report().path("initList").findValuesAsText("compete"))
        .containsExactly("false");
    // It would find the session in use if the first one had stayed.
    assertThat(openSession().err()).isEmpty();
  }

  @Test
  void theSessionOfAnotherLoginIsLeftAlone() throws Exception {
    control("third-party-login/ana", "{}");
    control("faults", "{\"kind\": \"status\", \"path\": \"/logout\", \"count\": 1}");

    Harness.Run run = openSession();

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("another login of this user has the brokerage session");
    assertThat(broker.report().path("displacements").asInt()).isZero();
    // The fault is still unused, so no logout was sent.
    control("third-party-logout/ana", "{}");
    assertThat(openSession().err()).contains("did not confirm the logout");
  }

  @Test
  void theReasonForARefusedSessionIsQuoted() throws Exception {
    refuse("/iserver/auth/ssodh/init", "failed to generate sso dh token");

    Harness.Run run = openSession();

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("500: \"failed to generate sso dh token\"");
  }

  @Test
  void aSessionThatRefusesAQueryIsClosedToo() throws Exception {
    refuse("/iserver/marketdata/snapshot", "invalid signature");

    assertThat(openSession().err()).contains("a request with a query", "invalid signature");
    assertThat(openSession().err()).isEmpty();
  }

  private Harness.Run openSession() throws Exception {
    // The broker's clock stands still, and its limits count the calls of a second.
    passed = passed.plusSeconds(6);
    control("clock", "{\"offset\": \"" + passed.toSeconds() + "s\"}");
    return verify("--open-session", "--upstream=http://127.0.0.1:" + broker.port());
  }

  private void refuse(String path, String error) throws Exception {
    ObjectNode fault = JsonNodeFactory.instance.objectNode().put("kind", "status").put("count", 1);
    fault.put("status", 500).put("path", path).put("body", "{\"error\":\"" + error + "\"}");
    control("faults", fault.toString());
  }

  private void control(String path, String json) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      URI address = URI.create("http://127.0.0.1:" + broker.port() + "/simulator/" + path);
      HttpRequest request =
          HttpRequest.newBuilder(address).POST(HttpRequest.BodyPublishers.ofString(json)).build();
      assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(200);
    }
  }

  @Test
  void keysArePackedIntoOnePrivateFile() throws Exception {
    Path packed = keys.resolveSibling("live-keys");

    assertThat(harness.runAsIs("webapi", "pack", keys.toString(), packed.toString()).out())
        .contains("The keys of TESTCONS are in " + packed);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(packed)))
        .isEqualTo("rw-------");
    assertThat(Files.readAllLines(packed)).hasSize(6);
    assertThat(harness.runAsIs("webapi", "pack", keys.toString(), packed.toString()).err())
        .contains("exists and was not changed");
  }

  @Test
  void aFileThatIsMissingOrOpenIsNamed() throws Exception {
    Files.setPosixFilePermissions(
        keys.resolve("dhparam.pem"), PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(verify().err()).contains("dhparam.pem: others may read", "chmod 600");

    Files.delete(keys.resolve("consumer-key"));
    assertThat(verify().err()).contains("consumer-key: no such file; put in it what IBKR showed");
  }

  @Test
  void keysAreNeverReplaced() {
    Harness.Run run = harness.runAsIs("webapi", "keys", keys.toString());

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("name another directory for new ones");
  }
}
