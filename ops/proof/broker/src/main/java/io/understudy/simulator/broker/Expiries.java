package io.understudy.simulator.broker;

import java.util.Collection;

/**
 * Ends on command what IBKR ends by the calendar.
 *
 * <p>Guarded by the broker's lock.
 *
 * @param logins a live view of the Web API's logins
 */
record Expiries(Collection<SsoSession> logins, RestartTokens tokens) {
  /** The user's single sign-ons and OAuth sessions end. */
  void endDay(User user) {
    logins.stream().filter(login -> login.user() == user).forEach(SsoSession::end);
  }

  /** IB Gateway's next restart needs a whole login. */
  void endWeek(User user) {
    tokens.endWeek(user);
  }
}
