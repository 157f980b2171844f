package io.understudy.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The settings of Awaitility for all tests. */
public final class Waits {
  private Waits() {}

  /**
   * Polls at once, and on the caller's thread. Exceptions of other threads are left alone, because
   * they may belong to another test.
   */
  public static ConditionFactory await() {
    return Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(20));
  }

  /** A timeout names the condition in these words. */
  public static ConditionFactory await(String condition) {
    return await().alias(condition);
  }
}
