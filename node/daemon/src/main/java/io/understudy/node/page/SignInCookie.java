package io.understudy.node.page;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cookie of a sign-in. Browsers share cookies among all ports of a host, so its name has the
 * port that the browser uses. Two nodes on one host, or behind two forwarded ports, then keep their
 * cookies apart.
 */
final class SignInCookie {
  /** Browsers keep a cookie with this prefix only when it is secure and belongs to one host. */
  private static final String PREFIX = "__Host-understudy-";

  private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})$");
  private static final SecureRandom RANDOM = new SecureRandom();

  private SignInCookie() {}

  /** A value that cannot be guessed. */
  static String random() {
    byte[] bytes = new byte[32];
    RANDOM.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  static Optional<String> of(HttpHeaders request) {
    String name = name(request);
    return request.getAll(HttpHeaderNames.COOKIE).stream()
        .flatMap(line -> ServerCookieDecoder.STRICT.decodeAll(line).stream())
        .filter(cookie -> cookie.name().equals(name))
        .map(Cookie::value)
        .findFirst();
  }

  static void set(HttpHeaders request, HttpHeaders response, String value) {
    write(request, response, value, ViewerToken.PASS_LASTS);
  }

  static void remove(HttpHeaders request, HttpHeaders response) {
    write(request, response, "", Duration.ZERO);
  }

  private static void write(
      HttpHeaders request, HttpHeaders response, String value, Duration lasts) {
    response.set(
        HttpHeaderNames.SET_COOKIE,
        "%s=%s; Path=/; Max-Age=%d; Secure; HttpOnly; SameSite=Strict"
            .formatted(name(request), value, lasts.toSeconds()));
  }

  private static String name(HttpHeaders request) {
    Matcher port = PORT.matcher(request.get(HttpHeaderNames.HOST, ""));
    return PREFIX + (port.find() ? port.group(1) : "443");
  }
}
