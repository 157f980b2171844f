package io.understudy.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class BrokerMainTest {
  private static final String GOOD =
      "{\"users\": [{\"name\": \"ana\", \"password\": \"pw\", \"accounts\": [\"U1\"]}]}";

  private Path users;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    users = folder.resolve("users.json");
  }

  private Process start(String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(BrokerMain.class.getName());
    command.addAll(List.of("--users", users.toString()));
    command.addAll(List.of(options));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static String firstLine(Process process) throws IOException {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
      return String.valueOf(reader.readLine());
    }
  }

  private void assertRefused(String line, String... options) throws Exception {
    Process process = start(options);
    assertThat(firstLine(process)).isEqualTo(line);
    assertThat(process.waitFor()).isEqualTo(1);
  }

  @Test
  void itSaysWhereItListens() throws Exception {
    Files.writeString(users, GOOD);
    Process process = start();
    try {
      assertThat(firstLine(process)).matches("broker listening on 127\\.0\\.0\\.1:[1-9][0-9]*");
    } finally {
      process.destroy();
      process.waitFor();
    }
  }

  @Test
  void aMissingUsersFileIsNamed() throws Exception {
    assertRefused("there is no file " + users);
  }

  @Test
  void aMistakeInTheUsersFileIsNamed() throws Exception {
    Files.writeString(users, GOOD.replace("pw", ""));

    assertRefused(users + ": users: ana has no password");
  }

  @Test
  void aBusyPortIsNamed() throws Exception {
    Files.writeString(users, GOOD);
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(other.getLocalPort());

      assertRefused("port " + port + " of 127.0.0.1 is in use; choose another", "--port", port);
    }
  }

  @Test
  void itAlsoListensWithTlsForWhoeverTrustsItsKeystore() throws Exception {
    Files.writeString(users, GOOD);
    Path keystore = users.resolveSibling("broker.p12");
    Process process = start("--tls", keystore.toString());
    try (BufferedReader output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
      assertThat(output.readLine()).startsWith("broker listening on ");
      String line = output.readLine();
      assertThat(line).startsWith("broker listening with TLS on 127.0.0.1:");

      KeyStore trusted = KeyStore.getInstance(keystore.toFile(), "simulator".toCharArray());
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      URI page = URI.create("https://" + line.substring(line.lastIndexOf(' ') + 1) + "/sso/Login");
      try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
        assertThat(
                client
                    .send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString())
                    .statusCode())
            .isEqualTo(200);
      }
    } finally {
      process.destroy();
      process.waitFor();
    }
  }
}
