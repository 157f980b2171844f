package io.understudy.node.core.cell;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.CutOffOrders;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a cell remembers from pass to pass, while one pass is under way. Each field changes only by
 * a method that says what has happened; {@link CellState} says what the fields mean.
 */
public class CellMemory extends CellFacts {
  /** IBKR allows ten requests a second to all programs of an address together. */
  private static final Duration FAST_PROBE = Duration.ofSeconds(1);

  private Stage stage;
  private Phase phase;
  private CellState.PhaseStart start;
  private Reason reason;
  private CellState.Term term;
  private Epoch actedUnder;
  private CellState.Gate gate;
  private CellState.Candidacy candidacy;
  private CellState.Probes probes;
  private MonotonicTime recordsNeededAfter;
  private boolean harmless;
  private boolean alone;
  private final boolean sawAnotherNode;
  private boolean logoutDoubted;
  private boolean loginOrdered;
  private boolean sharesShutOut;
  private Optional<MonotonicTime> lastRetake;
  private Optional<CellState.Yielding> yielding;
  private IbkrRoute ibkrRoute;
  private Stall stall;
  private Optional<HandoverOrders> handoverOrders;
  private Optional<CellState.PendingCommand> command;
  private String handledReconcile;
  private AccountPoll accountPoll;
  private DrillWork drill;
  private EngineWork engine;

  CellMemory(NodePass nodePass, CellSettings settings, CellState state) {
    super(nodePass, settings);
    stage = state.stage();
    phase = stage.phase();
    start = state.phaseStart();
    reason = state.reason();
    term = state.term();
    actedUnder = state.actedUnder();
    gate = state.gate();
    candidacy = state.candidacy();
    probes = state.looks();
    recordsNeededAfter = state.recordsNeededAfter();
    harmless = state.harmless();
    alone = state.alone();
    sawAnotherNode =
        state.sawAnotherNode() || !seen.contacts().keySet().stream().allMatch(node.self()::equals);
    logoutDoubted = state.logoutDoubted();
    loginOrdered = state.loginOrdered();
    sharesShutOut = state.sharesShutOut();
    lastRetake = state.lastRetake();
    yielding = state.yielding();
    ibkrRoute = state.ibkrRoute();
    stall = state.stall();
    handoverOrders = state.handoverOrders();
    command = state.command();
    handledReconcile = state.handledReconcile();
    accountPoll = state.accountPoll();
    drill = state.drill();
    engine = state.engine();
  }

  public CellState result() {
    return new CellState(
        gateway(),
        stage,
        start,
        reason,
        term,
        actedUnder,
        gate,
        candidacy,
        probes,
        recordsNeededAfter,
        harmless,
        alone,
        sawAnotherNode,
        logoutDoubted,
        loginOrdered,
        sharesShutOut,
        lastRetake,
        yielding,
        ibkrRoute,
        stall,
        handoverOrders,
        command,
        handledReconcile,
        accountPoll,
        drill,
        engine);
  }

  // ---- what the cell is and remembers

  public Stage stage() {
    return stage;
  }

  public Phase phase() {
    return phase;
  }

  public Reason reason() {
    return reason;
  }

  public Instant sinceWall() {
    return start.wall();
  }

  /** When the phase began. */
  public MonotonicTime since() {
    return start.at();
  }

  public Epoch epoch() {
    return term.epoch();
  }

  public Epoch actedUnder() {
    return actedUnder;
  }

  public CellState.Gate gate() {
    return gate;
  }

  /** The relay is known to be shut. */
  public boolean gateShut() {
    return gate instanceof CellState.Shut;
  }

  /** Not while the relay is open for reads alone. */
  public boolean gateOpen() {
    return (gate instanceof CellState.Open && !gate.readsOnly()) || gateDrains();
  }

  public boolean gateDrains() {
    return gate instanceof CellState.Draining;
  }

  /** What is published: a gate counts as open until its shutting is confirmed. */
  public boolean gateShownOpen() {
    return gateOpen() || (gate instanceof CellState.Shutting && !gate.readsOnly());
  }

  /** The records, if no acknowledged write of ours can be missing in them. */
  public Optional<GatewayRecords> freshRecords() {
    return seen.snapshotStartedAt().isAfter(recordsNeededAfter) ? records() : Optional.empty();
  }

  /** Whether a probe that began in this phase has ended. An earlier one may be out of date. */
  public boolean probedInPhase() {
    return lastProbe().filter(probe -> probe.compareTo(start.firstEffect()) >= 0).isPresent();
  }

  /** The claim on record is ours and of this epoch. */
  public boolean claimIsOurs(GatewayRecords records) {
    return records
        .claim()
        .value()
        .filter(claim -> claim.epoch().equals(epoch()) && isUs(claim))
        .isPresent();
  }

  /** The clause that reports a former leader which still claims to lead. */
  public String outlivedClause() {
    return outlived()
        .map(former ->
            "; node "
                + former
                + " still claims to lead although it is no longer registered, so positions are"
                + " compared strictly")
        .orElse("");
  }

