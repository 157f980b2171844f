package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.drill.DrillKind;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Something that must be done, in the imperative. Carried out on a lane; its end comes back as an
 * {@link Observation}, which each effect names.
 */
@Immutable
public sealed interface Effect {
  EffectId id();

  /**
   * Write this node's record, and with it the lease. Ends with {@link Observation.LeaseRenewed}, or
   * with {@link Observation.EffectFinished} if it failed.
   */
  @Immutable
  record RenewLease(EffectId id, NodeRecord self) implements Effect {}

  /**
   * Read all records of coordination. Ends with {@link Observation.CoordinationRead}, which is
   * empty if it failed.
   */
  @Immutable
  record ReadCoordination(EffectId id) implements Effect {}

  /** Take the last place in the election. Ends with {@link Observation.EffectFinished}. */
  @Immutable
  record JoinElection(EffectId id, GatewayId gateway) implements Effect {}

  /** Give up the place in the election. Ends with {@link Observation.EffectFinished}. */
  @Immutable
  record LeaveElection(EffectId id, GatewayId gateway) implements Effect {}

  /**
   * Change records, unless another node has. Ends with {@link Observation.WriteFinished}; the
   * result is read back.
   */
  @Immutable
  record Write(EffectId id, GuardedWrite write) implements Effect {}

  /**
   * Ask the former holder to stop. Ends with {@link Observation.EffectFinished}, which succeeds
   * once that one has stopped.
   */
  @Immutable
  record CallFormerHolder(
      EffectId id, GatewayId gateway, NodeId node, String address, Epoch epoch, Duration timeout)
      implements Effect {}

  /** Start the gateway program, unless it runs. Ends with {@link Observation.EffectFinished}. */
  @Immutable
  record StartGateway(EffectId id, GatewayId gateway) implements Effect {}

  /**
   * Ask another node what it sees, and pass on the prohibitions that this one holds. Ends with
   * {@link Observation.PeerProbed}, answered or not.
   */
  @Immutable
  record ProbePeer(
      EffectId id, NodeId node, String address, ImmutableList<Prohibition> held, Duration timeout)
      implements Effect {}

  /**
   * Replace the gateway's prohibitions in the state directory. Ends with {@link
   * Observation.EffectFinished}.
   */
  @Immutable
  record SaveProhibitions(EffectId id, GatewayId gateway, ImmutableList<Prohibition> held)
      implements Effect {}

  /** Probe the gateway program and its session. Ends with {@link Observation.GatewayProbed}. */
  @Immutable
  record ProbeGateway(EffectId id, GatewayId gateway, boolean probeIbkr) implements Effect {}

  /**
   * Log in. Ends with {@link Observation.LoginFinished}; each code that the page wants raises
   * {@link Observation.CodeRequested} before.
   */
  @Immutable
  record Login(EffectId id, GatewayId gateway, LoginPermit permit) implements Effect {}

  /**
   * Let the waiting login submit the code of this step; with the operator's code the step only
   * marks when. Has no end of its own: the login goes on.
   */
  @Immutable
  record GrantCode(EffectId id, GatewayId gateway, EffectId login, TotpStep step)
      implements Effect {}

  /** The waiting login gets no code. Has no end of its own: the login goes on. */
  @Immutable
  record RefuseCode(EffectId id, GatewayId gateway, EffectId login, String sentence)
      implements Effect {}

  /**
   * Open the brokerage session again, without a login. Ends with {@link
   * Observation.EffectFinished}.
   */
  @Immutable
  record ReopenSession(EffectId id, GatewayId gateway, Epoch epoch, boolean compete)
      implements Effect {}

  /**
   * Log out and end the gateway program. Ends with {@link Observation.EffectFinished}, which
   * succeeds once both are confirmed.
   */
  @Immutable
  record Logout(EffectId id, GatewayId gateway) implements Effect {}

  /**
   * Stop the gateway program by force. Ends with {@link Observation.EffectFinished}, which succeeds
   * once it is surely gone.
   */
  @Immutable
  record FenceGateway(EffectId id, GatewayId gateway) implements Effect {}

  /**
   * Compare positions. {@code strict}: after an unclean takeover, open orders too. Ends with {@link
   * Observation.PositionsCompared}, which has no report if it failed.
   *
   * @param givesWay whether it ends early for any other call, such as an operator's cancellation
   * @param lastKnownMayDiffer whether an unexplained difference from the last known books is a
   *     result. Otherwise the comparison fails as their source did
   * @param onlyAlerts whether orders wait for it although no difference would stop them
   * @param accepted ids of discrepancies
   * @param allowances as the last comparison of this epoch left them
   */
  @Immutable
  record ComparePositions(
      EffectId id,
      GatewayId gateway,
      Epoch epoch,
      boolean strict,
      boolean givesWay,
      boolean lastKnownMayDiffer,
      boolean onlyAlerts,
      Leniency leniency,
      ImmutableList<String> accepted,
      ImmutableList<Allowance> allowances)
      implements Effect {}

  /**
   * Read the value of the account and the state of its orders, and keep the explanations that
   * midnight would take. Ends with {@link Observation.AccountRead}, which is empty if it failed.
   */
  @Immutable
  record ReadAccount(EffectId id, GatewayId gateway, Epoch epoch) implements Effect {}

