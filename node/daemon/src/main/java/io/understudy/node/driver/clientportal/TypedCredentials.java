package io.understudy.node.driver.clientportal;

import com.google.common.base.CharMatcher;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.Secret;
import java.util.Locale;

/** The user name and the password as a login types them. Masks them in texts about the page. */
final class TypedCredentials {
  private static final String GONE = "[...]";

  private final String username;
  private final Secret password;

  /**
   * @param username is typed in lower case and without blanks around it, as IBKR wants it
   * @param password is typed with its blanks; only a line end after it is removed
   */
  TypedCredentials(Secret username, Secret password) {
    this.username = username.reveal().strip().toLowerCase(Locale.ROOT);
    this.password = password;
  }

  String username() {
    return username;
  }

  String password() {
    return CharMatcher.anyOf("\r\n").trimTrailingFrom(password.reveal());
  }

  /** Masks everything in the text that was typed, or that names a person or an account. */
  String masked(String text) {
    String secret = password();
    // A page shows adjacent blanks as one.
    String shown = CharMatcher.whitespace().trimAndCollapseFrom(secret, ' ');
    String masked = text.replace(secret, GONE);
    return Redaction.page(shown.isEmpty() ? masked : masked.replace(shown, GONE), username);
  }

  /** The same on one line and shortened, for a sentence. */
  String quoted(String text) {
    return PageText.quote(masked(text));
  }
}
