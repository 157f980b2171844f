package io.understudy.node.core.cell;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GatewayRecords.Versioned;
import io.understudy.node.core.records.GuardedWrite.Condition;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.StandbyObstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one pass knows of a cell from outside: its settings, what was seen of it, and what time it
 * is. Nothing here changes during the pass, except that a rule may set the time at which it wants
 * to run again.
 */
public class CellFacts {
  /** A switchover that has not happened by then is forgotten. */
  private static final Duration SWITCHOVER_MAX = Duration.ofMinutes(2);

  /** How many recorded prohibitions of each kind are distinguished. */
  private static final int IN_FORCE_MAX = 8;

  /** A node that has failed to log in would do no better for this long. */
  private static final Duration NO_BETTER_FOR = Duration.ofMinutes(15);

  public final NodeSettings node;
  public final CellSettings settings;
  public final Observations seen;
  public final Now now;
  private final NodePass nodePass;
  private final Optional<GatewayRecords> records;
  private final ImmutableList<Prohibition> held;
  private final Directives directives;
  private final Optional<Observations.GatewayProbe> probe;
  private final GatewayStatus status;

  CellFacts(NodePass nodePass, CellSettings settings) {
    this.nodePass = nodePass;
    this.node = nodePass.settings;
    this.settings = settings;
    this.seen = nodePass.seen;
    this.now = nodePass.now;
    records = seen.snapshot().flatMap(s -> Optional.ofNullable(s.gateways().get(gateway())));
    held = nodePass.held(gateway());
    directives = records.map(r -> r.directives().value()).orElse(Directives.NONE).withHeld(held);
    probe = Optional.ofNullable(seen.gateways().get(gateway()));
    status = probe.map(Observations.GatewayProbe::status).orElse(GatewayStatus.UNSEEN);
  }

  public GatewayId gateway() {
    return settings.gateway();
  }

  public boolean leaseHeld() {
    return nodePass.leaseHeld;
  }

  public Optional<MonotonicTime> leaseEnd() {
    return nodePass.leaseEnd;
  }

  /** Coordination answers and the lease runs: something new may be started. */
  public boolean mayAct() {
    return seen.connected() && leaseHeld();
  }

  /** The gateway's records, if they were read. */
  public Optional<GatewayRecords> records() {
    return records;
  }

  public boolean elected() {
    return records().map(r -> r.election().ownFirst()).orElse(false);
  }

  /** What the rules obey: the record, and the prohibitions that this node holds. */
  public Directives directives() {
    return directives;
  }

  /** The prohibitions that this node has not yet seen in coordination. */
  public ImmutableList<Prohibition> held() {
    return held;
  }

  /** Those of that kind that are held, and the newest on record that have not ended. */
  public ImmutableList<Prohibition> inForce(Prohibition.Kind kind) {
    if (held.isEmpty() && records.filter(all -> all.directives().value().forbids(kind)).isEmpty()) {
      return ImmutableList.of();
    }
    Stream<Prohibition> recorded =
        records.stream()
            .flatMap(all -> all.directives().value().inForce(kind))
            .limit(IN_FORCE_MAX)
            .map(r ->
                new Prohibition(gateway(), kind, r.requestId(), r.operator(), r.reason(), r.at()));
    return Stream.concat(held.stream().filter(one -> one.kind() == kind), recorded)
        .collect(ImmutableList.toImmutableList());
  }

  /** The operators' directives without those of a drill. */
  public Directives operatorsDirectives() {
    return records()
        .map(GatewayRecords::operatorsDirectives)
        .orElse(Directives.NONE)
        .withHeld(held);
  }

  public LoginLedger ledger() {
    return records().map(r -> r.ledger().value()).orElse(LoginLedger.EMPTY);
  }

  /** Until when the next login could be one too many for a day. */
  public Optional<Instant> cappedUntil(LoginLedger ledger) {
    return LoginPauses.cappedUntil(ledger, now.wall(), settings.loginBudget().submissions());
  }

  /** Whether a login from that node has failed so recently that it would do no better now. */
  public boolean failedLately(NodeId other) {
    Instant lately = now.wall().minus(NO_BETTER_FOR);
    return ledger().sinceSuccess().stream()
        .anyMatch(failed -> failed.node().equals(other) && failed.at().isAfter(lately));
  }

  public HeldSecrets secrets() {
    return seen.secrets().getOrDefault(gateway(), HeldSecrets.NONE);
  }

  public BooksState books() {
    return seen.books().getOrDefault(gateway(), new BooksState.Unread());
  }

  public GatewayStatus status() {
    return status;
  }

  /** When the gateway was last probed; empty if never. */
  public Optional<MonotonicTime> probedAt() {
    return probe.map(Observations.GatewayProbe::at);
  }

  /** The probe that the status is from. */
  Optional<EffectId> lastProbe() {
    return probe.map(Observations.GatewayProbe::effect);
  }

  public boolean probedSince(MonotonicTime time) {
    return probedAt().filter(at -> at.isAfter(time)).isPresent();
  }

