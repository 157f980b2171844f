package io.understudy.node.testing;

import io.understudy.node.spi.DriverException;
import io.understudy.testing.Waits;
import org.awaitility.core.ConditionFactory;

/** {@link Waits} in which a {@link DriverException} means that the condition does not hold yet. */
public final class DriverWaits {
  private DriverWaits() {}

  public static ConditionFactory await() {
    return Waits.await().ignoreException(DriverException.class);
  }

  public static ConditionFactory await(String condition) {
    return await().alias(condition);
  }
}
