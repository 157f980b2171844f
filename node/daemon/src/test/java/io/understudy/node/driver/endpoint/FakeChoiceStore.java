package io.understudy.node.driver.endpoint;

import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.DriverException;

/** The cluster's record of choices, in memory. */
public final class FakeChoiceStore implements ChoiceStore {
  volatile Choices stored = Choices.NONE;
  volatile boolean reachable = true;

  @Override
  public Choices read() throws DriverException {
    requireReachable();
    return stored;
  }

  @Override
  public void write(Choices choices) throws DriverException {
    requireReachable();
    stored = choices;
  }

  private void requireReachable() throws DriverException {
    if (!reachable) {
      throw DriverException.transientError("ZooKeeper does not answer");
    }
  }
}
