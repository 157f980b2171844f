package io.understudy.simulator.broker;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tokens with which IB Gateway logs in after its daily restart without a second factor. They
 * expire on the first Sunday after the whole login, at 01:00 in New York. Guarded by the broker's
 * lock.
 */
final class RestartTokens {
  private static final int TOKENS_MAX = 1_000;
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
  private static final LocalTime EXPIRY = LocalTime.of(1, 0);

  private record Token(User user, Instant login) {}

  private final Map<String, Token> tokens = new LinkedHashMap<>();
  private final Map<User, Instant> logins = new LinkedHashMap<>();
  private final Set<User> loginDue = new HashSet<>();

  String issue(User user, Instant now) {
    if (tokens.size() >= TOKENS_MAX) {
      tokens.clear();
    }
    String token = Challenge.randomHex(16);
    tokens.put(token, new Token(user, logins.getOrDefault(user, now)));
    return token;
  }

  /** No token of the user is good until the next whole login. */
  void endWeek(User user) {
    loginDue.add(user);
  }

  void loggedIn(User user, Instant now) {
    logins.put(user, now);
    if (loginDue.remove(user)) {
      tokens.values().removeIf(token -> token.user() == user);
    }
  }

  /** The user of a token that has not expired. */
  Optional<User> redeem(String token, Instant now) {
    return Optional.ofNullable(tokens.get(token))
        .filter(found -> now.isBefore(expiry(found.login())))
        .map(Token::user)
        .filter(user -> !loginDue.contains(user));
  }

  private static Instant expiry(Instant login) {
    ZonedDateTime sunday =
        login.atZone(NEW_YORK).with(TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY)).with(EXPIRY);
    Instant expiry = sunday.toInstant();
    return expiry.isAfter(login) ? expiry : sunday.plusWeeks(1).toInstant();
  }
}
