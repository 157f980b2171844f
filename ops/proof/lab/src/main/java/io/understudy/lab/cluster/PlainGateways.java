package io.understudy.lab.cluster;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Probe;
import io.understudy.lab.process.Waiting;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What a user runs without Understudy: on one machine, IB Gateway with a login tool, or the Client
 * Portal Gateway with a script that logs it in. They have a simulated broker of their own, and no
 * second factor. One thread.
 */
public final class PlainGateways {
  private static final String PORTAL_MAIN = "ibgroup.web.core.clientportal.gw.GatewayStart";
  private static final String KEYSTORE_PASSWORD = "lab-keystore";
  private static final Duration CALL_LIMIT = Duration.ofSeconds(30);

  private final LabProcesses processes;
  private final Host host;
  private final Path directory;
  private final ImmutableMap<Driver, Integer> ports;
  private final LabSecrets secrets;
  private final Identity identity;
  private final SimulatedBroker broker;
  private final List<LabProcess> running = new ArrayList<>();

  /** Starts the broker, and no gateway yet. */
  public PlainGateways(LabCluster cluster, Host host) {
    this.processes = cluster.processes();
    this.host = host;
    this.directory = PrivateFiles.directory(cluster.directory().resolve(host.name()));
    this.ports =
        Maps.toMap(
            cluster.settings().drivers().stream().map(PlainGateways::counterpart).iterator(),
            _ -> FreePorts.next());
    this.secrets =
        LabSecrets.write(
            directory.resolve("secrets"),
            ports.size(),
            LabSettings.SecondFactor.NONE,
            new SecureRandom());
    this.identity =
        Pki.create("one-machine")
            .issue(directory, host.name(), Pki.Role.NODE, LabWorld.VALIDITY, host);
    this.broker =
        SimulatedBroker.launch(
            processes,
            cluster.settings().broker(),
            Installation.find(),
            directory,
            LabPositions.users(secrets, ports.size()));
    broker.awaitReady();
  }

  /** The gateway that a program of that driver uses here. REST always has IBKR's program. */
  public static Driver counterpart(Driver driver) {
    return driver.speaksTws() ? Driver.IB_GATEWAY : Driver.CLIENT_PORTAL;
  }

  public Host host() {
    return host;
  }

  public SimulatedBroker broker() {
    return broker;
  }

  public ImmutableList<Driver> gateways() {
    return ports.keySet().asList();
  }

  public int port(Driver gateway) {
    return Objects.requireNonNull(ports.get(gateway));
  }

  public String user(Driver gateway) {
    return LabCluster.user(gateways().indexOf(gateway));
  }

  /** As the machine does at its boot. */
  public void start() {
    for (Driver gateway : gateways()) {
      running.add(
          processes.start(
              "the " + gateway + " program of one machine",
              host,
              gateway.speaksTws() ? toolCommand() : portalCommand(),
              directory.resolve(gateway + ".log")));
    }
    if (ports.containsKey(Driver.CLIENT_PORTAL)) {
      logInPortal();
    }
  }

  /** As the machine does at its shutdown. */
  public void stop() {
    running.forEach(gateway -> {
      var _ = gateway.stop(CALL_LIMIT);
    });
    running.clear();
  }

  private ImmutableList<String> toolCommand() {
    return ImmutableList.<String>builder()
        .add("env", "TWS_USERID=" + user(Driver.IB_GATEWAY), "TRADING_MODE=live")
        .add("TWS_PASSWORD_FILE=" + secrets.passwordFile())
        .add("EXISTING_SESSION_DETECTED_ACTION=primary")
        .add("SIMULATOR_BROKER=" + broker.uri(), "SIMULATOR_NAME=" + name(Driver.IB_GATEWAY))
        .add("SIMULATOR_PORT=" + port(Driver.IB_GATEWAY))
        .addAll(java().main(OwnGateway.MAIN))
        .build();
  }

  private ImmutableList<String> portalCommand() {
    Path keystore = identity.writeKeyStore(directory.resolve("portal.p12"), KEYSTORE_PASSWORD);
    Path conf =
        PrivateFiles.write(
            directory.resolve("conf.yaml"),
            """
            proxyRemoteSsl: false
            proxyRemoteHost: "%s"
            listenPort: %d
            listenSsl: true
            sslCert: "%s"
            sslPwd: "%s"
            authDelay: 3000
            """
                .formatted(broker.uri(), port(Driver.CLIENT_PORTAL), keystore, KEYSTORE_PASSWORD));
    return ImmutableList.<String>builder()
        .add("env", "--chdir=" + directory)
        .addAll(
            java("-Dsimulator.gateway.name=" + name(Driver.CLIENT_PORTAL))
                .main(PORTAL_MAIN, "--conf", conf.toString()))
        .build();
  }

  private String name(Driver gateway) {
    return host.name() + "/" + gateway;
  }

  private static JavaCommand java(String... options) {
    Installation installation = Installation.find();
    return JavaCommand.of(options)
        .with(ImmutableList.of("-Xmx128m"))
        .classPath(installation.classPath(Installation.BROKER));
  }

  private void logInPortal() {
    running
        .get(gateways().indexOf(Driver.CLIENT_PORTAL))
        .awaitReady(Waiting.PATIENCE, () -> Probe.listens(host, port(Driver.CLIENT_PORTAL)));
    try (HttpClient browser =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(identity.sslContext())
            .build()) {
      String credentials =
          "ACTION=LOGIN&paper=false&user=%s&password=%s"
              .formatted(user(Driver.CLIENT_PORTAL), secrets.password());
      String answer = post(browser, "/sso/Authenticator", credentials);
      String id = new JsonMapper().readTree(answer).path("loginId").asText();
      String page = post(browser, "/sso/Dispatcher", "loginId=" + id);
      if (!page.contains("Client login succeeds")) {
        throw new LabException("The login on one machine failed: " + answer + " " + page);
      }
    } catch (IOException e) {
      throw new LabException("The login on one machine failed: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("Interrupted", e);
    }
  }

  private String post(HttpClient browser, String path, String form)
      throws IOException, InterruptedException {
    URI page = URI.create("https://" + host.address() + ":" + port(Driver.CLIENT_PORTAL) + path);
    HttpRequest request =
        HttpRequest.newBuilder(page)
            .timeout(CALL_LIMIT)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    return browser.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
