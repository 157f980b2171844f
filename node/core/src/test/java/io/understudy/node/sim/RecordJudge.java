package io.understudy.node.sim;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks each guarded write: what it may change, in whose name, and when. */
final class RecordJudge {
  private static final Duration CLOCK_ERROR_MAX = Duration.ofHours(2);

  /** Clocks of machines run at different speeds. */
  private static final long STABLE_MIN = 45 * World.SECOND;

  private static final Duration IN_VAIN_PAUSE_MIN = Duration.ofSeconds(9);

  private record Place(NodeId node, GatewayId gateway) {}

  private record Login(GatewayId gateway, String attempt) {}

  private final Map<Login, Long> permitted = new HashMap<>();
  private final Set<Login> refusals = new HashSet<>();
  private final Map<Place, Long> servingSince = new HashMap<>();
  private final Set<Place> served = new HashSet<>();
  private final World world;
  private final Cluster cluster;
  private final Judge judge;

  RecordJudge(World world, Cluster cluster, Judge judge) {
    this.world = world;
    this.cluster = cluster;
    this.judge = judge;
  }

  void written(NodeId node, GuardedWrite write, GatewayRecords before, GatewayRecords after) {
    for (GuardedWrite.Update update : write.updates()) {
      switch (update) {
        case GuardedWrite.ClaimUpdate claim ->
            claimed(node, write.gateway(), before, claim.claim());
        case GuardedWrite.CustodyUpdate custody ->
            custody(node, write.gateway(), before, after, custody.custody());
        case GuardedWrite.LedgerUpdate ledger ->
            ledger(node, write, before, after, ledger.ledger());
        case GuardedWrite.DirectivesUpdate directives -> {
          judge
              .prohibitions()
              .written(write.gateway(), before.directives().value(), directives.directives());
          judge.compose().written(write.gateway(), directives.directives());
          directives(write.gateway(), directives.directives().completed());
        }
        case GuardedWrite.MarksUpdate marks -> marks(node, before, marks.marks());
        case GuardedWrite.EngineUpdate engine -> engine(node, before, engine.holder());
        case GuardedWrite.DrillUpdate drill -> judge.drills().written(node, before, drill);
      }
    }
  }

  /** Only the node that has custody names the holder of the engine's state, and only itself. */
  private void engine(NodeId node, GatewayRecords before, EngineHolder holder) {
    judge.checks(Promise.NO_STALE_EFFECT);
    if (!holder.node().equals(node)
        || before.custody().value().filter(c -> c.node().equals(node)).isEmpty()) {
      throw new PromiseBroken(
          Promise.NO_STALE_EFFECT, node + " records " + holder + " without custody");
    }
  }

  /** High-water marks are written by the leader of the highest epoch, and never sink. */
  private void marks(NodeId node, GatewayRecords before, HighWaterMarks marks) {
    judge.checks(Promise.NO_STALE_EFFECT);
    boolean entitled =
        before
            .claim()
            .value()
            .filter(claim -> claim.node().equals(node))
            .filter(claim ->
                before.custody().value().filter(c -> c.epoch().equals(claim.epoch())).isPresent())
            .isPresent();
    if (!entitled) {
      throw new PromiseBroken(
          Promise.NO_STALE_EFFECT, node + " writes marks without claim and custody");
    }
    for (HighWaterMarks.Mark mark : before.marks().value().marks()) {
      boolean kept =
          marks
              .of(mark.account())
              .filter(m -> m.netLiquidation().compareTo(mark.netLiquidation()) >= 0)
              .isPresent();
      if (!kept) {
        throw new PromiseBroken(Promise.NO_STALE_EFFECT, node + " lowers " + mark + " to " + marks);
      }
    }
  }

  private void claimed(NodeId node, GatewayId gateway, GatewayRecords before, Claim claim) {
    judge.alone().claimed(node, gateway, before);
    judge.checks(Promise.MONOTONIC_EPOCH);
    Epoch highest = before.claim().value().map(Claim::epoch).orElse(Epoch.NONE);
    if (!claim.epoch().isAfter(highest) || !claim.node().equals(node)) {
      throw new PromiseBroken(
          Promise.MONOTONIC_EPOCH, node + " claims " + claim.epoch() + " after " + highest);
    }
  }

