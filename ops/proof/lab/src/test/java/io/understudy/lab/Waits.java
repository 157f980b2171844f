package io.understudy.lab;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The settings of Awaitility for the tests of this module. */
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
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofSeconds(20));
  }

  /** A timeout names the condition in these words. */
  public static ConditionFactory await(String condition) {
    return await().alias(condition);
  }
}
