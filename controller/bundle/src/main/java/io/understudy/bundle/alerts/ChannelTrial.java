package io.understudy.bundle.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.ExpectedSocket;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Sends one message through each channel of a node. A second Alertmanager does that, with the
 * configuration of the one that runs. Only its debug log says what became of each message, and a
 * failure there does not stop the heartbeat.
 *
 * @param root the top of the node's files
 * @param patience how long a channel may take; Alertmanager allows 10 s at least
 */
public record ChannelTrial(HostManifest host, Path root, Duration patience) {
  /** Where the second Alertmanager listens. A node's firewall keeps other users from it. */
  public static final String ADDRESS = "127.0.74.93";

  private static final String FILLED_IN = "run/understudy-alertmanager/alertmanager.yml";
  private static final String AS_RENDERED =
      "run/credentials/understudy-alertmanager.service/alertmanager.yml";
  private static final Duration START_MAX = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(100);

  /**
   * What became of one message.
   *
   * @param failure Alertmanager's reason, without addresses; empty if the service has accepted it
   */
  public record Delivery(String channel, Optional<String> failure) {}

  /**
   * Waits for all channels.
   *
   * @throws IOException with a sentence, if nothing was sent
   */
  public ImmutableList<Delivery> run() throws IOException, InterruptedException {
    requireRunning(ExpectedSocket.ALERTMANAGER);
    requireRunning(ExpectedSocket.PROMETHEUS);
    Path file = root.resolve(Files.exists(root.resolve(FILLED_IN)) ? FILLED_IN : AS_RENDERED);
    if (!Files.isReadable(file)) {
      throw new IOException(file + " cannot be read");
    }
    Path storage = Files.createTempDirectory("understudy-alerts-");
    try {
      return send(Files.readString(file), storage);
    } finally {
      MoreFiles.deleteRecursively(storage, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** A test that arrives must not hide that no real alert would. */
  private void requireRunning(String program) throws IOException, InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    for (ExpectedSocket socket : host.sockets()) {
      if (socket.program().equals(program)
          && !succeeds(
              request(socket.address(), socket.port(), "/-/ready"),
              () -> System.nanoTime() - end < 0)) {
        throw new IOException(program + " does not answer, so this node sends no alerts");
      }
    }
  }

  private ImmutableList<Delivery> send(String config, Path storage)
      throws IOException, InterruptedException {
    Deliveries deliveries = new Deliveries(config);
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral(ADDRESS))) {
      port = free.getLocalPort();
    }
    Process process = start(port, storage);
    try (BufferedReader log = process.inputReader(UTF_8)) {
      try (Writer input = process.outputWriter(UTF_8)) {
        input.write(config.replaceFirst("(?ms)^route:$.*?(?=^receivers:$)", routeTo(deliveries)));
      }
      HttpRequest.Builder alert =
          request(ADDRESS, port, "/api/v2/alerts")
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(alert()));
      if (!succeeds(alert, process::isAlive)) {
        throw new IOException("the Alertmanager for the test did not start");
      }
      Iterator<String> lines = log.lines().iterator();
      while (!deliveries.complete() && lines.hasNext()) {
        deliveries.read(lines.next());
      }
      return deliveries.results();
    } finally {
      process.destroy();
      var _ = process.waitFor();
    }
  }

  private String alert() {
    return """
    [{"labels": {"alertname": "Test", "severity": "critical", "cluster": "%1$s"},
      "annotations": {"summary": "This is a test of the alerts of cluster %1$s",
        "description": "An operator has sent it from node %2$s. There is nothing to do.",
        "runbook_url": "docs/operate/alerts.md"}}]
    """
        .formatted(host.cluster(), host.host());
  }

  /** With {@code timeout}, it also ends if this program is killed. No file gets the secrets. */
  private Process start(int port, Path storage) throws IOException {
    return new ProcessBuilder(
            "timeout",
            "--foreground",
            "--kill-after=5",
            Long.toString(START_MAX.plus(patience).toSeconds()),
            "/usr/bin/prometheus-alertmanager",
            "--config.file=/dev/stdin",
            "--storage.path=" + storage,
            "--web.listen-address=" + ADDRESS + ":" + port,
            "--cluster.listen-address=",
            "--log.level=debug",
            "--log.format=json")
        .redirectErrorStream(true)
        .start();
  }

  /** Alertmanager gives up a delivery, and logs why, when the group's interval is over. */
  private String routeTo(Deliveries deliveries) {
    return """
    route:
      receiver: people
      group_by: [alertname, cluster]
      group_wait: 0s
      group_interval: %ds
      routes: [%s]
    """
        .formatted(
            patience.toSeconds(),
            deliveries
                .receivers()
                .map(name -> "{receiver: " + name + ", continue: true}")
                .collect(joining(", ")));
  }

  private HttpRequest.Builder request(String address, int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address + ":" + port + path))
        .version(HttpClient.Version.HTTP_1_1)
        .timeout(patience);
  }

  private static boolean succeeds(HttpRequest.Builder request, BooleanSupplier mayRepeat)
      throws InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      do {
        try {
          if (client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode()
              == 200) {
            return true;
          }
        } catch (IOException _) {
          // It may still be starting.
        }
        Thread.sleep(POLL);
      } while (mayRepeat.getAsBoolean());
      return false;
    }
  }
}