  /** The switchover under way, unless it has expired or its target is gone. */
  public Optional<Directives.Switchover> switchover() {
    Duration forEngine =
        settings
            .engine()
            .map(engine -> engine.handoverMax().plus(EngineSettings.JOB_WAIT))
            .orElse(Duration.ZERO);
    return directives()
        .switchover()
        .filter(s -> !elapsed(s.at(), SWITCHOVER_MAX.plus(forEngine).plus(forBacklog(s))))
        .filter(s -> seen.snapshot().map(c -> c.nodes().containsKey(s.target())).orElse(true));
  }

  private Duration forBacklog(Directives.Switchover order) {
    return order.force() ? Duration.ZERO : HandoverOrders.BACKLOG_MAX;
  }

  public boolean isUs(Claim claim) {
    return claim.node().equals(node.self()) && claim.instance().equals(node.instance());
  }

  /** A standby elsewhere that says it could take over now. */
  public Optional<NodeId> readyElsewhere() {
    return elsewhere(NodeRecord.CellRecord::ready).findFirst();
  }

  /** The standby that a command means if it names none; its record says whether it is ready. */
  public Optional<NodeId> bestElsewhere() {
    return readyElsewhere()
        .or(() -> elsewhere(NodeRecord.CellRecord::couldLogIn).findFirst())
        .or(() ->
            elsewhere(other -> StandbyObstacle.TRIAL_FAILED.matches(other.reason())).findFirst());
  }

  /** The other nodes whose cell matches, according to their last records. */
  public Stream<NodeId> elsewhere(Predicate<NodeRecord.CellRecord> cell) {
    return seen.snapshot().stream()
        .flatMap(snapshot -> snapshot.nodes().values().stream())
        .filter(record -> !record.node().equals(node.self()))
        .filter(record -> record.cell(gateway()).filter(cell).isPresent())
        .map(NodeRecord::node);
  }

  /** The window of IBKR's maintenance that we are in, or in whose overrun. */
  public Optional<MaintenanceWindow> maintenance() {
    return settings.maintenance().stream().filter(window -> window.excuses(now.wall())).findFirst();
  }

  /** The gateway's cell on that node, according to that node's last record. */
  public Optional<NodeRecord.CellRecord> cellAt(NodeId other) {
    return seen.snapshot()
        .map(snapshot -> snapshot.nodes().get(other))
        .flatMap(record -> record.cell(gateway()));
  }

  public ImmutableMap<NodeId, WatchedPeer> peers() {
    return nodePass.peers;
  }

  // ---- ends of effects

  public Optional<Observation> outcome(EffectId effect) {
    return Optional.ofNullable(seen.outcomes().get(effect));
  }

  public boolean finished(EffectId effect) {
    return seen.outcomes().containsKey(effect);
  }

  public boolean succeeded(EffectId effect) {
    return seen.outcomes().get(effect) instanceof Observation.EffectFinished end && end.succeeded();
  }

  /** Whether it failed, and will fail again until an operator has fixed the cause. */
  public boolean failedPermanently(EffectId effect) {
    return seen.outcomes().get(effect) instanceof Observation.EffectFinished end && end.permanent();
  }

  public String failure(EffectId effect) {
    return seen.outcomes().get(effect) instanceof Observation.EffectFinished end
        ? end.sentence()
        : "no answer";
  }

  // ---- times that a rule waits for

  /** Whether that time has come. If not, schedules a pass for that time at the latest. */
  public boolean due(MonotonicTime time) {
    if (!now.monotonic().isBefore(time)) {
      return true;
    }
    wakeAt(time);
    return false;
  }

  /** As {@link #due}, by the wall clock. */
  public boolean reached(Instant time) {
    return isOver(Duration.between(now.wall(), time));
  }

  /** Whether the wait since a recorded time, which may be any, is over by the wall clock. */
  public boolean elapsed(Instant from, Duration wait) {
    return isOver(wait.minus(Duration.between(from, now.wall())));
  }

  private boolean isOver(Duration left) {
    if (!left.isPositive()) {
      return true;
    }
    if (left.compareTo(NodePass.WAKE_MAX) < 0) {
      wakeIn(left);
    }
    return false;
  }

  public void wakeAt(MonotonicTime time) {
    nodePass.wakeAt(time);
  }

  /** See {@link NodePass#wakeUnlessCalmAt}. */
  public void wakeUnlessCalmIn(Duration duration) {
    nodePass.wakeUnlessCalmAt(now.monotonic().plus(duration));
  }

  /** See {@link NodePass#stayAwake}. */
  public void stayAwake() {
    nodePass.stayAwake();
  }

  public void wakeIn(Duration duration) {
    nodePass.wakeAt(now.monotonic().plus(duration));
  }

  // ---- conditions of writes

  public static Condition unchanged(RecordName name, Versioned<?> record) {
    return new Condition(name, record.version());
  }

  /** Our claim and our custody must still stand: what every login write checks. */
  public ImmutableList<Condition> stillEntitled(GatewayRecords records) {
    return ImmutableList.of(
        unchanged(RecordName.CLAIM, records.claim()),
        unchanged(RecordName.CUSTODY, records.custody()));
  }
}
