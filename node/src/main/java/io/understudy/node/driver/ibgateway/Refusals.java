package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.SecondFactorKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the program's windows say of a login that failed. */
final class Refusals {
  /** More than it says, as others found necessary. */
  private static final Duration LOCK_MARGIN = Duration.ofSeconds(3);

  private static final Pattern SPAN =
      Pattern.compile("(\\d{1,4}) (second|minute|hour)", Pattern.CASE_INSENSITIVE);

  private final SecondFactorKind secondFactor;

  Refusals(SecondFactorKind secondFactor) {
    this.secondFactor = secondFactor;
  }

  /**
   * The result that a window stands for; empty when it says nothing of the kind.
   *
   * @param codeSubmitted whether a one-time code may be what was refused
   */
  Optional<LoginResult> of(Shown window, boolean codeSubmitted, Instant now) {
    return switch (window.kind()) {
      case LOGIN_FAILED ->
          Optional.of(
              codeSubmitted && !window.words().toLowerCase(Locale.ROOT).contains("password")
                  ? LoginResult.of(
                      Kind.CODE_REFUSED, "IBKR refused the one-time code: " + window.words())
                  : LoginResult.of(
                      Kind.CREDENTIALS_REFUSED,
                      "IBKR refused username or password (" + window.words() + ")"));
      case TOO_MANY_ATTEMPTS -> Optional.of(lockedOut(window.text(), now));
      case CONNECTION_FAILED, SERVER_AWAY ->
          Optional.of(
              LoginResult.of(Kind.NO_ANSWER, "IB Gateway could not reach IBKR: " + window.words()));
      case PASSKEY_REQUIRED -> Optional.of(unsupported("a passkey"));
      case SECURITY_CARD -> Optional.of(unsupported("a security card"));
      case API_UNSUPPORTED ->
          Optional.of(
              LoginResult.of(Kind.WRONG_MODE, "IBKR offers this user no API: " + window.words()));
      default -> Optional.empty();
    };
  }

  LoginResult unsupported(String factor) {
    return LoginResult.of(
        Kind.FACTOR_UNSUPPORTED,
        "IB Gateway asks for "
            + factor
            + ", and second factor '"
            + secondFactor.name().toLowerCase(Locale.ROOT)
            + "' is configured: enrol the Mobile Authenticator App alone, or correct"
            + " second-factor");
  }

  /** "Please wait 4 minutes & 47 seconds before attempting to re-login again." */
  static LoginResult lockedOut(String text, Instant now) {
    Duration wait = Duration.ZERO;
    Matcher span = SPAN.matcher(text);
    while (span.find()) {
      long count = Long.parseLong(span.group(1));
      wait =
          wait.plus(
              switch (span.group(2).toLowerCase(Locale.ROOT)) {
                case "second" -> Duration.ofSeconds(count);
                case "minute" -> Duration.ofMinutes(count);
                default -> Duration.ofHours(count);
              });
    }
    Optional<Instant> until =
        wait.isZero() ? Optional.empty() : Optional.of(now.plus(wait).plus(LOCK_MARGIN));
    return new LoginResult(
        Kind.LOCKED_OUT,
        "IBKR has locked this username after too many failed logins"
            + until.map(end -> " until " + end).orElse(""),
        until);
  }
}
