package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.program.Redaction;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the login page's words mean. Pure. */
final class PageText {
  static final String SUCCESS = "Client login succeeds";

  private static final String PASSWORD_REFUSED = "IBKR refused username or password";
  private static final String CODE_REFUSED =
      "IBKR refused the one-time code: check this machine's clock";

  private record Phrase(Pattern pattern, LoginResult.Kind kind, String meaning) {
    static Phrase of(String pattern, LoginResult.Kind kind, String meaning) {
      return new Phrase(Pattern.compile(pattern), kind, meaning);
    }
  }

  /** In this order: a text about a lock also mentions failed logins. */
  private static final ImmutableList<Phrase> PHRASES =
      ImmutableList.of(
          Phrase.of(
              "\\blocked|too many (failed|login|attempts)|too many .{0,20}attempts",
              LoginResult.Kind.LOCKED_OUT,
              "IBKR has locked this username"),
          Phrase.of(
              "correct login mode|account mode",
              LoginResult.Kind.WRONG_MODE,
              "IBKR says that this username does not belong to the chosen mode: correct the"
                  + " username or the gateway's mode"),
          Phrase.of(
              "notification .{0,20}(expired|timed out|denied|rejected)",
              LoginResult.Kind.SECOND_FACTOR_MISSED,
              "Nobody confirmed the notification in time"),
          Phrase.of(
              "(incorrect|invalid|wrong) (security |authentication |one-time )?code",
              LoginResult.Kind.CODE_REFUSED,
              CODE_REFUSED),
          Phrase.of(
              "(invalid|incorrect|wrong) (username|user name|password|credentials)"
                  + "|username or password",
              LoginResult.Kind.CREDENTIALS_REFUSED,
              PASSWORD_REFUSED),
          // The only server fault that has a source; docs/development/ibkr.md names it.
          Phrase.of(
              "network connectivity error|unable to reach server",
              LoginResult.Kind.SERVER_FAULT,
              "The page could not reach IBKR"),
          Phrase.of(
              "^failed$|login failed|authentication failed",
              LoginResult.Kind.CREDENTIALS_REFUSED,
              PASSWORD_REFUSED),
          Phrase.of(
              "maintenance|server restart|servers? not ready|not available|unavailable"
                  + "|login has expired",
              LoginResult.Kind.NO_ANSWER,
              "IBKR accepts no logins at the moment"));

  /** Texts that usually refer to the password, but may also follow a one-time code. */
  private static final Pattern VAGUE =
      Pattern.compile("^failed$|login failed|authentication failed");

  private static final Pattern AWAY =
      Pattern.compile(
          "server restart|servers? not ready|maintenance|unavailable|bad gateway|gateway time-?out"
              + "|internal server error|err_[a-z_]+");

  private static final int QUOTE_LENGTH_MAX = 120;

  /** Separators, controls and invisible characters. */
  private static final Pattern UNPRINTED = Pattern.compile("[\\p{C}\\p{Z}]+");

  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{4}-\\d{2}-\\d{2})[T ](\\d{2}:\\d{2}(?::\\d{2})?)(?:\\.\\d+)?\\s?(Z|UTC|GMT)?");
  private static final Pattern SPAN =
      Pattern.compile("(?:in|for|after) (\\d{1,4}) (second|minute|hour|day)");
  private static final ZoneId IBKR_ZONE = ZoneId.of("America/New_York");

  private PageText() {}

  /** The result that an error text stands for; empty when the words are not known. */
  static Optional<LoginResult> verdict(String text, Instant now) {
    String lower = text.strip().toLowerCase(Locale.ROOT);
    return PHRASES.stream()
        .filter(phrase -> phrase.pattern().matcher(lower).find())
        .findFirst()
        .map(phrase -> result(phrase, text, now));
  }

  /** The same for a text that followed a one-time code. */
  static Optional<LoginResult> verdictOnCode(String text, Instant now) {
    return verdict(text, now)
        .map(result ->
            result.kind() == LoginResult.Kind.CREDENTIALS_REFUSED
                    && VAGUE.matcher(text.strip().toLowerCase(Locale.ROOT)).find()
                ? LoginResult.of(LoginResult.Kind.CODE_REFUSED, CODE_REFUSED)
                : result);
  }

  /** What the page says, on one line, cut, and with people, accounts and codes masked. */
  static String quote(String text) {
    String line = UNPRINTED.matcher(Redaction.page(text)).replaceAll(" ").strip();
    return line.length() <= QUOTE_LENGTH_MAX ? line : line.substring(0, QUOTE_LENGTH_MAX) + "...";
  }

  /** Whether a page without a form says that IBKR or the gateway is away for a while. */
  static boolean saysAway(String text) {
    return AWAY.matcher(text.toLowerCase(Locale.ROOT)).find();
  }

  /** Whether the page names one of Chromium's network errors. */
  static boolean isBrowsersError(String text) {
    return text.contains("ERR_");
  }

  /** Whether a page without a form refuses this address for its many requests. */
  static boolean saysTooMany(String text) {
    return text.toLowerCase(Locale.ROOT).contains("too many requests");
  }

  private static LoginResult result(Phrase phrase, String text, Instant now) {
    if (phrase.kind() == LoginResult.Kind.SERVER_FAULT) {
      // Only the known words, since the rest of the text might repeat what was typed.
      Matcher known = phrase.pattern().matcher(text.toLowerCase(Locale.ROOT));
      String words = known.results().map(MatchResult::group).collect(Collectors.joining(" ... "));
      return LoginResult.of(phrase.kind(), phrase.meaning() + " (\"" + words + "\")");
    }
    if (phrase.kind() == LoginResult.Kind.NO_ANSWER) {
      return LoginResult.of(phrase.kind(), phrase.meaning()).causedBy(LoginCause.IBKR);
    }
    if (phrase.kind() != LoginResult.Kind.LOCKED_OUT) {
      return LoginResult.of(phrase.kind(), phrase.meaning());
    }
    Optional<Instant> until = lockEnd(text, now);
    return new LoginResult(
        phrase.kind(), phrase.meaning() + until.map(end -> " until " + end).orElse(""), until);
  }

  private static Optional<Instant> lockEnd(String text, Instant now) {
    Matcher date = DATE.matcher(text);
    if (date.find()) {
      try {
        LocalDateTime local = LocalDateTime.parse(date.group(1) + "T" + date.group(2));
        // Without a zone it is IBKR's own, which is also the later reading.
        return Optional.of(
            local.atZone(date.group(3) == null ? IBKR_ZONE : ZoneOffset.UTC).toInstant());
      } catch (DateTimeException _) {
        return Optional.empty();
      }
    }
    Matcher span = SPAN.matcher(text.toLowerCase(Locale.ROOT));
    return span.find() ? Optional.of(now.plus(length(span))) : Optional.empty();
  }

  private static Duration length(Matcher span) {
    long count = Long.parseLong(span.group(1));
    return switch (span.group(2)) {
      case "second" -> Duration.ofSeconds(count);
      case "minute" -> Duration.ofMinutes(count);
      case "hour" -> Duration.ofHours(count);
      default -> Duration.ofDays(count);
    };
  }
}
