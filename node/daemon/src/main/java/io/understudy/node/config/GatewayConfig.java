package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.CellSettings.CompetingPolicy;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.DifferencePolicy;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.ExplainedPolicy;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import io.understudy.settings.gateway.HaltPolicy;
import io.understudy.settings.gateway.Key;
import io.understudy.settings.gateway.MaintenanceTimes;
import io.understudy.settings.gateway.SessionPolicy;
import io.understudy.settings.gateway.Takeover;
import io.understudy.settings.gateway.Window;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One gateway: the values of its {@link GatewayKeys}, and their form for the core.
 *
 * @param dialect the file that the operator edits, whose spelling messages use
 */
@Immutable
public record GatewayConfig(GatewayId id, GatewayValues values, Dialect dialect) {
  /** IB Gateway takes 32 clients, and the daemon's own is one of them. */
  private static final int IB_GATEWAY_PLACES = 31;

  private static final int ENGINE_RESTARTS_PER_HOUR_MAX = 5;

  /** The value of a key that this gateway uses, and that is required or has a default. */
  public <T> T get(Key<T> key) {
    return values.get(key);
  }

  public <T> Optional<T> find(Key<T> key) {
    return values.find(key);
  }

  /** The value if the file sets it, and never the default. */
  public <T> Optional<T> chosen(Key<T> key) {
    return values.chosen(key);
  }

  public Path path(Key<String> key) {
    return Path.of(get(key));
  }

  public Optional<Path> findPath(Key<String> key) {
    return find(key).map(Path::of);
  }

  public Driver driver() {
    return get(GatewayKeys.DRIVER);
  }

  /** The port of the program's API on this machine, to which the relay leads. */
  public int programPort() {
    return get(GatewayKeys.listenPort(driver()));
  }

  /** How many trading clients the relay admits at a time. */
  public int relayPlaces() {
    int wanted = get(GatewayKeys.RELAY_CONNECTIONS_MAX);
    return driver().speaksTws() ? Math.min(wanted, IB_GATEWAY_PLACES) : wanted;
  }

  /** The pair of files that these keys name, if they are set. */
  public Optional<ProgramCertificate> certificate(Key<String> certificate, Key<String> key) {
    return findPath(certificate).map(file -> new ProgramCertificate(file, path(key)));
  }

  public SecondFactorKind secondFactor() {
    return switch (values.secondFactor()) {
      case TOTP -> SecondFactorKind.TOTP;
      case PUSH -> SecondFactorKind.PUSH;
      case OPERATOR -> SecondFactorKind.OPERATOR;
      case NONE -> SecondFactorKind.NONE;
      case PASSKEY -> SecondFactorKind.PASSKEY;
    };
  }

  public PositionsConfig positions() {
    return PositionsConfig.of(this);
  }

  /** How drills are run. It does not say whether this node has the means for each. */
  public DrillSettings drill() {
    return new DrillSettings(
        get(GatewayKeys.DRILL_RTO),
        get(GatewayKeys.DRILL_TIMEOUT),
        windows(get(GatewayKeys.MARKET_HOURS)),
        /* crashSupervised= */ false,
        /* partitionPossible= */ false);
  }

  /** What the core must know of it. */
  public CellSettings cellSettings() {
    return new CellSettings(
            id,
            secondFactor(),
            switch (find(GatewayKeys.COMPETING_SESSION).orElse(SessionPolicy.RETAKE)) {
              case RETAKE -> CompetingPolicy.RETAKE;
              case YIELD -> CompetingPolicy.YIELD;
            },
            find(GatewayKeys.WARM_STANDBY).orElse(true),
            get(GatewayKeys.VERIFY_TIMEOUT),
            get(GatewayKeys.PROBE_INTERVAL),
            new LoginBudget(
                get(GatewayKeys.FAILURES_MAX),
                get(GatewayKeys.BACKOFF),
                get(GatewayKeys.CLOCK_SKEW_MAX),
                driver() == Driver.EXTERNAL,
                find(GatewayKeys.EXTERNAL_TOOL)
                    .map(tool -> tool.submissions(get(GatewayKeys.EXTERNAL_UNATTENDED)))
                    .orElse(0)),
            get(GatewayKeys.CEDES_MAX_PER_HOUR),
            ImmutableList.<MaintenanceWindow>builder()
                .addAll(windows(MaintenanceTimes.of(get(GatewayKeys.MAINTENANCE_REGION), driver())))
                .addAll(windows(get(GatewayKeys.MAINTENANCE)))
                .build(),
            drill())
        .withReadsInHalt(get(GatewayKeys.ON_HALT) == HaltPolicy.REFUSE_ORDERS)
        .withReadsInComparison(
            !driver().speaksTws()
                && get(GatewayKeys.ON_DIFFERENCE) == DifferencePolicy.REFUSE_ORDERS)
        .withManualTakeover(get(GatewayKeys.TAKEOVER) == Takeover.MANUAL)
        .withComparisons(
            new ComparisonSettings(
                get(GatewayKeys.EXPLAINED) == ExplainedPolicy.OPEN,
                switch (get(GatewayKeys.ON_DIFFERENCE)) {
                  case SHUT -> ComparisonSettings.OnDifference.SHUT;
                  case REFUSE_ORDERS -> ComparisonSettings.OnDifference.REFUSE_ORDERS;
                  case ALERT -> ComparisonSettings.OnDifference.ALERT;
                },
                get(GatewayKeys.POSITIONS_INTERVAL)))
        .withEngine(engine());
  }

  /** Empty if no engine follows the leader. */
  public Optional<EngineSettings> engine() {
    return find(GatewayKeys.ENGINE_SOCKET)
        .map(_ ->
            new EngineSettings(
                get(GatewayKeys.ENGINE_STOP_TIMEOUT).plus(GatewayKeys.ENGINE_KILL_TIME),
                get(GatewayKeys.ENGINE_RESTART_AFTER_RESET),
                ENGINE_RESTARTS_PER_HOUR_MAX,
                find(GatewayKeys.ENGINE_STATE_SOCKET).map(_ -> engineState())));
  }

  private EngineSettings.State engineState() {
    return new EngineSettings.State(
        get(GatewayKeys.ENGINE_COPY_TIMEOUT),
        switch (get(GatewayKeys.ENGINE_START_AFTER_CRASH)) {
          case IF_CURRENT -> EngineSettings.AfterCrash.IF_CURRENT;
          case ALWAYS -> EngineSettings.AfterCrash.ALWAYS;
          case NEVER -> EngineSettings.AfterCrash.NEVER;
        },
        get(GatewayKeys.RELAY_PEERS).keySet().stream()
            .map(NodeId::new)
            .collect(ImmutableSet.toImmutableSet()));
  }

  /** Entries with the same hours are one window: a nightly one may be written day by day. */
  static ImmutableList<MaintenanceWindow> windows(ImmutableList<Window> windows) {
    return windows.stream()
        .map(each ->
            new MaintenanceWindow(
                windows.stream()
                    .filter(other ->
                        other.from().equals(each.from())
                            && other.to().equals(each.to())
                            && other.zone().equals(each.zone()))
                    .flatMap(other -> other.days().stream())
                    .collect(ImmutableSet.toImmutableSet()),
                each.from(),
                each.to(),
                each.zone()))
        .distinct()
        .collect(ImmutableList.toImmutableList());
  }

  /** Exists until the first login, while a kept gateway runs as its owner started it. */
  public Path unadopted() {
    return Path.of(GatewayKeys.UNADOPTED + id());
  }
}
