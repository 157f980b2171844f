package io.understudy.node.core.cell;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.leadership.ElectionTicket;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.TermResults;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a cell remembers between passes. In memory only: after a crash everything that matters is
 * read from coordination, and the next run begins by stopping any gateway left by this one.
 *
 * @param actedUnder the highest epoch that this cell ever acted under
 * @param recordsNeededAfter records read before that may lack our own last write
 * @param harmless the gateway is known to be unable to hold or open a brokerage session
 * @param alone the cell uses its right to keep the session without a lease
 * @param sawAnotherNode at any time in this run
 * @param logoutDoubted IBKR did not confirm the logout after the last login, so its session may
 *     last there for some minutes
 * @param loginOrdered an operator asked for a login that has not been tried yet
 * @param sharesShutOut IBKR has shut this address out right after a takeover from a node that it
 *     had shut out too: the two may share one address, and another hand-over would change nothing
 * @param lastRetake when a competing session was last answered by taking the session back
 * @param yielding present from leaving the session to another program until this cell has one again
 * @param handledReconcile the last request to reconcile that was carried out
 */
@Immutable
public record CellState(
    GatewayId gateway,
    Stage stage,
    PhaseStart phaseStart,
    Reason reason,
    Term term,
    Epoch actedUnder,
    Gate gate,
    Candidacy candidacy,
    Probes looks,
    MonotonicTime recordsNeededAfter,
    boolean harmless,
    boolean alone,
    boolean sawAnotherNode,
    boolean logoutDoubted,
    boolean loginOrdered,
    boolean sharesShutOut,
    Optional<MonotonicTime> lastRetake,
    Optional<Yielding> yielding,
    IbkrRoute ibkrRoute,
    Stall stall,
    Optional<HandoverOrders> handoverOrders,
    Optional<PendingCommand> command,
    String handledReconcile,
    AccountPoll accountPoll,
    DrillWork drill,
    EngineWork engine) {

  /**
   * When the phase began.
   *
   * @param firstEffect the first effect that may have been asked for in this phase
   */
  @Immutable
  record PhaseStart(MonotonicTime at, Instant wall, EffectId firstEffect) {}

  /**
   * What holds for one epoch only.
   *
   * @param epoch under which this cell acts; {@link Epoch#NONE} while it is not entitled
   * @param report the last comparison of positions
   * @param outlived the former leader that answers as if it still led
   * @param refusesOrders programs may only read. It outlasts the phase, since the relay shuts later
   * @param obeyedRestart the owner's last restart of the gateway that was taken for a login
   * @param sessionUnknownSince kept only by a leader that an operator may replace
   */
  @Immutable
  @RecordBuilder
  record Term(
      Epoch epoch,
      Optional<ReconciliationReport> report,
      Optional<NodeId> outlived,
      Optional<TermResults> results,
      PositionWatch watch,
      boolean refusesOrders,
      Optional<Instant> obeyedRestart,
      CustodyDoubt doubt,
      Optional<MonotonicTime> sessionUnknownSince)
      implements CellStateTermBuilder.With {
    static final Term NONE = of(Epoch.NONE);

    static Term of(Epoch epoch) {
      return new Term(
          epoch,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          PositionWatch.NONE,
          false,
          Optional.empty(),
          CustodyDoubt.NONE,
          Optional.empty());
    }

    Term compared(Optional<ReconciliationReport> latest) {
      return withReport(latest);
    }

    Term outliving(NodeId former) {
      return withOutlived(Optional.of(former));
    }

    Term recording(TermResults next) {
      return withResults(next.ifAny());
    }
  }

  /**
   * The cell's candidacy in the election.
   *
   * @param change a join or leave in flight
   * @param standAgainAt not in the election before that (hold-down after ceding for bad health)
   * @param cedes when this cell ceded for bad health, within the last hour
   * @param failedWith the entry with which this cell was elected when it failed to lead, until it
   *     claims again
   */
  @Immutable
  @RecordBuilder
  record Candidacy(
      Optional<EffectId> change,
      MonotonicTime standAgainAt,
      ImmutableList<MonotonicTime> cedes,
      Optional<ElectionTicket> failedWith)
      implements CellStateCandidacyBuilder.With {
    static Candidacy from(MonotonicTime now) {
      return new Candidacy(Optional.empty(), now, ImmutableList.of(), Optional.empty());
    }

    /** After one more cede for bad health. */
    Candidacy ceding(ImmutableList<MonotonicTime> recent, MonotonicTime now) {
      return withCedes(ImmutableList.<MonotonicTime>builder().addAll(recent).add(now).build());
    }
  }

  /** Why the session was left to another program, and the pause before the next login. */
  @Immutable
  public record Yielding(String sentence, Duration pause, MonotonicTime end, Instant endWall) {}

  /** Probes of the gateway program: the one in flight, and when the next one is due. */
  @Immutable
  record Probes(Optional<EffectId> inFlight, MonotonicTime nextAt) {}

  /** The relay as ordered: shut, open under an epoch, or a change in flight. */
  @Immutable
  public sealed interface Gate {
    /** Whether the relay was opened in a halt or before a verdict, so that no order passes. */
    default boolean readsOnly() {
      return false;
    }
  }

  @Immutable
  public record Shut(MonotonicTime openAgainAt) implements Gate {}

  /**
   * The relay was told to open.
   *
   * @param afterReads the relay is open for reads meanwhile, and keeps its connections
   */
  @Immutable
  public record Opening(EffectId effect, Epoch epoch, boolean readsOnly, boolean afterReads)
      implements Gate {}

  @Immutable
  public record Open(Epoch epoch, boolean readsOnly) implements Gate {}

  /**
   * Before a switchover: open for the orders that are under way, for cancellations and for reads.
   */
  @Immutable
  public record Draining(EffectId effect, MonotonicTime until) implements Gate {}

  @Immutable
  public record Shutting(EffectId effect, boolean readsOnly) implements Gate {}

  /**
   * A command whose acceptance is being written.
   *
   * @param seen the request ids of the prohibitions that it may end
   */
  @Immutable
  public record PendingCommand(
      long call,
      Command command,
      Epoch epoch,
      ImmutableSet<String> seen,
      Optional<EffectId> write,
      MonotonicTime since) {
    public static PendingCommand of(
        Observation.CommandReceived received,
        Epoch epoch,
        ImmutableSet<String> seen,
        MonotonicTime now) {
      return new PendingCommand(
          received.call(), received.command(), epoch, seen, Optional.empty(), now);
    }

    public PendingCommand writing(Optional<EffectId> directive) {
      return new PendingCommand(call, command, epoch, seen, directive, since);
    }
  }

  /** The beginning of a run: any gateway left by the previous one is stopped first. */
  static CellState initial(GatewayId gateway, Now now) {
    MonotonicTime begin = now.monotonic();
    return new CellState(
        gateway,
        Stage.SelfFencing.from(begin),
        new PhaseStart(begin, now.wall(), new EffectId(1)),
        new Reason("Starting", "starting, stopping any gateway left by the previous run"),
        Term.NONE,
        Epoch.NONE,
        new Shut(begin),
        Candidacy.from(begin),
        new Probes(Optional.empty(), begin),
        begin,
        /* harmless= */ false,
        /* alone= */ false,
        /* sawAnotherNode= */ false,
        /* logoutDoubted= */ false,
        /* loginOrdered= */ false,
        /* sharesShutOut= */ false,
        Optional.empty(),
        Optional.empty(),
        IbkrRoute.unknown(begin),
        Stall.NONE,
        Optional.empty(),
        Optional.empty(),
        "",
        AccountPoll.from(begin),
        DrillWork.NONE,
        EngineWork.from(begin));
  }

  public Epoch epoch() {
    return term.epoch();
  }
}