  public Duration inPhase() {
    return now.monotonic().since(since());
  }

  /** The gateway is known to be unable to hold or open a brokerage session. */
  public boolean harmless() {
    return harmless;
  }

  /** The cell uses its right to keep the session without a lease: see {@code AloneRules}. */
  public boolean alone() {
    return alone;
  }

  public CustodyDoubt doubt() {
    return term.doubt();
  }

  public void doubt(CustodyDoubt next) {
    if (next != term.doubt()) {
      term = term.withDoubt(next);
    }
  }

  public Optional<MonotonicTime> sessionUnknownSince() {
    return term.sessionUnknownSince();
  }

  public void sessionUnknownSince(Optional<MonotonicTime> time) {
    if (!time.equals(term.sessionUnknownSince())) {
      term = term.withSessionUnknownSince(time);
    }
  }

  public boolean sawAnotherNode() {
    return sawAnotherNode;
  }

  /** The cell need not fence itself: the lease runs, or it needs none. */
  public boolean mayKeepSession() {
    return leaseHeld() || alone;
  }

  /** Whether a call may use the existing session. A login needs {@link #mayAct}. */
  public boolean mayUseSession() {
    return (mayAct() || alone) && doubt() == CustodyDoubt.NONE;
  }

  public boolean logoutDoubted() {
    return logoutDoubted;
  }

  public boolean loginOrdered() {
    return loginOrdered;
  }

  public Optional<Instant> obeyedRestart() {
    return term.obeyedRestart();
  }

  public boolean sharesShutOut() {
    return sharesShutOut;
  }

  public Optional<EffectId> membership() {
    return candidacy.change();
  }

  public MonotonicTime standAgainAt() {
    return candidacy.standAgainAt();
  }

  /** Whether it is still elected with the entry that it had when it failed to lead. */
  public boolean electedDespiteFailure() {
    return elected() && records().orElseThrow().election().own().equals(candidacy.failedWith());
  }

  public Optional<EffectId> probe() {
    return probes.inFlight();
  }

  public MonotonicTime nextProbeAt() {
    return probes.nextAt();
  }

  public Optional<MonotonicTime> lastRetake() {
    return lastRetake;
  }

  public Optional<CellState.Yielding> yielding() {
    return yielding;
  }

  public IbkrRoute ibkrRoute() {
    return ibkrRoute;
  }

  public Optional<HandoverOrders> handoverOrders() {
    return handoverOrders;
  }

  /** Empty unless this cell's last switchover has cut orders off. */
  public Optional<CutOffOrders> cutOffOrders() {
    return handoverOrders
        .filter(orders -> orders.cutOff() > 0 && !orders.request().isEmpty())
        .map(orders -> new CutOffOrders(orders.request(), orders.cutOff()));
  }

  public Stall stall() {
    return stall;
  }

  public ImmutableList<MonotonicTime> cedes() {
    return candidacy.cedes();
  }

  public Optional<CellState.PendingCommand> command() {
    return command;
  }

  public String handledReconcile() {
    return handledReconcile;
  }

  public Optional<ReconciliationReport> report() {
    return term.report();
  }

  public PositionWatch watch() {
    return term.watch();
  }

  public boolean refusesOrders() {
    return term.refusesOrders();
  }

  public TermResults results() {
    return term.results().orElse(TermResults.NONE);
  }

  public Optional<NodeId> outlived() {
    return term.outlived();
  }

  public AccountPoll accountPoll() {
    return accountPoll;
  }

  public DrillWork drill() {
    return drill;
  }

  public EngineWork engine() {
    return engine;
  }

  /** Whether the records are too old to hold our own last write. */
  public boolean needsNewRecords() {
    return !seen.snapshotStartedAt().isAfter(recordsNeededAfter);
  }

  // ---- the gateway program

  /** A fence or a logout was confirmed: the gateway holds no session and opens none. */
  public void gatewayStopped() {
    harmless = true;
  }

  /** From now on the gateway may hold a session, or open one. */
  public void gatewayMayLogIn() {
    harmless = false;
  }

  public void doubtLogout() {
    logoutDoubted = true;
  }

  /** A login is submitted: what was known of the gateway and of the last logout no longer holds. */
  public void submitLogin() {
    gatewayMayLogIn();
    logoutDoubted = false;
  }

  public void orderLogin() {
    loginOrdered = phase != Phase.SERVING;
  }

  public void obeyRestart(Instant at) {
    term = term.withObeyedRestart(Optional.of(at));
  }

  /** The login that an operator ordered was tried, or is another node's. */
  public void loginOrderDone() {
    loginOrdered = false;
  }

  /** Probes the gateway in this pass. */
  public void probeNow() {
    probeAt(now.monotonic());
  }

  /** Probes the gateway again a second after the last probe, if not sooner. */
  public void probeSoon() {
    MonotonicTime soon = probedAt().orElse(since()).plus(FAST_PROBE);
    if (soon.isBefore(probes.nextAt())) {
      probeAt(soon);
    }
  }

