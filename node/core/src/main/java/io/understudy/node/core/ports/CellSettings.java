package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of one cell.
 *
 * @param warm whether the gateway program runs (logged out) on a standby
 * @param verifyTimeout how long after a login the session may take to be established
 * @param probeInterval the time between two probes of the gateway
 * @param cedesPerHourMax how often an unhealthy leader hands over by itself
 * @param drill how drills are run
 * @param relay host:port where other nodes reach its relay; empty if they cannot
 * @param engine empty if none is declared
 * @param readsInHalt whether programs may read during a halt
 * @param readsInComparison whether programs may read while the first comparison of a session runs
 * @param manualTakeover whether the leader keeps its session without a lease, so that only an
 *     operator can replace it
 */
@Immutable
@RecordBuilder
public record CellSettings(
    GatewayId gateway,
    SecondFactorKind secondFactor,
    CompetingPolicy competing,
    boolean warm,
    Duration verifyTimeout,
    Duration probeInterval,
    LoginBudget loginBudget,
    int cedesPerHourMax,
    ImmutableList<MaintenanceWindow> maintenance,
    DrillSettings drill,
    Optional<String> relay,
    ComparisonSettings comparisons,
    Optional<EngineSettings> engine,
    boolean readsInHalt,
    boolean readsInComparison,
    boolean manualTakeover)
    implements CellSettingsBuilder.With {
  /** A cell whose relay no other node reaches. */
  public CellSettings(
      GatewayId gateway,
      SecondFactorKind secondFactor,
      CompetingPolicy competing,
      boolean warm,
      Duration verifyTimeout,
      Duration probeInterval,
      LoginBudget loginBudget,
      int cedesPerHourMax,
      ImmutableList<MaintenanceWindow> maintenance,
      DrillSettings drill) {
    this(
        gateway,
        secondFactor,
        competing,
        warm,
        verifyTimeout,
        probeInterval,
        loginBudget,
        cedesPerHourMax,
        maintenance,
        drill,
        Optional.empty(),
        ComparisonSettings.DEFAULT,
        Optional.empty(),
        /* readsInHalt= */ false,
        /* readsInComparison= */ false,
        /* manualTakeover= */ false);
  }

  /** What to do when another program logs in with the same username. */
  public enum CompetingPolicy {
    /** Take the session back once; if it is lost again within ten minutes, yield. */
    RETAKE,
    /** Leave it to the other program, alert, and log in again when that has left. */
    YIELD
  }
}
