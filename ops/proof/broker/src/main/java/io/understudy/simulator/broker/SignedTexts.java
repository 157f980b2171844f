package io.understudy.simulator.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.simulator.http.HttpRequest;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts over which IBKR accepts the OAuth 1.0a signature of a request. */
final class SignedTexts {
  private SignedTexts() {}

  /**
   * The text of RFC 5849, 3.4.1, and the same without the query. The library ibind signs the
   * latter, and it works at IBKR.
   *
   * @param given the parameters of the header {@code Authorization}, as they stand there
   */
  static List<String> of(HttpRequest request, Map<String, String> given) {
    return List.of(text(request, given, request.query()), text(request, given, Map.of()));
  }

  private static String text(
      HttpRequest request, Map<String, String> given, Map<String, String> query) {
    Stream<String> ofHeader =
        given.entrySet().stream()
            .filter(entry -> !entry.getKey().equals("oauth_signature"))
            .map(entry -> entry.getKey() + "=" + entry.getValue());
    Stream<String> ofQuery =
        query.entrySet().stream()
            .map(entry -> percent(entry.getKey()) + "=" + percent(entry.getValue()));
    String parameters = Stream.concat(ofHeader, ofQuery).sorted().collect(Collectors.joining("&"));
    return request.method() + "&" + percent(address(request)) + "&" + percent(parameters);
  }

  /** The scheme's own port is left out. */
  private static String address(HttpRequest request) {
    String host = request.header("Host").orElse("");
    String origin =
        request.secure()
            ? "https://" + host.replaceFirst(":443$", "")
            : "http://" + host.replaceFirst(":80$", "");
    return origin + request.path();
  }

  private static String percent(String text) {
    return URLEncoder.encode(text, UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }
}
