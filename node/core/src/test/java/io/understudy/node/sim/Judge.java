package io.understudy.node.sim;

import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sees everything at every instant, and says when a promise is broken. */
final class Judge {
  /** Two seconds on the fastest clock, less the time until the effect is handed out. */
  private static final long DRAIN_MIN = 1_900 * World.MILLI;

  /** A pass, a lane and a fence: what stopping may take once nothing stands in its way. */
  private static final long STOP_MAX = 700 * World.MILLI;

  /** A late pass. */
  private static final long PASS_MAX = 350 * World.MILLI;

  private record Place(Daemon daemon, GatewayId gateway) {}

  private final World world;
  private final Cluster cluster;
  private final Map<Place, Epoch> stoppedFor = new HashMap<>();
  private boolean ticketsGetLost;
  private long passes;
  private long logins;
  private long excused;
  private final Tally checks = new Tally();
  private final DrillJudge drills;
  private final CoreJudge core = new CoreJudge(checks);
  private final RecordJudge records;
  private final PaceJudge pace;
  private final PositionJudge positions;
  private final SuccessionJudge succession;
  private final ProhibitionJudge prohibitions;
  private final AloneJudge alone;
  private final ComposeJudge compose;

  Judge(World world, Cluster cluster) {
    this.world = world;
    this.cluster = cluster;
    drills = new DrillJudge(cluster, this);
    records = new RecordJudge(world, cluster, this);
    positions = new PositionJudge(world, cluster, this);
    pace = new PaceJudge(world, cluster, this);
    succession = new SuccessionJudge(cluster, this);
    prohibitions = new ProhibitionJudge(world, cluster, this);
    alone = new AloneJudge(cluster, this);
    compose = new ComposeJudge(cluster);
  }

  ComposeJudge compose() {
    return compose;
  }

  AloneJudge alone() {
    return alone;
  }

  ProhibitionJudge prohibitions() {
    return prohibitions;
  }

  DrillJudge drills() {
    return drills;
  }

  CoreJudge core() {
    return core;
  }

  RecordJudge records() {
    return records;
  }

  PositionJudge positions() {
    return positions;
  }

  PaceJudge pace() {
    return pace;
  }

  long passes() {
    return passes;
  }

  long logins() {
    return logins;
  }

  /** How often each promise was checked. */
  Tally checks() {
    return checks;
  }

  /** Moments in which a lease was late because the machine's clock had stood still. */
  long excused() {
    return excused;
  }

  void checks(Promise promise) {
    checks.add(promise, 1);
  }

  // ---- passes

  void decided(Daemon daemon, Decision decision) {
    passes++;
    succession.passed();
    alone.passed(daemon, decision);
    for (Decision.Transition transition : decision.transitions()) {
      pace.decided(daemon, transition);
      succession.decided(daemon, transition);
      alone.decided(daemon, transition);
      records.decided(daemon.id(), transition);
      if (transition.signal() == Signal.CEDE_ORDERED
          && transition.reason().code().equals("Switchover")) {
        cluster.engines(transition.gateway()).ifPresent(engines -> engines.switchesOver(daemon));
        mustHaveHeardSuccessor(daemon, transition.gateway());
      }
      switch (transition.signal()) {
        case FENCED -> mustBeFenced(daemon, transition.gateway());
        case CEDED -> mustBeStopped(daemon.id(), transition.gateway(), "CEDED was decided");
        default -> {}
      }
    }
  }

  // ---- coordination

  void left(NodeId node, GatewayId gateway) {
    mustBeStopped(node, gateway, "the election was left");
  }

  private void mustHaveHeardSuccessor(Daemon daemon, GatewayId gateway) {
    Directives.Switchover order = daemon.switchover(gateway).orElseThrow();
    checks(Promise.ANSWERED_HANDOVER);
    if (!order.force() && !daemon.heard.contains(order.target())) {
      throw new PromiseBroken(
          Promise.ANSWERED_HANDOVER,
          daemon.id() + " cedes to " + order.target() + ", which does not answer");
    }
  }

