package io.understudy.simulator.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.simulator.http.Headers;
import io.understudy.simulator.http.HttpRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SignedTextsTest {
  private static List<String> texts(String host, boolean secure) {
    Headers headers = new Headers();
    headers.set("Host", host);
    return SignedTexts.of(
        new HttpRequest(
            "GET", "/a?b=1,2", headers, new byte[0], InetAddress.getLoopbackAddress(), 1, secure),
        Map.of("oauth_token", "t", "oauth_signature", "s"));
  }

  @Test
  void theQueryMayBeSignedOrLeftOut() {
    assertThat(texts("localhost:8080", false))
        .containsExactly(
            "GET&http%3A%2F%2Flocalhost%3A8080%2Fa&b%3D1%252C2%26oauth_token%3Dt",
            "GET&http%3A%2F%2Flocalhost%3A8080%2Fa&oauth_token%3Dt");
  }

  @Test
  void overTlsTheAddressBeginsWithHttps() {
    assertThat(texts("localhost:443", true).getFirst())
        .startsWith("GET&https%3A%2F%2Flocalhost%2Fa&");
  }
}
