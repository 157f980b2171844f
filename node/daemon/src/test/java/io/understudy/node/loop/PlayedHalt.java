package io.understudy.node.loop;

import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.desk.Canceller;
import io.understudy.node.spi.GatewayDriver;
import java.util.Optional;

/** What a halted leader does, for the tests of drivers. */
public final class PlayedHalt {
  private PlayedHalt() {}

  public static Cancellation cancelOrders(GatewayDriver driver) {
    return new Canceller(driver::orders, driver::cancel, Optional::empty)
        .run(() -> new MonotonicTime(System.nanoTime()), Uninterruptibles::sleepUninterruptibly);
  }
}