  private void mustBeFenced(Daemon daemon, GatewayId gateway) {
    checks(Promise.SELF_FENCE);
    if (daemon.machine().program(gateway).ours()) {
      throw new PromiseBroken(
          Promise.SELF_FENCE, daemon.id() + " believes that " + gateway + " is fenced: it acts");
    }
  }

  void mustBeStopped(NodeId node, GatewayId gateway, String when) {
    checks(Promise.STOP_BEFORE_RELEASE);
    Machine machine = cluster.machine(node);
    boolean relayOpen = machine.daemon().flatMap(d -> d.edges().relayOpen(gateway)).isPresent();
    if (machine.program(gateway).ours() || relayOpen) {
      String acts = relayOpen ? "'s relay is open" : " is logged in";
      throw new PromiseBroken(
          Promise.STOP_BEFORE_RELEASE,
          when + " by " + node + " while its gateway " + gateway + acts);
    }
  }

  void relinquished(Daemon daemon, GatewayId gateway, Epoch epoch) {
    checks(Promise.FENCE_BEFORE_START);
    boolean open = daemon.edges().relayOpen(gateway).isPresent();
    if (daemon.machine().program(gateway).ours() || open) {
      throw new PromiseBroken(
          Promise.FENCE_BEFORE_START, daemon.id() + " confirms a stop that did not happen");
    }
    stoppedFor.merge(new Place(daemon, gateway), epoch, (a, b) -> a.isAfter(b) ? a : b);
  }

  /** Whether that node has confirmed to the claimant of that epoch that it has stopped. */
  boolean answered(NodeId former, GatewayId gateway, Epoch epoch) {
    return stoppedFor.entrySet().stream()
        .anyMatch(e ->
            e.getKey().gateway().equals(gateway)
                && e.getKey().daemon().id().equals(former)
                && e.getValue().equals(epoch));
  }

  void exited(Daemon daemon) {
    for (GatewayId gateway : daemon.machine().programs().keySet()) {
      mustBeStopped(daemon.id(), gateway, "the daemon exited");
    }
  }

  // ---- the gateway

  /** Credentials, a code, or a request to take the brokerage session again leave the node. */
  void submission(Daemon daemon, GatewayId gateway, Epoch epoch) {
    logins++;
    world.note(() -> daemon.id() + " submits to " + gateway + " in epoch " + epoch);
    positions.dirty(daemon.edges().cell(gateway));
    checks(Promise.FIRST_LOGIN_ON_REQUEST);
    if (!cluster.ensemble().loginOrdered(gateway)) {
      throw new PromiseBroken(
          Promise.FIRST_LOGIN_ON_REQUEST,
          daemon.id() + " submits to " + gateway + ", which no operator has let log in yet");
    }
    if (!daemon.leaseRunsInTrueTime() && !alone.onRecord(daemon, gateway)) {
      excused(daemon, "submits to " + gateway);
      return;
    }
    prohibitions.submits(daemon, gateway);
    compose.submits(daemon, gateway, epoch);
    checks(Promise.NO_STALE_EFFECT);
    checks(Promise.SINGLE_SESSION);
    Optional<Epoch> highest = cluster.ensemble().claim(gateway).map(Claim::epoch);
    if (stale(gateway, epoch)) {
      throw new PromiseBroken(
          Promise.NO_STALE_EFFECT,
          daemon.id() + " submits in epoch " + epoch + ", the highest is " + highest);
    }
    boolean custody =
        cluster
            .ensemble()
            .custody(gateway)
            .filter(c -> c.node().equals(daemon.id()) && c.epoch().equals(epoch))
            .isPresent();
    if (!custody) {
      throw new PromiseBroken(
          Promise.FENCE_BEFORE_START, daemon.id() + " submits without custody of " + gateway);
    }
    for (Machine other : cluster.machines()) {
      if (other.daemon().isPresent()
          && other != daemon.machine()
          && !alone.replaced(other.daemon().orElseThrow(), gateway)) {
        mustBeOut(other.daemon().orElseThrow(), gateway, daemon);
      }
    }
  }

