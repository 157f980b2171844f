package io.understudy.node.driver.totp;

import com.google.common.base.CharMatcher;
import java.util.Locale;
import java.util.Optional;

/** The issuer that an authenticator names for its codes. */
final class Issuer {
  private static final int SHOWN_MAX = 40;

  private Issuer() {}

  static boolean isIbkr(String name) {
    String words = name.toLowerCase(Locale.ROOT);
    return words.contains("ibkr") || words.contains("interactive brokers");
  }

  /** A remark about a secret of another issuer; empty if the name is IBKR's or missing. */
  static Optional<String> doubt(String name) {
    return name.isBlank() || isIbkr(name)
        ? Optional.empty()
        : Optional.of("it was issued by " + shown(name) + ", according to its label");
  }

  /** In quotes, and safe for a terminal. */
  static String shown(String name) {
    String printable = CharMatcher.javaIsoControl().replaceFrom(name, '?');
    return "'"
        + (printable.length() > SHOWN_MAX ? printable.substring(0, SHOWN_MAX) + "…" : printable)
        + "'";
  }
}