  /**
   * Inject the fault of a drill: at most once, and only while this node leads under the epoch. Ends
   * with {@link Observation.EffectFinished}, unless the fault ends this process.
   *
   * @param lasting how long a cut lasts, whatever becomes of this process
   */
  @Immutable
  record InjectFault(
      EffectId id, GatewayId gateway, Epoch epoch, DrillKind kind, String drill, Duration lasting)
      implements Effect {}

  /**
   * Let trading clients through; during a halt, only their reads. Ends with {@link
   * Observation.EffectFinished}.
   */
  @Immutable
  record OpenRelay(EffectId id, GatewayId gateway, Epoch epoch, boolean readsOnly)
      implements Effect {}

  /**
   * Changes nothing. Ends with {@link Observation.EffectFinished} when a drain could deliver the
   * orders that are under way, which may never be so.
   */
  @Immutable
  record AwaitBacklog(EffectId id, GatewayId gateway) implements Effect {}

  /** Take no further order. Ends with {@link Observation.EffectFinished} when none is under way. */
  @Immutable
  record DrainRelay(EffectId id, GatewayId gateway) implements Effect {
    /** The relay is shut after this time, whatever is still under way. */
    public static final Duration WAIT_MAX = Duration.ofSeconds(2);
  }

  /**
   * Let no trading client through. Ends with {@link Observation.EffectFinished}, or after a drain
   * with {@link Observation.OrdersCutOff}.
   */
  @Immutable
  record ShutRelay(EffectId id, GatewayId gateway) implements Effect {}

  /** Something that only a cell with an engine asks for. */
  @Immutable
  sealed interface ForEngine extends Effect {
    GatewayId gateway();
  }

  /** Probe the engine and its folders. Ends with {@link Observation.EngineProbed}. */
  @Immutable
  record ProbeEngine(EffectId id, GatewayId gateway) implements ForEngine {}

  /**
   * Start the engine, if this node still leads. Ends with {@link Observation.EffectFinished}.
   *
   * @param without what stays stopped
   */
  @Immutable
  record StartEngine(
      EffectId id,
      GatewayId gateway,
      Epoch epoch,
      boolean clean,
      Optional<Instant> jobsRanUntil,
      Optional<StoppedServices> without)
      implements ForEngine {}

  /** Start what the owner has stopped, if this node still leads. Nothing waits for its end. */
  @Immutable
  record ResumeEngine(EffectId id, GatewayId gateway, Epoch epoch) implements ForEngine {}

  /**
   * Stop all of the engine. Ends with {@link Observation.EffectFinished}.
   *
   * @param patientUnder while the node leads under this epoch, a job that runs gets time to end
   */
  @Immutable
  record StopEngine(EffectId id, GatewayId gateway, Optional<Epoch> patientUnder)
      implements ForEngine {}

  /**
   * Stamp the engine's folders, and let other nodes follow them. Ends with {@link
   * Observation.SnapshotTaken}, or with {@link Observation.EffectFinished} if it failed.
   */
  @Immutable
  record TakeSnapshot(EffectId id, GatewayId gateway, Epoch epoch, boolean last)
      implements ForEngine {}

  /** Follow the state of that node. Ends with {@link Observation.EffectFinished}. */
  @Immutable
  record PullState(EffectId id, GatewayId gateway, NodeId from) implements ForEngine {}

  /** Take the copy that that node has. Ends with {@link Observation.EffectFinished}. */
  @Immutable
  record FetchCopy(EffectId id, GatewayId gateway, NodeId from) implements ForEngine {}

  /** Put the copy in the place of the folders. Ends with {@link Observation.EffectFinished}. */
  @Immutable
  record PlaceState(EffectId id, GatewayId gateway, StateStamp copy) implements ForEngine {}

  /**
   * From now on, each order waits until these nodes have the state that was written before it.
   * Unless there are none, it ends with {@link Observation.EffectFinished} when they have the
   * present state. It ends, even for a second time, with a failure when they are late.
   */
  @Immutable
  record HoldOrders(EffectId id, GatewayId gateway, ImmutableSet<NodeId> nodes)
      implements ForEngine {}

  /** Folders that have lost their files are meant to be empty. Nothing waits for its end. */
  @Immutable
  record AcceptEmptyState(EffectId id, GatewayId gateway) implements ForEngine {}

  /** Answer an operator's command. Has no end: nothing waits for it. */
  @Immutable
  record AnswerCommand(EffectId id, long call, CommandAnswer answer) implements Effect {}

  /**
   * Answer a new leader: {@code refusal} is empty when this node has stopped. Has no end: nothing
   * waits for it.
   */
  @Immutable
  record AnswerRelinquish(EffectId id, long call, Epoch formerEpoch, Optional<String> refusal)
      implements Effect {}

  /**
   * Add a line to the gateway's history. Ends with {@link Observation.EffectFinished}, which
   * nothing waits for.
   */
  @Immutable
  record RecordHistory(EffectId id, GatewayId gateway, HistoryEntry entry) implements Effect {}

  /**
   * Everything is stopped: close coordination and end the process. Has no end but that of the
   * process.
   */
  @Immutable
  record Exit(EffectId id) implements Effect {}
}
