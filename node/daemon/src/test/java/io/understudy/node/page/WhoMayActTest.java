package io.understudy.node.page;

import static io.understudy.node.page.OpenPage.pass;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.testing.TestAuthority.PemFiles;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guards of the HTTP API: passes, certificates, cookies and other sites. */
@SystemTier
class WhoMayActTest {
  private static final String HALT = "POST /api/halt";
  private static final String HOST = "Host: 127.0.0.1:7481";
  private static final String JSON = "Content-Type: application/json";

  @TempDir private Path folder;
  private final FakeNodeControl control = new FakeNodeControl(new ClusterScript().status());
  private OpenPage page;
  private PemFiles anna;

  @BeforeEach
  void open() throws Exception {
    page = new OpenPage(folder, control);
    anna = page.authority.issue("anna", "operator");
  }

  @AfterEach
  void close() {
    page.close();
  }

  /** Written by hand, because the JDK's client does not send a Host of one's choice. */
  private String send(Optional<PemFiles> certificate, String request, String... headers)
      throws IOException {
    String body = "{\"reason\":\"test\"}";
    try (Socket socket = page.context(certificate).getSocketFactory().createSocket()) {
      socket.setSoTimeout(30_000);
      socket.connect(page.address());
      socket
          .getOutputStream()
          .write(
              "%s HTTP/1.1\r\n%s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                  .formatted(request, String.join("\r\n", headers), body.length(), body)
                  .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8).replace("HTTP/1.1 ", "");
    }
  }

  private String with(String token, String request) throws IOException {
    return send(Optional.empty(), request, HOST, JSON, "Authorization: Bearer " + token);
  }

  @Test
  void onlyThePassOfAnOperatorWhoIsNotRevokedActs() throws Exception {
    PemFiles viewer = page.authority.issue("vera", "viewer");
    PemFiles foreign = new TestAuthority(folder, "other").issue("otto", "operator");
    PemFiles expired = page.authority.issue("eve", "operator", Instant.now().minusSeconds(60));
    assertThat(with(OpenPage.TOKEN, HALT)).startsWith("403");
    assertThat(with(pass(viewer), HALT)).startsWith("403");
    assertThat(with(pass(page.own), HALT)).startsWith("403");
    assertThat(with(pass(anna, viewer), HALT)).startsWith("401");
    assertThat(with(pass(foreign), HALT)).startsWith("401");
    assertThat(with(pass(expired), HALT)).startsWith("401");
    assertThat(with("pass1..", HALT)).startsWith("401");
    assertThat(with(pass(anna), "GET /api/halt")).startsWith("405");
    assertThat(with(pass(viewer), "GET /api/status")).contains("\"operator\":null");
    assertThat(control.submitted()).isEmpty();

    assertThat(with(pass(anna), "GET /api/status")).contains("\"operator\":\"anna\"");
    assertThat(with(pass(anna), HALT)).startsWith("202");
    page.revoked.set(ImmutableSet.of(anna.serial()));
    assertThat(with(pass(anna), HALT)).startsWith("401");
    assertThat(control.submitted()).hasSize(1);
  }

  @Test
  void theCookieOfAnOperatorIsReadOnlyAndEndsWithHerCertificate() throws Exception {
    String cookie =
        Pattern.compile("__Host-[^;]+")
            .matcher(with(pass(anna), "POST /api/visit"))
            .results()
            .map(found -> "Cookie: " + found.group())
            .findFirst()
            .orElseThrow();
    assertThat(send(Optional.empty(), "GET /status.json", HOST, cookie)).startsWith("200");
    assertThat(send(Optional.empty(), HALT, HOST, JSON, cookie)).startsWith("403");
    page.revoked.set(ImmutableSet.of(anna.serial()));
    assertThat(send(Optional.empty(), "GET /status.json", HOST, cookie)).startsWith("401");
  }

  /** A browser shows its certificate whichever site makes the request. */
  @Test
  void anotherSiteCannotUseTheCertificateInABrowser() throws Exception {
    Optional<PemFiles> shown = Optional.of(anna);
    for (String origin : new String[] {"https://other.example", "https://127.0.0.1:1", "null"}) {
      assertThat(send(shown, HALT, HOST, JSON, "Origin: " + origin)).startsWith("403");
    }
    assertThat(send(shown, HALT, HOST, "Content-Type: text/plain; application/json"))
        .startsWith("415");
    assertThat(send(shown, HALT, HOST)).startsWith("415");
    assertThat(send(shown, "OPTIONS /api/halt", HOST, "Origin: https://other.example"))
        .startsWith("405")
        .doesNotContainIgnoringCase("access-control");
    String[] renamed = {
      "Host: other.example", "Origin: https://other.example", JSON, "Authorization: Bearer pass1.."
    };
    assertThat(send(shown, HALT, renamed)).startsWith("403").contains("by the node's address");
    assertThat(control.submitted()).isEmpty();

    assertThat(send(shown, HALT, HOST, JSON, "Origin: https://127.0.0.1:7481")).startsWith("202");
    assertThat(send(shown, HALT, "Host: node.example", JSON)).as("a script").startsWith("202");
  }
}
