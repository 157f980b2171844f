package io.understudy.node.loop;

import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.AccountSource;
import io.understudy.node.spi.CodeSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FaultInjector;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.LoginSecrets;
import io.understudy.node.spi.PositionSource;
import io.understudy.node.spi.TradingRelay;
import java.time.Duration;
import java.util.Optional;

/**
 * The edges of one cell, and how long they may take.
 *
 * @param codes with a TOTP second factor
 * @param expected where the engine says what it holds; empty: nothing to compare with, every
 *     comparison is clean
 * @param logoutTimeout for a planned logout, all of it
 * @param fenceTimeout for fencing by force; must fit into the lease's self-fence lead
 * @param faults what drills may do to this node
 * @param secrets tried before the gateway program is asked for, and so before each login
 * @param books chooses between those of {@code expected} and those that the cluster carries
 * @param engine empty if none is declared
 */
public record CellDrivers(
    GatewayId id,
    GatewayDriver gateway,
    SecondFactorKind secondFactor,
    Optional<CodeSource> codes,
    Optional<PositionSource> expected,
    Tolerances tolerances,
    Scope scope,
    TradingRelay relay,
    Duration logoutTimeout,
    Duration fenceTimeout,
    FaultInjector faults,
    LoginSecrets secrets,
    KnownBooks books,
    Optional<EngineDrivers> engine,
    Standby standby) {
  /**
   * What {@link Trials} must know of the configuration.
   *
   * @param warm whether the program runs on a standby
   */
  public record Standby(boolean warm, Inputs inputs) {}

  /** Fails if a file or port that the configuration names cannot be used. */
  public interface Inputs {
    void check() throws DriverException;
  }

  /** The read-only part of {@link #gateway}. */
  AccountSource account() {
    return gateway;
  }
}
