package io.understudy.bundle.cluster;

import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.PositionsSource;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.settings.gateway.Takeover;
import java.util.Optional;

/** One IBKR username, on every node, with the values of its {@link GatewayKeys}. */
@Immutable
public record Gateway(String name, GatewayValues values) {
  public Driver driver() {
    return values.get(GatewayKeys.DRIVER);
  }

  public Mode mode() {
    return values.get(GatewayKeys.MODE);
  }

  /** Where trading clients connect, on each node's tunnel address. */
  public int relayPort() {
    return values.get(GatewayKeys.RELAY_PORT);
  }

  /** Where the gateway program listens, on each node. */
  public int programPort() {
    return values.get(GatewayKeys.PROGRAM_PORT);
  }

  /** None where keys take the place of a login page. */
  public SecondFactor secondFactor() {
    return values.secondFactor();
  }

  /** Whether each login needs a person. */
  public boolean attended() {
    return secondFactor() != SecondFactor.TOTP && secondFactor() != SecondFactor.NONE;
  }

  public boolean manualTakeover() {
    return values.get(GatewayKeys.TAKEOVER) == Takeover.MANUAL;
  }

  public Optional<TradingEngine> engine() {
    return TradingEngine.of(name, values);
  }

  /** Empty unless the driver is external. */
  public Optional<OwnGateway> own() {
    return OwnGateway.of(name, values);
  }

  public PositionsSource positionsSource() {
    return values.get(GatewayKeys.POSITIONS_SOURCE);
  }

  /** Whether it has an engine whose owner has not said what moves with it, not even "nothing". */
  public boolean lacksState() {
    return engine().isPresent() && values.chosen(GatewayKeys.ENGINE_STATE).isEmpty();
  }
}