  private void probeAt(MonotonicTime time) {
    probes = new CellState.Probes(probes.inFlight(), time);
  }

  public void probeStarted(EffectId probe) {
    probes =
        new CellState.Probes(Optional.of(probe), now.monotonic().plus(settings.probeInterval()));
  }

  public void probeEnded() {
    probes = new CellState.Probes(Optional.empty(), probes.nextAt());
  }

  public void moveGate(CellState.Gate next) {
    gate = next;
  }

  public void handoverOrders(HandoverOrders next) {
    handoverOrders = Optional.of(next);
  }

  public void shareShutOut(boolean shared) {
    sharesShutOut = shared;
  }

  public void retake() {
    lastRetake = Optional.of(now.monotonic());
  }

  public void leaveSession(CellState.Yielding next) {
    yielding = Optional.of(next);
  }

  public void ibkrRoute(IbkrRoute next) {
    ibkrRoute = next;
  }

  public void stall(Stall next) {
    stall = next;
  }

  // ---- leadership

  public void claimed(Epoch next) {
    String request =
        switchover()
            .filter(order -> order.target().equals(node.self()))
            .map(Directives.Switchover::requestId)
            .orElse("");
    term = CellState.Term.of(next).recording(TermResults.claimedFor(request));
    actedUnder = next;
    candidacy = candidacy.withFailedWith(Optional.empty());
  }

  /** This cell is elected, but lost its lease or got no answer from the former holder. */
  public void failedToLead() {
    candidacy = candidacy.withFailedWith(records().flatMap(r -> r.election().own()));
  }

  /** Custody was read back, with or without the right to serve alone. */
  public void tookCustody(Custody custody) {
    alone = custody.alone();
  }

  public void stopBeingAlone() {
    alone = false;
  }

  public void outlive(NodeId former) {
    term = term.outliving(former);
  }

  /** Joins or leaves the election. */
  public void changeMembership(EffectId change) {
    candidacy = candidacy.withChange(Optional.of(change));
  }

  public void membershipChanged() {
    candidacy = candidacy.withChange(Optional.empty());
    needNewRecords();
  }

  public void cededForHealth(ImmutableList<MonotonicTime> recentCedes) {
    candidacy = candidacy.ceding(recentCedes, now.monotonic());
  }

  /** Stays out of the election for some time. */
  public void holdDown(Duration pause) {
    candidacy = candidacy.withStandAgainAt(now.monotonic().plus(pause));
  }

  public void rejoinElectionNow() {
    candidacy = candidacy.withStandAgainAt(now.monotonic());
  }

  /** What was read before now may lack our own last write. */
  public void needNewRecords() {
    recordsNeededAfter = now.monotonic();
  }

  // ---- work in progress

  public void pending(CellState.PendingCommand pending) {
    command = Optional.of(pending);
  }

  public void commandAnswered() {
    command = Optional.empty();
  }

  /** The operators' last request to compare positions is being carried out. */
  public void reconcileHandled() {
    handledReconcile = directives().reconcileRequest();
  }

  /** The comparison that began with {@link #reconcileHandled} has ended. */
  public void compared(ReconciliationReport report) {
    term =
        term.compared(Optional.of(report)).recording(results().compared(handledReconcile, report));
  }

  /** One side could not be read. Differences are forgotten, since they may have ended by now. */
  public void notCompared(String why) {
    term = term.compared(report().filter(_ -> phase == Phase.SERVING));
    notRechecked(why);
  }

  /** As {@link #notCompared}, but the last result stays in force. */
  public void notRechecked(String why) {
    TermResults.Failure failure = new TermResults.Failure(now.wall(), why);
    term = term.recording(results().notCompared(handledReconcile, failure));
  }

  public void watch(PositionWatch next) {
    term = term.withWatch(next);
  }

  public void refuseOrders(boolean value) {
    term = term.withRefusesOrders(value);
  }

  public void poll(AccountPoll next) {
    accountPoll = next;
  }

  public void drill(DrillWork next) {
    drill = next;
  }

  public void engine(EngineWork next) {
    engine = next;
  }

  // ---- the phase

  public void explain(ReasonCode code, String sentence) {
    reason = new Reason(code, sentence);
  }

  public void explain(String code, String sentence) {
    explain(new Reason(code, sentence));
  }

  public void explain(Reason why) {
    reason = why;
  }

  /** The same phase with other data. */
  public void stay(Stage next) {
    checkState(next.phase() == phase, "%s without a transition from %s", next, phase);
    stage = next;
  }

  /** Another phase; {@link CellPass#transition} alone may ask for it. */
  void enter(Stage next, EffectId firstEffect) {
    stage = next;
    phase = next.phase();
    start = new CellState.PhaseStart(now.monotonic(), now.wall(), firstEffect);
    if (!phase.entitled()) {
      alone = false;
    }
    if (phase == Phase.STANDBY || phase == Phase.RECONCILING) {
      yielding = Optional.empty();
    }
    if (phase == Phase.STANDBY) {
      term = CellState.Term.NONE;
    }
  }
}
