package io.understudy.node.driver.endpoint;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Reads the target of a request: its path and query. Pure. */
final class Targets {
  static final String API = "/v1/api/";

  /** IBKR serves the same pages under this older name. */
  private static final Pattern ALIAS = Pattern.compile("^/v1/portal(?=/|$)");

  private static final Pattern ORIGIN = Pattern.compile("^(?i)https?://[^/?]*/?");
  private static final CharMatcher PLAIN =
      CharMatcher.inRange('a', 'z')
          .or(CharMatcher.inRange('A', 'Z'))
          .or(CharMatcher.inRange('0', '9'))
          .or(CharMatcher.anyOf("-._~!$&'()*+,;=:@/?"));

  private Targets() {}

  /**
   * The target as a valid path and query. Many clients leave characters such as {@code |} as they
   * are, so these are escaped. A host in front is dropped.
   *
   * @param typed one character for each byte
   */
  static String escaped(String typed) {
    String target = ORIGIN.matcher(typed).replaceFirst("/");
    StringBuilder valid = new StringBuilder(target.startsWith("/") ? "" : "/");
    boolean inQuery = false;
    for (int i = 0; i < target.length(); i++) {
      char next = target.charAt(i);
      inQuery |= next == '?';
      if (PLAIN.matches(next) || isEscape(target, i) || (inQuery && "[]".indexOf(next) >= 0)) {
        valid.append(next);
      } else {
        valid.append('%').append(HexFormat.of().withUpperCase().toHexDigits((byte) next));
      }
    }
    return valid.toString();
  }

  private static boolean isEscape(String target, int at) {
    return target.charAt(at) == '%'
        && at + 2 < target.length()
        && HexFormat.isHexDigit(target.charAt(at + 1))
        && HexFormat.isHexDigit(target.charAt(at + 2));
  }

  /**
   * The page that IBKR may take a target for, however it was typed: without query, escapes, path
   * parameters, dot segments and extra slashes, and with {@code /v1/api} for {@code /v1/portal}.
   *
   * @param target valid, see {@link #escaped}
   */
  static String page(String target) {
    Deque<String> segments = new ArrayDeque<>();
    for (String typed : Splitter.on('/').split(URI.create("//host" + target).getPath())) {
      String segment = typed.contains(";") ? typed.substring(0, typed.indexOf(';')) : typed;
      switch (segment) {
        case "", "." -> {}
        case ".." -> segments.pollLast();
        default -> segments.add(segment);
      }
    }
    return ALIAS.matcher("/" + String.join("/", segments)).replaceFirst("/v1/api");
  }
}
