package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.WebServer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Compares this machine's clock with IBKR's before a login with one-time codes: a wrong clock would
 * cost attempts. The program does not report IBKR's time before it is logged in, so a web server of
 * IBKR is asked. A login does not wait for a server that does not answer.
 */
final class ClockCheck {
  private final IbGatewaySettings settings;
  private final IbkrLimits limits;
  private final BrokerClock brokerClock;

  /**
   * @param limits shared by all gateways of this node
   */
  ClockCheck(IbGatewaySettings settings, InstantSource clock, IbkrLimits limits) {
    this.settings = settings;
    this.limits = limits;
    this.brokerClock = new BrokerClock(clock);
  }

  /** Why no login should be tried now; empty if no obstacle is known. */
  Optional<LoginResult> objection() {
    return settings
        .clock()
        .filter(_ -> settings.secondFactor() == SecondFactorKind.TOTP)
        .flatMap(compared ->
            brokerClock.objection(
                new WebServer(settings.gateway(), compared.source(), limits), compared.skewMax()));
  }

  /** IBKR's clock minus ours, if it was measured recently. */
  Optional<Duration> offset() {
    return brokerClock.offset();
  }
}
