package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.interruptions.RecordBound;
import io.understudy.node.core.interruptions.Stretch;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What this node has seen of a gateway's orders, and has not saved yet. Thread-safe. */
final class Sightings {
  /** The loop publishes each second, and nodes probe each other as often. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  /** A node that does not lead leaves this much to the leader, which knows better. */
  private static final Duration LEFT_TO_LEADER = Duration.ofMinutes(1);

  /** A longer recovery is a fault of its own, even after a planned step. */
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(3);

  private static final int STRETCHES_MAX = 1_000;

  private final GatewayId gateway;
  private final List<MaintenanceWindow> windows;
  private final Duration sessionTimeout;
  private final List<Stretch> stretches = new ArrayList<>();

  /** Those that began before this node, as the leader, noticed them. */
  private final List<Stretch> late = new ArrayList<>();

  /** The present state, which has no length yet. */
  private Optional<Stretch> present = Optional.empty();

  private List<Instant> logins = List.of();
  private Instant now = Instant.EPOCH;
  private Instant awakeSince = Instant.EPOCH;
  private Instant ledUntil = Instant.EPOCH;
  private Instant recoveryBegan = Instant.EPOCH;

  /** This node's epoch, from when it may have been replaced until it knows. */
  private Optional<Epoch> doubted = Optional.empty();

  /** When this node first saw the present cause. */
  private Instant causeSince = Instant.EPOCH;

  Sightings(GatewayId gateway, List<MaintenanceWindow> windows, Duration sessionTimeout) {
    this.gateway = gateway;
    this.windows = windows;
    this.sessionTimeout = sessionTimeout;
  }

  /**
   * @param troubleSince as the probes of this node's gateway know it
   */
  synchronized void add(NodeStatus status, Optional<Instant> troubleSince) {
    Optional<GatewayRecords> records = status.records(gateway);
    if (records.isEmpty()) {
      return;
    }
    if (Duration.between(now, status.at()).abs().compareTo(SILENCE_MAX) > 0) {
      // This node was frozen, or its clock was set.
      present = Optional.empty();
      awakeSince = status.at();
      recoveryBegan = status.at();
      ledUntil = Comparators.min(ledUntil, status.at());
    }
    now = status.at();
    doubted.flatMap(epoch -> successor(status, records.get(), epoch)).ifPresent(this::forgetAfter);
    Optional<CellRecord> own =
        status
            .self()
            .cell(gateway)
            .filter(cell -> cell.phase().entitled())
            .filter(cell -> successor(status, records.get(), cell.epoch()).isEmpty());
    if (own.isPresent()) {
      doubted = own.filter(cell -> mayBeReplaced(status, cell)).map(CellRecord::epoch);
      ledUntil = doubted.isPresent() ? ledUntil : now;
    }
    logins = submitted(records.get().ledger().value().attempts());
    if (leaderUnseen(status)) {
      // The time stays unseen, which that leader fills in if it returns.
      present = Optional.empty();
      recoveryBegan = now;
      return;
    }
    boolean maintenance = windows.stream().anyMatch(window -> window.excuses(status.at()));
    Sighting seen = Sighting.of(status, gateway, records.get(), sessionTimeout, maintenance);
    if (seen.cause().equals(Optional.of(Cause.NO_QUORUM))
        && now.isBefore(awakeSince.plus(SILENCE_MAX))) {
      // A freeze ends this node's own connection, which says nothing about the quorum.
      present = Optional.empty();
      return;
    }
    if (own.filter(cell -> cell.phase().mayAct()).isPresent()) {
      troubleSince.ifPresent(since -> backdate(seen, Comparators.max(since, awakeSince)));
    }
    add(seen);
  }

  /** Whether another node may serve without a lease, and its record is missing or old. */
  private boolean leaderUnseen(NodeStatus status) {
    if (status.connected()) {
      return Holder.of(status, gateway)
          .filter(holder ->
              !holder.registered()
                  || status
                          .lastContact()
                          .getOrDefault(holder.node(), Duration.ZERO)
                          .compareTo(SILENCE_MAX)
                      > 0)
          .isPresent();
    }
    return status.manualTakeover(gateway)
        && status.custody(gateway).filter(own -> own.node().equals(status.self().node())).isEmpty();
  }

  /** Such a leader must not record its shut gate over the last seconds of a successor. */
  private boolean mayBeReplaced(NodeStatus status, CellRecord own) {
    boolean withoutLease = !status.connected() || status.self().leaseRemaining().isEmpty();
    return status.manualTakeover(gateway)
        && ((status.alone(own) && withoutLease) || own.reason().is(ReasonCode.CUSTODY_IN_DOUBT));
  }

  private static Optional<Claim> successor(NodeStatus status, GatewayRecords records, Epoch own) {
    return records
        .claim()
        .value()
        .filter(claim -> claim.epoch().isAfter(own) && !claim.node().equals(status.self().node()));
  }

