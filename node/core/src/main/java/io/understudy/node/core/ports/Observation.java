package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.SessionId;
import io.understudy.node.core.peers.PeerProbe;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.RelayRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Something that was seen, in the past tense. Folded into {@code Observations}; never decides
 * anything by itself.
 */
@Immutable
public sealed interface Observation {

  /** Coordination answers again. */
  @Immutable
  record Connected() implements Observation {}

  /** Coordination does not answer: neutral. */
  @Immutable
  record Suspended() implements Observation {}

  /** The coordination session is gone, and with it every ticket and lease. */
  @Immutable
  record SessionExpired() implements Observation {}

  /** Something in coordination changed. The next read shows what. */
  @Immutable
  record CoordinationChanged() implements Observation {}

  /** The daemon was asked to stop. */
  @Immutable
  record StopRequested() implements Observation {}

  /** A single node's configuration file has been replaced by that of a larger cluster. */
  @Immutable
  record GrowthConfigured() implements Observation {}

  /** An engine that had no state has got some, and its copier answers. */
  @Immutable
  record StateAdded(GatewayId gateway, EngineSettings.State state) implements Observation {}

  /**
   * A renewal was acknowledged, and the sync behind it too.
   *
   * @param sentAt before both
   * @param writtenAt when the write's answer was seen
   */
  @Immutable
  record LeaseRenewed(
      EffectId effect, SessionId session, MonotonicTime sentAt, MonotonicTime writtenAt)
      implements Observation {}

  /** A read of coordination finished; empty when it failed. */
  @Immutable
  record CoordinationRead(
      EffectId effect, MonotonicTime startedAt, Optional<CoordinationSnapshot> snapshot)
      implements Observation {}

  /**
   * An effect has ended, with or without success; the sentence says what went wrong.
   *
   * @param permanent it will fail again until an operator has fixed the cause
   */
  @Immutable
  record EffectFinished(EffectId effect, boolean succeeded, boolean permanent, String sentence)
      implements Observation {
    /** An end that may be followed by a success later. */
    public EffectFinished(EffectId effect, boolean succeeded, String sentence) {
      this(effect, succeeded, /* permanent= */ false, sentence);
    }
  }

  /** A guarded write has ended. */
  @Immutable
  record WriteFinished(EffectId effect, GuardedWrite.Result result) implements Observation {}

  /** The gateway was probed. */
  @Immutable
  record GatewayProbed(EffectId effect, GatewayId gateway, GatewayStatus status)
      implements Observation {}

  /** Another node was asked what it sees. */
  @Immutable
  record PeerProbed(EffectId effect, NodeId node, PeerProbe probe) implements Observation {}

  /** A login has ended. */
  @Immutable
  record LoginFinished(EffectId effect, LoginResult result) implements Observation {}

  /** The login's page waits for its {@code count}-th one-time code. */
  @Immutable
  record CodeRequested(EffectId login, GatewayId gateway, int count) implements Observation {}

  /**
   * An operator handed in a one-time code; the edge keeps it. {@code count} grows by one with each.
   */
  @Immutable
  record OperatorCodeArrived(GatewayId gateway, int count) implements Observation {}

  /** Positions were compared. Without a report, the sentence says why, unless it gave way. */
  @Immutable
  record PositionsCompared(
      EffectId effect,
      Optional<ReconciliationReport> report,
      String sentence,
      ImmutableList<Allowance> allowances,
      ImmutableList<String> notes)
      implements Observation {
    /** One without news for the history. */
    public PositionsCompared(
        EffectId effect,
        Optional<ReconciliationReport> report,
        String sentence,
        ImmutableList<Allowance> allowances) {
      this(effect, report, sentence, allowances, ImmutableList.of());
    }

    /** One that lets no difference pass. */
    public PositionsCompared(
        EffectId effect, Optional<ReconciliationReport> report, String sentence) {
      this(effect, report, sentence, ImmutableList.of());
    }
  }

  /**
   * The account was read; empty if that failed.
   *
   * @param silent a request for positions got no answer at all, not even an error
   */
  @Immutable
  record AccountRead(
      EffectId effect,
      GatewayId gateway,
      Optional<AccountReading> reading,
      String sentence,
      boolean silent)
      implements Observation {
    public AccountRead(
        EffectId effect, GatewayId gateway, Optional<AccountReading> reading, String sentence) {
      this(effect, gateway, reading, sentence, false);
    }
  }

  /**
   * The engine and its folders were probed.
   *
   * @param folders empty if none are declared, or if {@code failure} says why
   * @param opening the number of the relay's opening; 0 while it is shut
   * @param skipped the jobs that were due while the engine ran nowhere; said once after a start
   * @param jobsRanUntil when a timer last started a job here, if the engine has no state
   */
  @Immutable
  record EngineProbed(
      EffectId effect,
      EngineStatus status,
      Optional<StateStatus> folders,
      String failure,
      long opening,
      Optional<String> skipped,
      Optional<Instant> jobsRanUntil,
      Optional<ComposeAct> byOwner,
      Optional<StoppedServices.Report> stopped)
      implements Observation {
    /** Whether another probe has found the same. */
    public boolean sameAs(EngineProbed other) {
      return other.equals(
          new EngineProbed(
              other.effect,
              status,
              folders,
              failure,
              opening,
              skipped,
              jobsRanUntil,
              byOwner,
              stopped));
    }
  }

  /** A snapshot of the engine's state is whole. */
  @Immutable
  record SnapshotTaken(EffectId effect, StateStamp stamp) implements Observation {}

  /** The relay is shut, and its drain has not delivered so many orders and cancellations. */
  @Immutable
  record OrdersCutOff(EffectId effect, int count) implements Observation {}

  /** The number of connections that a relay has lately refused has changed. */
  @Immutable
  record RefusalsCounted(GatewayId gateway, RelayRecord.Refusals refusals) implements Observation {}

  /** Only for the status. */
  @Immutable
  record RelayUsed(GatewayId gateway, RelayRecord.Use use) implements Observation {}

  /** The files that the configuration refers to were checked; these cannot be used now. */
  @Immutable
  record InputsChecked(ImmutableList<UnusableInput> unusable) implements Observation {}

  /**
   * A bug has failed a reading. Only for the status.
   *
   * @param task completes "could not", as in "read the account"
   */
  @Immutable
  record BugSurvived(String task) implements Observation {
    /** How long the status warns of it. A support bundle has the logs of that time. */
    public static final Duration SHOWN_FOR = Duration.ofDays(1);
  }

  /** The source of expected positions was tried, with a different result than last time. */
  @Immutable
  record BooksRead(GatewayId gateway, BooksState books) implements Observation {}

  /** The secrets of a gateway's logins were read, and differ from the last reading. */
  @Immutable
  record SecretsRead(GatewayId gateway, HeldSecrets held) implements Observation {}

  /** An operator's command arrived. */
  @Immutable
  record CommandReceived(long call, Command command) implements Observation {}

  /**
   * Prohibitions were found that may not be in coordination yet.
   *
   * @param saved they come from the state directory, not from a peer
   */
  @Immutable
  record ProhibitionsLearned(ImmutableList<Prohibition> prohibitions, boolean saved)
      implements Observation {}

  /** A new leader asks us to stop acting for the gateway under any epoch below its own. */
  @Immutable
  record RelinquishRequested(long call, NodeId from, GatewayId gateway, Epoch epoch)
      implements Observation {}
}
