package io.understudy.node.driver.endpoint;

import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Sessions;

/** Puts together the way of a request. It lasts as long as the daemon, across sessions. */
final class Stages {
  private Stages() {}

  /**
   * Returns the first stage. They are listed from IBKR's end.
   *
   * @param exchange sends a request at once
   */
  static Stage before(
      Stage exchange, EndpointSettings settings, IbkrLimits limits, Sessions sessions) {
    Stage stage = new Pacing(settings.gateway(), limits, exchange);
    stage = new AccountsFirst(stage);
    if (settings.ordersOnce()) {
      stage = new RepeatedOrders(stage);
    }
    return stage;
  }
}
