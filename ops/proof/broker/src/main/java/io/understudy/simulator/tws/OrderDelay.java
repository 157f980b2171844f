package io.understudy.simulator.tws;

import java.time.Duration;
import java.util.List;

/**
 * How long the program needs for an order.
 *
 * @param sending until it leaves for IBKR; the program first looks up its contract and presets
 * @param roundTrip from then until the client has its first status
 */
public record OrderDelay(Duration sending, Duration roundTrip) {
  public static final OrderDelay NONE = ofMillis(0, 0);

  /**
   * IB Gateway 10.40 in Paris, with orders that name no conid: the recordings {@code
   * 20260926/oca_group}, {@code 20260926/lmt_cancel} and {@code 20260926b/bracket} of
   * deepentropy/ibx.
   */
  public static final List<OrderDelay> RECORDED =
      List.of(ofMillis(224, 345), ofMillis(474, 627), ofMillis(581, 723));

  private static OrderDelay ofMillis(int sent, int answered) {
    return new OrderDelay(Duration.ofMillis(sent), Duration.ofMillis(answered - sent));
  }

  public Duration untilAnswer() {
    return sending.plus(roundTrip);
  }
}