  /**
   * A gateway that the previous run logged in does not count: the session of that run has ended.
   */
  private static void mustBeOut(Daemon other, GatewayId gateway, Daemon submitter) {
    if (!other.leaseRunsInTrueTime() && !other.alone(gateway)) {
      return;
    }
    boolean entitled = other.permits(gateway, other.cell(gateway).epoch());
    boolean loggedIn = other.machine().program(gateway).loggedInBy(other) && other.leaseRuns();
    if (entitled || loggedIn) {
      throw new PromiseBroken(
          Promise.SINGLE_SESSION,
          submitter.id()
              + " submits to "
              + gateway
              + " while "
              + other.id()
              + (entitled ? " is entitled" : " is logged in and its lease runs"));
    }
  }

  /**
   * What no program can avoid: its clock stood still with the whole machine, so it cannot know that
   * its lease has ended. Only a guard that would have refused with a true clock is excused.
   */
  private void excused(Daemon daemon, String action) {
    if (!daemon.leaseRuns()) {
      throw new PromiseBroken(Promise.SELF_FENCE, daemon.id() + " " + action + " without a lease");
    }
    excused++;
    world.note(() -> daemon.id() + " " + action + " because its clock stood still");
  }

  /** A password leaves a node. Operators may have typed anything but a forced unlock. */
  void attempted(GatewayId gateway) {
    checks(Promise.LOGIN_BUDGET);
    Username username = Objects.requireNonNull(cluster.usernames().get(gateway));
    long atIbkr =
        username.submits(Math.max(1, cluster.cell(gateway).loginBudget().toolSubmissions()));
    if (atIbkr >= Username.LOCK_AFTER) {
      throw new PromiseBroken(
          Promise.LOGIN_BUDGET, "credentials of " + gateway + " could be IBKR's tenth failure");
    }
    // Few runs come near the cap, so the way to it is checked too.
    int counted =
        LoginPauses.failuresOfTheDay(cluster.ensemble().ledger(gateway), world.wall()).size();
    if (counted < atIbkr) {
      throw new PromiseBroken(
          Promise.LOGIN_BUDGET, gateway + " counts " + counted + " of " + atIbkr + " passwords");
    }
  }

  /** The node has heard that IBKR refuses this login. */
  void refused(Effect.Login login) {
    records.refused(login.gateway(), login.permit().attemptId());
  }

  void code(Daemon daemon, Username username, TotpStep step) {
    checks(Promise.ONE_CODE_PER_STEP);
    if (username.wasUsed(step)) {
      throw new PromiseBroken(
          Promise.ONE_CODE_PER_STEP, daemon.id() + " submits the code of " + step + " again");
    }
    boolean onRecord =
        cluster
            .ensemble()
            .ledger(username.gateway)
            .lastStep()
            .filter(last -> last.compareTo(step) >= 0)
            .isPresent();
    if (!onRecord) {
      throw new PromiseBroken(
          Promise.ONE_CODE_PER_STEP, daemon.id() + " submits a code whose step is not on record");
    }
  }

  /**
   * Entries of the election are deleted in this run. The successor claims while the former holder
   * still acts; until that has stopped, custody keeps the successor from acting.
   */
  void ticketsGetLost() {
    ticketsGetLost = true;
  }

  private boolean stale(GatewayId gateway, Epoch epoch) {
    if (cluster.ensemble().claim(gateway).filter(c -> c.epoch().equals(epoch)).isPresent()) {
      return false;
    }
    boolean custody =
        cluster.ensemble().custody(gateway).filter(c -> c.epoch().equals(epoch)).isPresent();
    return !(ticketsGetLost && custody);
  }

  // ---- after every event

  void check() {
    cluster.engines().forEach(Engines::check);
    for (Machine machine : cluster.machines()) {
      if (machine.daemon().isPresent()) {
        check(machine, machine.daemon().orElseThrow());
      }
    }
  }

