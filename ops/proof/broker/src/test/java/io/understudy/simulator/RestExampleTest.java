package io.understudy.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.simulator.FakeRelay.Mode;
import io.understudy.simulator.http.HttpListener;
import io.understudy.simulator.http.HttpResponse;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's Python program for REST. Only its addresses and its authority are replaced. */
@Timeout(120)
@SystemTier
final class RestExampleTest {
  private static final String KEYS = "keys.p12";

  @BeforeAll
  static void pythonIsInstalled() throws InterruptedException {
    assumeTrue(
        Example.succeeds("python3", "--version"),
        "skipped without Python: apt-get install python3");
  }

  @IndependentTest
  void itOutlastsATakeoverAndWaitsForASlowAnswer(@TempDir Path folder) throws Exception {
    HttpResponse slow = HttpResponse.text(200, "[\"U1234567\"]").delayedBy(Duration.ofSeconds(2));
    try (HttpListener server = answering(folder, HttpResponse.text(503, "not yet"), slow);
        FakeRelay first = new FakeRelay(server.port(), Mode.SILENT);
        FakeRelay second = new FakeRelay(server.port(), Mode.RESETTING);
        Example example = start(folder, first, second)) {
      second.awaitAttempts(example);
      second.set(Mode.PASSING);

      example.awaitOutput("not yet", "['U1234567']");
      assertThat(example.awaitExit()).isZero();
    }
  }

  @IndependentTest
  void itEndsAtAFinalRefusal(@TempDir Path folder) throws Exception {
    try (HttpListener server = answering(folder, HttpResponse.text(401, "wrong token"));
        FakeRelay relay = new FakeRelay(server.port(), Mode.PASSING);
        Example example = start(folder, relay, relay)) {
      example.awaitOutput("401", "wrong token");
      assertThat(example.awaitExit()).isNotZero();
    }
  }

  private static HttpListener answering(Path folder, HttpResponse... answers) throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    Queue<HttpResponse> remaining = new ConcurrentLinkedQueue<>(List.of(answers));
    return HttpListener.open(
        new InetSocketAddress(host, 0),
        Optional.of(TlsIdentity.open(folder.resolve(KEYS), host)),
        _ -> remaining.remove());
  }

  private static Example start(Path folder, FakeRelay first, FakeRelay second)
      throws IOException, GeneralSecurityException {
    byte[] certificate =
        KeyStore.getInstance(folder.resolve(KEYS).toFile(), "simulator".toCharArray())
            .getCertificate("broker")
            .getEncoded();
    String encoded = Base64.getMimeEncoder(64, "\n".getBytes(UTF_8)).encodeToString(certificate);
    Path authority =
        Files.writeString(
            folder.resolve("authority.crt"),
            "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
    String source =
        Example.source("http.client", first, second)
            .replace("/etc/understudy/tls/authority.crt", authority.toString());
    return new Example(Example.python(), source, folder);
  }
}