  /** A leader may learn late that it was replaced. Its own state has said nothing since then. */
  private void forgetAfter(Claim successor) {
    Instant replaced = successor.at().truncatedTo(ChronoUnit.MILLIS);
    for (List<Stretch> seen : List.of(stretches, late)) {
      seen.removeIf(each -> !each.from().isBefore(replaced));
      seen.replaceAll(each -> each.until(Comparators.min(each.to(), replaced)));
    }
    present = Optional.empty();
    ledUntil = Comparators.min(ledUntil, replaced);
    doubted = Optional.empty();
  }

  private void backdate(Sighting seen, Instant since) {
    boolean begins = seen.cause().isPresent() && present.flatMap(Stretch::cause).isEmpty();
    Instant from = since.truncatedTo(ChronoUnit.MILLIS);
    if (begins && from.isBefore(now) && late.size() < STRETCHES_MAX) {
      late.add(new Stretch(from, now, seen.cause(), seen.sentence()));
    }
  }

  private void add(Sighting seen) {
    Instant asOf = seen.asOf().truncatedTo(ChronoUnit.MILLIS);
    Optional<Cause> cause = seen.cause();
    if (cause.map(each -> each.isCertain() && each != Cause.RESTART).orElse(true)) {
      recoveryBegan = now;
    } else if (now.isAfter(recoveryBegan.plus(RECOVERY_MAX))) {
      cause = Optional.of(Cause.STALLED);
    }
    if (!cause.equals(present.flatMap(Stretch::cause))) {
      causeSince = now;
    }
    Instant from = present.map(Stretch::from).orElse(asOf);
    if (asOf.isAfter(from)) {
      boolean silent = Duration.between(from, asOf).compareTo(SILENCE_MAX) > 0;
      boolean haltedLater =
          causeSince.isAfter(from)
              && cause.filter(each -> each.kind() == Cause.Kind.OPERATOR).isPresent();
      if (silent && haltedLater && seen.loss().isPresent()) {
        Sighting.Why loss = seen.loss().orElseThrow();
        append(new Stretch(from, asOf, Optional.of(loss.cause()), loss.sentence()));
      } else if (cause.equals(Optional.of(Cause.LEADER_LOST)) || (silent && cause.isPresent())) {
        append(new Stretch(from, asOf, cause, seen.sentence()));
      } else if (!silent) {
        append(present.orElseThrow().until(asOf));
      }
      seen.servesSince().ifPresent(this::forgetGuessesAfter);
    }
    Instant reached = Comparators.max(from, asOf);
    present = Optional.of(new Stretch(reached, reached, cause, seen.sentence()));
  }

  private void append(Stretch next) {
    if (!stretches.isEmpty()
        && stretches.getLast().to().equals(next.from())
        && stretches.getLast().cause().equals(next.cause())) {
      stretches.add(stretches.removeLast().until(next.to()));
    } else if (stretches.size() < STRETCHES_MAX) {
      stretches.add(next);
    }
  }

  /** A node that was cut off itself learns only now that another one has served meanwhile. */
  private void forgetGuessesAfter(Instant served) {
    stretches.removeIf(each ->
        each.to().isAfter(served.plus(SILENCE_MAX))
            && each.cause()
                .filter(cause -> cause == Cause.NO_QUORUM || cause == Cause.LEADER_LOST)
                .isPresent());
  }

  /** The newest attempt may still turn out to have submitted nothing. */
  private static List<Instant> submitted(List<LoginAttempt> attempts) {
    return attempts.stream()
        .filter(each -> each.verdict() != LoginAttempt.Verdict.NOT_SUBMITTED)
        .filter(
            each -> each.verdict() != LoginAttempt.Verdict.OPEN || !each.equals(attempts.getLast()))
        .map(LoginAttempt::at)
        .toList();
  }

  /** Up to when this node may save what it has seen. */
  synchronized Instant due() {
    return Comparators.max(ledUntil, now.minus(LEFT_TO_LEADER)).truncatedTo(ChronoUnit.MILLIS);
  }

  /** The record with what this node has seen up to that moment. */
  synchronized InterruptionRecord fill(InterruptionRecord record, Instant end) {
    InterruptionRecord filled = record;
    for (Stretch each : stretches) {
      if (each.from().isBefore(end)) {
        filled = filled.with(each.until(Comparators.min(each.to(), end)));
      }
    }
    for (Stretch each : late) {
      // It overrules what other nodes have seen, so only a leader that is sure of itself saves it.
      if (!each.to().isAfter(ledUntil)) {
        filled = filled.withLate(each);
      }
    }
    return RecordBound.apply(filled.withLogins(logins), now);
  }

  synchronized void savedUntil(Instant end) {
    stretches.removeIf(each -> each.to().isBefore(end));
    late.removeIf(each -> each.to().isBefore(end));
  }
}