  private void custody(
      NodeId node,
      GatewayId gateway,
      GatewayRecords before,
      GatewayRecords after,
      Optional<Custody> custody) {
    judge.checks(Promise.FENCE_BEFORE_START);
    if (AloneJudge.withdraws(node, before, custody)) {
      return;
    }
    Epoch epoch = holder(after, node, "custody");
    if (custody.isEmpty()) {
      judge.mustBeStopped(node, gateway, "custody was cleared");
      return;
    }
    if (!custody.orElseThrow().epoch().equals(epoch)) {
      throw new PromiseBroken(
          Promise.NO_STALE_EFFECT, node + " takes custody in an epoch that is not the highest");
    }
    Optional<Custody> former =
        before
            .custody()
            .value()
            .filter(c -> !c.node().equals(node))
            .filter(c -> cluster.ensemble().claimantLives(gateway, c.epoch()))
            .filter(c -> !judge.answered(c.node(), gateway, epoch));
    if (former.isPresent()) {
      throw new PromiseBroken(
          Promise.FENCE_BEFORE_START,
          node + " takes custody of " + gateway + " while " + former + " has not stopped");
    }
  }

  private static Epoch holder(GatewayRecords after, NodeId node, String what) {
    Claim claim =
        after
            .claim()
            .value()
            .orElseThrow(() ->
                new PromiseBroken(
                    Promise.NO_STALE_EFFECT, node + " writes " + what + " unclaimed"));
    if (!claim.node().equals(node)) {
      throw new PromiseBroken(
          Promise.NO_STALE_EFFECT, node + " writes " + what + " in the epoch of another");
    }
    return claim.epoch();
  }

  private void ledger(
      NodeId node,
      GuardedWrite write,
      GatewayRecords before,
      GatewayRecords after,
      LoginLedger ledger) {
    if (command(before, after).isPresent()) {
      // A requested login, or an operator's check, ends the count. It is no permit.
      return;
    }
    judge.checks(Promise.LOGIN_BUDGET);
    LoginLedger old = before.ledger().value();
    if (Passwords.onlyMarks(old, ledger)) {
      return;
    }
    cluster.passwords().written(node, write, old, ledger);
    Epoch epoch = holder(after, node, "the ledger");
    ImmutableSet<LoginAttempt> known =
        Stream.concat(old.attempts().stream(), old.attempts().stream().map(LoginAttempt::proven))
            .collect(ImmutableSet.toImmutableSet());
    proofs(node, write, old, ledger);
    for (LoginAttempt attempt : ledger.attempts()) {
      boolean permit = old.attempt(attempt.id()).isEmpty();
      if (permit
          && failuresInRow(old) >= cluster.cell(write.gateway()).loginBudget().failuresMax()) {
        throw new PromiseBroken(
            Promise.LOGIN_BUDGET, node + " writes a permit although the budget is spent");
      }
      if (permit && old.lockedUntil().filter(this::isFarAhead).isPresent()) {
        throw new PromiseBroken(
            Promise.LOGIN_BUDGET, node + " writes a permit although logins are locked");
      }
      if (permit) {
        paced(node, write.gateway(), old, attempt);
      }
      if (attempt.verdict() == LoginAttempt.Verdict.UNKNOWN
          && attempt.ranToEnd()
          && refusals.contains(new Login(write.gateway(), attempt.id()))) {
        throw new PromiseBroken(Promise.LOGIN_BUDGET, node + " records a refusal as IBKR's fault");
      }
      if (!known.contains(attempt) && !attempt.epoch().equals(epoch)) {
        throw new PromiseBroken(
            Promise.NO_STALE_EFFECT, node + " writes an attempt of epoch " + attempt.epoch());
      }
    }
    boolean back =
        old.lastStep()
            .filter(s -> ledger.lastStep().filter(n -> n.compareTo(s) >= 0).isEmpty())
            .isPresent();
    if (back) {
      throw new PromiseBroken(Promise.ONE_CODE_PER_STEP, node + " takes the last step back");
    }
  }