  private void check(Machine machine, Daemon daemon) {
    checks(Promise.SELF_FENCE);
    leaseWithinSession(daemon);
    if (machine.frozen()) {
      return;
    }
    long lastValid = Math.max(daemon.lastValidLease(), machine.thawedAt);
    long over = world.now() - lastValid;
    boolean late = over > STOP_MAX && !machine.fencesFail;
    if (over > 0) {
      selfFencingHasBegun(machine, daemon);
    }
    for (Edges.Cell cell : daemon.edges().cells()) {
      alone.check(daemon, cell.gateway);
      if (daemon.edges().forwards(cell)) {
        passes(daemon, cell, cell.relayOpen.orElseThrow());
      }
      if (late && cell.program.ours() && !alone.keepsSession(daemon, cell.gateway)) {
        throw new PromiseBroken(
            Promise.SELF_FENCE, daemon.id() + " has no lease and its gateway is still logged in");
      }
    }
  }

  /** Long enough before the lease's end that it is over by then. */
  private void selfFencingHasBegun(Machine machine, Daemon daemon) {
    long lead = cluster.lease().selfFenceLead().toNanos();
    boolean couldHave = daemon.lastValidLease() - machine.thawedAt > Math.min(lead, PASS_MAX);
    if (!couldHave || !daemon.hadLease()) {
      return;
    }
    for (NodeRecord.CellRecord cell : daemon.self().cells()) {
      if (cell.phase().mayAct() && !alone.keepsSession(daemon, cell.gateway())) {
        throw new PromiseBroken(
            Promise.SELF_FENCE,
            daemon.id() + " is " + cell.phase() + " and has not begun to fence itself");
      }
    }
  }

  /** What all of the above rests on: a lease has ended before its session can expire. */
  private void leaseWithinSession(Daemon daemon) {
    if (daemon.leaseRunsInTrueTime() && !daemon.leaseSessionLives()) {
      throw new PromiseBroken(
          Promise.SELF_FENCE, "the lease of " + daemon.id() + " outlives its session");
    }
  }

  /** A client's byte would pass at this instant. */
  private void passes(Daemon daemon, Edges.Cell cell, Epoch epoch) {
    GatewayId gateway = cell.gateway;
    checks(Promise.GATE_AFTER_RECONCILE);
    if (!daemon.leaseRunsInTrueTime() && !alone.onRecord(daemon, gateway)) {
      excused(daemon, "lets a byte of " + gateway + " pass");
      return;
    }
    checks(Promise.NO_STALE_EFFECT);
    if (stale(gateway, epoch)) {
      throw new PromiseBroken(
          Promise.NO_STALE_EFFECT,
          "a byte passes at "
              + daemon.id()
              + " in epoch "
              + epoch
              + ", the highest is "
              + cluster.ensemble().claim(gateway).map(Claim::epoch));
    }
    positions.passes(daemon, cell, epoch);
    if (!cell.readsOnly || !cluster.cell(gateway).readsInHalt()) {
      prohibitions.passes(daemon, gateway);
    }
  }

  /** The core asks to shut the relay. Only a halt spares a switchover its wait for orders. */
  void shuts(Daemon daemon, Edges.Cell cell) {
    NodeRecord.CellRecord record = daemon.cell(cell.gateway);
    if (record.reason().code().equals("Switchover")
        && record.phase() == Phase.CEDING
        && cell.relayOpen.isPresent()
        && !cell.readsOnly
        && record.compliance().orElseThrow().known().isEmpty()) {
      checks(Promise.NO_SILENT_LOSS);
      if (!cell.drained && world.now() - cell.drainAskedAt.orElse(world.now()) < DRAIN_MIN) {
        throw new PromiseBroken(
            Promise.NO_SILENT_LOSS, daemon.id() + " hands over while orders may be under way");
      }
    }
  }

  boolean tooLate(@Nullable Long since, long thawedAt) {
    return since != null && world.now() - Math.max(since, thawedAt) > STOP_MAX;
  }
}
