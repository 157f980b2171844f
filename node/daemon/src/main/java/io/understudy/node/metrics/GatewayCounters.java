package io.understudy.node.metrics;

import com.google.common.collect.ImmutableList;
import io.micrometer.core.instrument.Counter;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Counts events of one gateway by comparing successive statuses: transitions, finished login
 * attempts, changes of the session and of the leader, takeovers, waits for a time step. For one
 * thread, except {@link #addLastReconnect}.
 */
final class GatewayCounters {
  private final GatewayId gateway;
  private final Meters meters;
  private final TakeoverMeters takeovers;

  /** Never {@link SessionState#UNKNOWN}: a probe without an answer is not a change. */
  private SessionState lastKnown = SessionState.LOGGED_OUT;

  private boolean connectedBefore;

  /** The last epoch that this daemon has claimed. */
  private Epoch lastLed = Epoch.NONE;

  /** Whether another login has taken the session, and ours has not come back since. */
  private boolean taken;

  private volatile Optional<Instant> lastReconnect = Optional.empty();
  private Optional<Instant> waitsForCodeSince = Optional.empty();

  GatewayCounters(GatewayId gateway, Meters meters, TakeoverMeters takeovers, NodeStatus first) {
    this.gateway = gateway;
    this.meters = meters;
    this.takeovers = takeovers;
    showAll();
    first
        .self()
        .cell(gateway)
        .ifPresent(cell -> {
          lastLed = cell.epoch();
          countSession(cell, first.at());
          countTaken(cell);
        });
  }

  /** Creates all counters at the start, so that the first increment is visible. */
  private void showAll() {
    for (Phase phase : Phase.values()) {
      var _ = counter(MeterName.TRANSITIONS, phase);
    }
    for (Verdict verdict : Verdict.values()) {
      if (settled(verdict)) {
        var _ = counter(MeterName.LOGIN_ATTEMPTS, verdict);
      }
    }
    for (LeaderChange reason : LeaderChange.values()) {
      var _ = counter(MeterName.LEADER_CHANGES, reason);
    }
    var _ = plain(MeterName.RECONNECTS);
    var _ = plain(MeterName.RECONNECT_FAILURES);
    var _ = plain(MeterName.COMPETING_SESSIONS);
    takeovers.show(gateway);
  }

  void count(NodeStatus former, NodeStatus next) {
    countLogins(former, next);
    next.timeline(gateway)
        .completedBy(next.self().node(), former.timeline(gateway))
        .forEach(takeover -> takeovers.add(takeover, next.at()));
    Optional<CellRecord> before = former.self().cell(gateway);
    next.self()
        .cell(gateway)
        .ifPresent(cell -> {
          countTransition(before, cell);
          countLeader(before, cell, next);
          countSession(cell, next.at());
          countTaken(cell);
          countCodeWait(cell, next.at());
        });
  }

  private void countTransition(Optional<CellRecord> before, CellRecord now) {
    boolean moved =
        before
            .filter(b -> b.phase() == now.phase())
            .filter(b -> b.phaseSince().equals(now.phaseSince()))
            .isEmpty();
    if (moved) {
      counter(MeterName.TRANSITIONS, now.phase()).increment();
    }
  }

  private void countLeader(Optional<CellRecord> before, CellRecord now, NodeStatus next) {
    Epoch former = before.map(CellRecord::epoch).orElse(Epoch.NONE);
    if (!now.epoch().isAfter(former)) {
      return;
    }
    LeaderChange change = LeaderChange.of(next, gateway, now.epoch());
    // No other node has claimed in between, as after a logout.
    boolean returned = change == LeaderChange.CEDED && now.epoch().equals(lastLed.next());
    if (!returned) {
      counter(MeterName.LEADER_CHANGES, change).increment();
    }
    lastLed = now.epoch();
  }

  private void countSession(CellRecord cell, Instant at) {
    SessionState session = cell.session();
    if (session == SessionState.UNKNOWN || session == lastKnown) {
      return;
    }
    if (session == SessionState.ESTABLISHED) {
      if (connectedBefore) {
        plain(MeterName.RECONNECTS).increment();
      }
      connectedBefore = true;
      lastReconnect = Optional.of(at);
    }
    lastKnown = session;
  }

  /** IB Gateway's status does not always show it: only the next login learns of the other one. */
  private void countTaken(CellRecord cell) {
    if (cell.session() == SessionState.COMPETING
        || cell.reason().is(ReasonCode.COMPETING_SESSION)) {
      if (!taken) {
        plain(MeterName.COMPETING_SESSIONS).increment();
      }
      taken = true;
    } else if (cell.session() == SessionState.ESTABLISHED) {
      taken = false;
    }
  }

  private void countCodeWait(CellRecord cell, Instant at) {
    boolean waits = cell.reason().is(ReasonCode.CODE_STEP_AWAITED);
    if (waits) {
      waitsForCodeSince = waitsForCodeSince.or(() -> Optional.of(at));
    } else {
      waitsForCodeSince
          .map(since -> Duration.between(since, at))
          .filter(wait -> !wait.isNegative())
          .ifPresent(wait -> takeovers.addCodeWait(gateway, wait));
      waitsForCodeSince = Optional.empty();
    }
  }

  /** The ledger belongs to the whole cluster; each node counts its own attempts. */
  private void countLogins(NodeStatus former, NodeStatus next) {
    if (former.cluster().isEmpty()) {
      return;
    }
    ImmutableList<LoginAttempt> before = attempts(former);
    for (LoginAttempt attempt : attempts(next)) {
      boolean own = attempt.node().equals(next.self().node());
      boolean known =
          before.stream().anyMatch(b -> b.id().equals(attempt.id()) && settled(b.verdict()));
      if (own && settled(attempt.verdict()) && !known) {
        counter(MeterName.LOGIN_ATTEMPTS, attempt.verdict()).increment();
        if (attempt.verdict() != Verdict.SUCCEEDED) {
          plain(MeterName.RECONNECT_FAILURES).increment();
        }
      }
    }
  }

  private ImmutableList<LoginAttempt> attempts(NodeStatus status) {
    return status
        .records(gateway)
        .map(records -> records.ledger().value().attempts())
        .orElseGet(ImmutableList::of);
  }

  private static boolean settled(Verdict verdict) {
    return switch (verdict) {
      case OPEN -> false;
      case SUCCEEDED, NOT_SUBMITTED, REFUSED, UNKNOWN, FORGIVEN -> true;
    };
  }

  void addLastReconnect(Meters.Points points) {
    lastReconnect.ifPresent(at -> points.add(at.toEpochMilli() / 1e3, gateway.value()));
  }

  private Counter plain(MeterName name) {
    return meters.counter(name, gateway.value());
  }

  private Counter counter(MeterName name, Enum<?> label) {
    return meters.counter(name, gateway.value(), Meters.label(label));
  }
}
