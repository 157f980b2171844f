package io.understudy.node.driver.endpoint;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes changed copies of the JDK's immutable headers, whose names ignore case. */
final class Headers {
  static final HttpHeaders NONE = HttpHeaders.of(Map.of(), (_, _) -> true);

  private static final ImmutableSet<String> OF_ONE_CONNECTION =
      ImmutableSet.of(
          "connection",
          "http2-settings",
          "keep-alive",
          "proxy-connection",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade");

  private Headers() {}

  /** Without those that concern one connection. */
  static HttpHeaders endToEnd(Map<String, List<String>> fields) {
    return HttpHeaders.of(
        fields, (name, _) -> !OF_ONE_CONNECTION.contains(Ascii.toLowerCase(name)));
  }

  static HttpHeaders with(HttpHeaders headers, String name, String value) {
    Map<String, List<String>> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    copy.putAll(headers.map());
    copy.put(name, List.of(value));
    return HttpHeaders.of(copy, (_, _) -> true);
  }

  static HttpHeaders without(HttpHeaders headers, String name) {
    return HttpHeaders.of(headers.map(), (each, _) -> !each.equalsIgnoreCase(name));
  }
}
