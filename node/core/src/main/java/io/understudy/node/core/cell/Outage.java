package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.gateway.Reachability;

/**
 * What a leader has seen of IBKR's trouble since it began to log in.
 *
 * @param words how the last login failed, if IBKR's trouble was the cause; otherwise empty
 * @param returns how often a login was submitted because IBKR seemed to be back, and failed
 */
@Immutable
public record Outage(String words, Course course, int returns) {
  static final Outage NONE = new Outage("", Course.UNSEEN, 0);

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

  Outage saying(String value) {
    return new Outage(value, course, returns);
  }

  /** One return is good for one submission. */
  Outage submitted() {
    return course == Course.BACK ? with(Course.UNSEEN, returns + 1) : this;
  }

  private Outage with(Course next, int nextReturns) {
    return new Outage(words, next, nextReturns);
  }
}
