package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.drill.DrillMeasurement;
import io.understudy.node.core.drill.DrillPlan;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.ServerView;
import java.time.Duration;
import java.util.Optional;

/** An operator's command, before it is accepted. */
@Immutable
public sealed interface Command {
  Meta meta();

  /** What it forbids, if that is all that it does. */
  default Optional<Prohibition.Kind> forbids() {
    return Optional.empty();
  }

  /** The kind of prohibition that it ends. */
  default Optional<Prohibition.Kind> ends() {
    return Optional.empty();
  }

  /** Whether it forbids something and is not a dry run. */
  default boolean isProhibition() {
    return forbids().isPresent() && !meta().dryRun();
  }

  /** The command that gave the prohibition. */
  static Command of(Prohibition given) {
    Meta meta =
        new Meta(
            given.gateway(),
            given.requestId(),
            Epoch.NONE,
            given.reason(),
            given.operator(),
            /* dryRun= */ false,
            Optional.empty(),
            given.lasts());
    return switch (given.kind()) {
      case HALT -> new HaltTrading(meta);
      case LOGOUT -> new Logout(meta);
      case PAUSE -> new SetAutomation(meta, true);
    };
  }

  /**
   * What every command carries.
   *
   * @param requestId chosen by the caller; a repeated id never acts twice
   * @param expectedEpoch the epoch that the operator has seen; {@link Epoch#NONE} means: do not
   *     check
   * @param reason why, for the history
   * @param operator the name in the client certificate
   * @param dryRun check everything and change nothing
   * @param seen the request ids of the prohibitions that the operator has seen; empty: those that
   *     the leader knows when the command arrives
   * @param lasts how long a prohibition lasts; empty: until an operator ends it
   */
  @Immutable
  record Meta(
      GatewayId gateway,
      String requestId,
      Epoch expectedEpoch,
      String reason,
      String operator,
      boolean dryRun,
      Optional<ImmutableSet<String>> seen,
      Optional<Duration> lasts) {
    /** From a caller that does not say which prohibitions it has seen. */
    public Meta(
        GatewayId gateway,
        String requestId,
        Epoch expectedEpoch,
        String reason,
        String operator,
        boolean dryRun) {
      this(
          gateway,
          requestId,
          expectedEpoch,
          reason,
          operator,
          dryRun,
          Optional.empty(),
          Optional.empty());
    }
  }

  /**
   * Log in; ends an earlier {@link Logout}, and tries again after a failure that needed an
   * operator.
   */
  @Immutable
  record Login(Meta meta) implements Command {
    @Override
    public Optional<Prohibition.Kind> ends() {
      return Optional.of(Prohibition.Kind.LOGOUT);
    }
  }

  /** Log out everywhere; no node logs in until {@link Login}. */
  @Immutable
  record Logout(Meta meta) implements Command {
    @Override
    public Optional<Prohibition.Kind> forbids() {
      return Optional.of(Prohibition.Kind.LOGOUT);
    }
  }

  /**
   * Let another node lead.
   *
   * @param force also one that does not say that it is ready, and whatever harm that does
   * @param overrule the codes of the checks that may fail
   */
  @Immutable
  record Failover(Meta meta, Optional<NodeId> target, boolean force, ImmutableList<String> overrule)
      implements Command {
    public Failover(Meta meta, Optional<NodeId> target, boolean force) {
      this(meta, target, force, ImmutableList.of());
    }
  }

  /** Compare positions again, accepting the discrepancies of these ids. */
  @Immutable
  record Reconcile(Meta meta, ImmutableList<String> accept) implements Command {}

  /** Pause or resume automatic logins and takeovers. */
  @Immutable
  record SetAutomation(Meta meta, boolean paused) implements Command {
    @Override
    public Optional<Prohibition.Kind> forbids() {
      return paused ? Optional.of(Prohibition.Kind.PAUSE) : Optional.empty();
    }

    @Override
    public Optional<Prohibition.Kind> ends() {
      return paused ? Optional.empty() : Optional.of(Prohibition.Kind.PAUSE);
    }
  }

  /** Shut the trading gate until {@link ResumeTrading}. */
  @Immutable
  record HaltTrading(Meta meta) implements Command {
    @Override
    public Optional<Prohibition.Kind> forbids() {
      return Optional.of(Prohibition.Kind.HALT);
    }
  }

  /** Allow the trading gate to open again. */
  @Immutable
  record ResumeTrading(Meta meta) implements Command {
    @Override
    public Optional<Prohibition.Kind> ends() {
      return Optional.of(Prohibition.Kind.HALT);
    }
  }

  /**
   * End the lock on logins, the count of the budget, and the pauses.
   *
   * @param force also allow one login beyond the cap for a day
   */
  @Immutable
  record UnlockLogins(Meta meta, boolean force) implements Command {
    public UnlockLogins(Meta meta) {
      this(meta, false);
    }
  }

  /**
   * Start the engine with the state that the leader has, and forget its restarts.
   *
   * @param force even if that is empty, and another node may have files
   */
  @Immutable
  record StartEngine(Meta meta, boolean force) implements Command {
    public StartEngine(Meta meta) {
      this(meta, false);
    }
  }

  /**
   * Set the high-water marks to the values that were read last.
   *
   * @param number that of the one account that is meant, as in metrics; empty: all
   */
  @Immutable
  record ResetMarks(Meta meta, Optional<Integer> number) implements Command {}

  /**
   * Check whether a drill may begin, and what it would do. Changes nothing.
   *
   * @param servers the coordination servers, as they were seen when the command arrived
   */
  @Immutable
  record PlanDrill(Meta meta, DrillPlan plan, ImmutableList<ServerView> servers)
      implements Command {}

  /** Begin a drill; its id is the request's. */
  @Immutable
  record StartDrill(Meta meta, DrillPlan plan, ImmutableList<ServerView> servers)
      implements Command {}

  /** End the drill of that id. */
  @Immutable
  record AbortDrill(Meta meta, String drill) implements Command {}

  /** Add to the record of that drill what a probing client has seen. */
  @Immutable
  record MeasureDrill(Meta meta, String drill, DrillMeasurement measurement) implements Command {}
}
