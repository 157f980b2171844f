package io.understudy.node.driver.clientportal;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Sends one request through a relay, so that a start-up cache holds the classes that the first
 * request after a takeover needs.
 */
public final class RelayRehearsal {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

  private RelayRehearsal() {}

  /**
   * Returns when the endpoint has answered.
   *
   * @param certificates the folder in which the driver keeps the certificate that it has made
   */
  public static void run(Path certificates, int port) throws IOException, InterruptedException {
    GatewayCertificate certificate =
        GatewayCertificate.kept(certificates, Instant.now())
            .orElseThrow(() -> new IOException("The node has made no certificate"));
    try (HttpClient client =
        HttpClient.newBuilder().sslContext(certificate.clientContext()).build()) {
      URI address = URI.create("https://127.0.0.1:" + port + "/");
      var _ =
          client.send(
              HttpRequest.newBuilder(address).timeout(ANSWER_MAX).build(),
              BodyHandlers.discarding());
    }
  }
}
