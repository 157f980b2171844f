package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginCause;

/**
 * What a leader has seen of IBKR and of its own failures since it began to log in.
 *
 * @param words how the last login failed, unless IBKR refused it; otherwise empty
 * @param cause why that login failed
 * @param returns how often a login was submitted because IBKR seemed to be back, and failed
 */
@Immutable
public record Outage(String words, LoginCause cause, Course course, int returns) {
  static final Outage NONE = new Outage("", LoginCause.UNKNOWN, Course.UNSEEN, 0);

  /** What the probes have shown. */
  public enum Course {
    UNSEEN,
    AWAY,
    /** It was away, and answers again. */
    BACK
  }

  public Outage seeing(Reachability reach) {
    if (reach.failed()) {
      return with(Course.AWAY, returns);
    }
    return reach == Reachability.UP && course == Course.AWAY ? with(Course.BACK, returns) : this;
  }

  Outage after(LoginResult failure) {
    return new Outage(failure.detail(), failure.cause(), course, returns);
  }

  Outage withoutWords() {
    return new Outage("", LoginCause.UNKNOWN, course, returns);
  }

  /** One return is good for one submission. */
  Outage submitted() {
    return course == Course.BACK ? with(Course.UNSEEN, returns + 1) : this;
  }

  private Outage with(Course next, int nextReturns) {
    return new Outage(words, cause, next, nextReturns);
  }
}
