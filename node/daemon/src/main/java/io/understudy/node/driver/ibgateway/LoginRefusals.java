package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the program's windows say of a login that failed. */
final class LoginRefusals {
  /** More than it says, as others found necessary. */
  private static final Duration LOCK_MARGIN = Duration.ofSeconds(3);

  private static final Pattern SPAN =
      Pattern.compile("(\\d{1,4}) (second|minute|hour)", Pattern.CASE_INSENSITIVE);

  /** No further login can succeed. */
  private static final Pattern BARRED =
      Pattern.compile("password has expired|\\b(is|been) (temporarily )?locked");

  private static final Pattern ADVANCE_WARNING = Pattern.compile("will expire|expires in");
  private static final Pattern PASSWORD = Pattern.compile("password");
  private static final Pattern MODE = Pattern.compile("multiple paper trading users|login mode");

  /** docs/development/ibkr.md names the source of each. */
  private static final Pattern SERVER_FAULT =
      Pattern.compile("server disconnected|server error|not currently available");

  private static final Pattern STILL_CONNECTING =
      Pattern.compile("attempt \\d+: connecting to server");

  private final SecondFactorKind secondFactor;
  private final UnaryOperator<String> withoutUser;

  LoginRefusals(SecondFactorKind secondFactor, UnaryOperator<String> withoutUser) {
    this.secondFactor = secondFactor;
    this.withoutUser = withoutUser;
  }

  /**
   * The result that a window stands for; empty when it says nothing of the kind.
   *
   * @param codeSubmitted whether a one-time code may be what was refused
   */
  Optional<LoginResult> of(ShownWindow window, boolean codeSubmitted, Instant now) {
    return switch (window.kind()) {
      case LOGIN_FAILED, CONNECTION_FAILED, SERVER_AWAY ->
          Optional.of(byReason(window, codeSubmitted));
      // The program would submit the password again, which no ledger could count.
      case CONNECTING ->
          Optional.of(window).filter(it -> says(it, SERVER_FAULT)).map(LoginRefusals::serverFault);
      case TOO_MANY_ATTEMPTS -> Optional.of(lockedOut(window, now));
      case PASSKEY_REQUIRED ->
          Optional.of(
              LoginResult.of(
                  Kind.FACTOR_UNSUPPORTED,
                  "IBKR asks for a passkey, which this IB Gateway cannot use: install the current"
                      + " version for amd64 and set second-factor: passkey, or use the driver"
                      + " web-api"));
      case VERSION_REFUSED ->
          Optional.of(LoginResult.of(Kind.VERSION_REFUSED, Announcements.REFUSAL));
      case SECURITY_CARD -> Optional.of(unsupported("a security card"));
      case API_UNSUPPORTED ->
          Optional.of(
              LoginResult.of(
                  Kind.WRONG_MODE, "IBKR does not offer the API to this user: " + window.words()));
      default -> Optional.empty();
    };
  }

  /**
   * Replaces a failure by the password notice that preceded it. The same window warns of a password
   * that will expire, and refuses one that has expired or a username that is locked. Not all of its
   * texts are known, so it never ends a login by itself.
   *
   * @param seen the login's windows. One may be reported before it has its text, and proves nothing
   *     without one
   */
  LoginResult explained(LoginResult result, List<ShownWindow> seen) {
    Verdict verdict = result.kind().verdict();
    if (verdict != Verdict.REFUSED && verdict != Verdict.UNKNOWN) {
      return result;
    }
    // An unknown text may be a mere warning, and a lock would then stop trading until morning.
    boolean hasOtherCause = result.cause() == LoginCause.IBKR || result.cause() == LoginCause.NODE;
    return seen.reversed().stream()
        .filter(window -> window.kind() == ShownWindow.Kind.PASSWORD_NOTICE)
        .findFirst()
        .filter(notice -> !notice.text().isEmpty())
        .filter(notice -> says(notice, BARRED) || !(hasOtherCause || says(notice, ADVANCE_WARNING)))
        .map(this::barred)
        .orElse(result);
  }

  /** A lock without an end is in the ledger, so it binds all nodes until an operator unlocks. */
  private LoginResult barred(ShownWindow window) {
    return LoginResult.of(
        Kind.LOCKED_OUT, "The login was refused with " + withoutUser.apply(window.words()));
  }

  /** The same titles and beginnings stand before a wrong password and before a server fault. */
  private LoginResult byReason(ShownWindow window, boolean codeSubmitted) {
    if (says(window, BARRED)) {
      return barred(window);
    }
    if (says(window, MODE)) {
      return LoginResult.of(
          Kind.WRONG_MODE, "The username does not match the gateway's mode: " + window.words());
    }
    if (says(window, PASSWORD)) {
      return LoginResult.of(
          Kind.CREDENTIALS_REFUSED, "IBKR refused username or password (" + window.words() + ")");
    }
    if (says(window, SERVER_FAULT)) {
      return serverFault(window);
    }
    return codeSubmitted
        ? LoginResult.of(Kind.CODE_REFUSED, "IBKR refused the one-time code: " + window.words())
        : LoginResult.of(
            Kind.NO_ANSWER, "The login failed for an unknown reason: " + window.words());
  }

  /** When the time is over: the server fault, if the program has kept trying to connect. */
  static Optional<LoginResult> neverConnected(ShownWindow window) {
    return Optional.of(window)
        .filter(it -> says(it, STILL_CONNECTING))
        .map(LoginRefusals::serverFault);
  }

  private static LoginResult serverFault(ShownWindow window) {
    return LoginResult.of(
        Kind.SERVER_FAULT, "IBKR's server is not accepting logins: " + window.words());
  }

  private static boolean says(ShownWindow window, Pattern words) {
    return words.matcher((window.title() + " " + window.text()).toLowerCase(Locale.ROOT)).find();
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

  static LoginResult passkeyNotConfigured() {
    return LoginResult.of(
        Kind.FACTOR_UNSUPPORTED,
        "IB Gateway asks for a passkey: set second-factor: passkey, which is experimental, or use"
            + " the driver web-api");
  }

  /** "Please wait 4 minutes & 47 seconds before attempting to re-login again." */
  private LoginResult lockedOut(ShownWindow window, Instant now) {
    Duration wait = Duration.ZERO;
    Matcher span = SPAN.matcher(window.text());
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
            + until.map(end -> " until " + end).orElse("")
            + ": "
            + withoutUser.apply(window.words()),
        until);
  }
}
