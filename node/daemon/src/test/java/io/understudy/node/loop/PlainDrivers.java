package io.understudy.node.loop;

import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.CodeSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FaultInjector;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.LoginSecrets;
import io.understudy.node.spi.PositionSource;
import io.understudy.node.spi.TradingRelay;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** The edges of a cell that most tests leave idle. */
public final class PlainDrivers {
  static final LoginSecrets NO_SECRETS = () -> {};
  static final CellDrivers.Standby WARM = new CellDrivers.Standby(true, () -> {});

  /** Keeps nothing. */
  private static final BooksStore NO_STORE =
      new BooksStore() {
        @Override
        public Optional<Copy> read() {
          return Optional.empty();
        }

        @Override
        public Written write(Copy copy, Epoch epoch) {
          return new Written(0, true);
        }
      };

  private PlainDrivers() {}

  /** On a node without the means to harm itself, with a gateway that needs no secrets. */
  static CellDrivers of(
      GatewayId id,
      GatewayDriver gateway,
      SecondFactorKind secondFactor,
      Optional<CodeSource> codes,
      Optional<PositionSource> expected,
      Tolerances tolerances,
      TradingRelay relay,
      Duration logoutTimeout,
      Duration fenceTimeout) {
    return new CellDrivers(
        id,
        gateway,
        secondFactor,
        codes,
        expected,
        tolerances,
        Scope.ALL,
        relay,
        logoutTimeout,
        fenceTimeout,
        noFaults(),
        NO_SECRETS,
        localBooks(id),
        Optional.empty(),
        WARM);
  }

  /** A node without the means to harm itself. */
  static FaultInjector noFaults() {
    return new FaultInjector() {
      @Override
      public void crash() throws DriverException {
        throw DriverException.permanentError("This node cannot crash itself");
      }

      @Override
      public void partition(Duration lasting) throws DriverException {
        throw DriverException.permanentError("This node cannot cut itself off");
      }
    };
  }

  /** For a cell whose books no other node gets. */
  public static KnownBooks localBooks(GatewayId gateway) {
    return new KnownBooks(
        gateway,
        new NodeId("local"),
        NO_STORE,
        (_, _) -> false,
        InstantSource.system(),
        System::nanoTime);
  }
}