  void refused(GatewayId gateway, String attempt) {
    refusals.add(new Login(gateway, attempt));
  }

  /** Counted independently, from the design: the budget is for refusals. */
  private static int failuresInRow(LoginLedger ledger) {
    int failures = 0;
    for (LoginAttempt attempt : ledger.attempts()) {
      switch (attempt.verdict()) {
        case SUCCEEDED -> failures = 0;
        case REFUSED -> failures++;
        case OPEN, UNKNOWN, NOT_SUBMITTED, FORGIVEN -> {}
      }
    }
    return failures;
  }

  /** After three successful logins without a stable service, the next does not follow at once. */
  private void paced(NodeId node, GatewayId gateway, LoginLedger old, LoginAttempt next) {
    judge.checks(Promise.ALLOWED_PACE);
    permitted.put(new Login(gateway, next.id()), world.now());
    List<LoginAttempt> row =
        old.attempts().stream()
            .filter(login -> login.verdict() == LoginAttempt.Verdict.SUCCEEDED && login.unproven())
            .toList();
    if (row.size() < 3) {
      return;
    }
    // It is too soon only if both the true time and the nodes' clocks say so.
    long passed = world.now() - permitted.getOrDefault(new Login(gateway, row.getLast().id()), 0L);
    Duration shown = Duration.between(row.getLast().at(), next.at());
    if (passed < IN_VAIN_PAUSE_MIN.toNanos() && shown.abs().compareTo(IN_VAIN_PAUSE_MIN) < 0) {
      throw new PromiseBroken(
          Promise.ALLOWED_PACE, node + " logs in at once although the last logins were in vain");
    }
  }

  /**
   * A login was not in vain when its gateway has served for a while, or was given up on purpose.
   */
  private void proofs(NodeId node, GuardedWrite write, LoginLedger old, LoginLedger next) {
    boolean proves =
        old.attempts().stream()
            .filter(attempt -> attempt.unproven())
            .anyMatch(attempt -> next.attempts().contains(attempt.proven()));
    boolean givenUp =
        write.updates().stream()
            .anyMatch(update ->
                update instanceof GuardedWrite.CustodyUpdate custody
                    && custody.custody().isEmpty());
    if (proves && !givenUp && !hasServed(new Place(node, write.gateway()))) {
      throw new PromiseBroken(
          Promise.LOGIN_BUDGET, node + " calls a service stable that has only begun");
    }
  }

  void decided(NodeId node, Decision.Transition transition) {
    Place place = new Place(node, transition.gateway());
    if (hasServed(place)) {
      served.add(place);
    }
    if (transition.to() == Phase.SERVING) {
      servingSince.put(place, world.now());
    } else {
      servingSince.remove(place);
    }
  }

  private boolean hasServed(Place place) {
    Long since = servingSince.get(place);
    return served.contains(place) || (since != null && world.now() - since >= STABLE_MIN);
  }

  /** By every clock of the cluster, however wrong it may be in this run. */
  private boolean isFarAhead(Instant until) {
    return until.minus(CLOCK_ERROR_MAX).isAfter(world.wall());
  }

  /** The operator's command that this write accepts, if it does. */
  private static Optional<String> command(GatewayRecords before, GatewayRecords after) {
    List<CompletedRequest> old = before.directives().value().completed();
    List<CompletedRequest> completed = after.directives().value().completed();
    return completed.isEmpty() || (!old.isEmpty() && old.getLast().equals(completed.getLast()))
        ? Optional.empty()
        : Optional.of(completed.getLast().command());
  }

  private void directives(GatewayId gateway, List<CompletedRequest> completed) {
    judge.checks(Promise.COMMAND_ANSWERED);
    long distinct = completed.stream().map(CompletedRequest::requestId).distinct().count();
    if (distinct != completed.size()) {
      throw new PromiseBroken(
          Promise.COMMAND_ANSWERED, gateway + " carried out one request twice: " + completed);
    }
  }
}
