package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.cell.WatchedPeer;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerProbe;
import io.understudy.node.core.peers.PeerReport;
import io.understudy.node.core.peers.TunnelStatus;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The core of node {@code a} with its surroundings in the test's hands: coordination in memory, a
 * clock that moves when told, and a gateway whose every effect waits until the test ends it.
 */
final class OneNode implements CoordinationDriver.Listener {
  static final NodeId A = new NodeId("a");
  static final GatewayId LIVE = new GatewayId("live");
  static final Duration SESSION_TIMEOUT = Duration.ofSeconds(6);

  /** How long a session may take to be established after a login. */
  static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(20);

  /** Between two probes of the gateway: what it says is seen within this time. */
  static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  /** After the first failed login; doubles with each. */
  static final Duration BACKOFF = Duration.ofSeconds(30);

  private static final Duration STEP = Duration.ofMillis(50);
  private static final int PASSES_MAX = 100;

  private final FakeCoordination coordination;
  private NodeSettings settings;
  private final Deque<Observation> mailbox = new ArrayDeque<>();
  private final List<Effect> waiting = new ArrayList<>();
  private final List<String> transcript = new ArrayList<>();
  private Instant wall = Instant.parse("2026-03-02T10:00:01Z");
  private MonotonicTime monotonic = new MonotonicTime(1_000_000_000L);
  private Observations seen = Observations.none(monotonic);
  private NodeState state;
  private Reachability ibkr = Reachability.UNKNOWN;
  private EngineStatus engine =
      new EngineStatus(EngineStatus.Activity.STOPPED, EngineStatus.Health.UNKNOWN, "");
  private StateStatus folders = StateStatus.NOTHING;
  private boolean relaySlow;
  private boolean relayOpensSlowly;
  private boolean relayDrainsSlowly;
  private boolean peersAnswerSlowly;
  private GatewayStatus gateway =
      GatewayStatus.of(ProcessState.STOPPED, SessionState.LOGGED_OUT, "stopped");

  private OneNode(
      FakeEnsemble ensemble,
      SecondFactorKind factor,
      DrillSettings drill,
      ImmutableList<MaintenanceWindow> maintenance) {
    this(ensemble, cell(factor, drill, maintenance), false);
  }

  private Optional<ComposeAct> byEnginesOwner = Optional.empty();
  private Optional<StoppedServices.Report> stoppedByOwner = Optional.empty();

  private OneNode(FakeEnsemble ensemble, CellSettings cell, boolean alone) {
    coordination = ensemble.driver();
    settings =
        new NodeSettings(
            A,
            new InstanceId("life-1"),
            "a:1",
            Optional.empty(),
            "test",
            LeaseTimings.of(SESSION_TIMEOUT),
            ImmutableList.of(cell),
            alone,
            Optional.empty());
    state = NodeState.initial(settings, now());
  }

  /** As if it had started on another machine or address at that time. */
  void movedAt(Instant time) {
    settings =
        new NodeSettings(
            settings.self(),
            settings.instance(),
            settings.peerAddress(),
            settings.pageAddress(),
            settings.version(),
            settings.lease(),
            settings.cells(),
            settings.alone(),
            Optional.of(time));
  }

  /** A process that has just begun and is connected. */
  static OneNode begun(FakeEnsemble ensemble, SecondFactorKind factor) throws DriverException {
    return begun(ensemble, factor, DrillSettings.DEFAULT);
  }

  static OneNode begun(FakeEnsemble ensemble, SecondFactorKind factor, DrillSettings drill)
      throws DriverException {
    ensemble.useBefore();
    return begun(new OneNode(ensemble, factor, drill, ImmutableList.of()));
  }

  /** One whose gateway is logged in by the user's own tool. */
  static OneNode begunWithTool(FakeEnsemble ensemble, SecondFactorKind factor)
      throws DriverException {
    return begunWithTool(ensemble, factor, 3);
  }

  static OneNode begunWithTool(FakeEnsemble ensemble, SecondFactorKind factor, int submissions)
      throws DriverException {
    ensemble.useBefore();
    LoginBudget budget = new LoginBudget(3, BACKOFF, Duration.ofSeconds(5), true, submissions);
    return begun(
        new OneNode(
            ensemble, cell(factor, DrillSettings.DEFAULT, ImmutableList.of(), budget), false));
  }

  /** One whose time is within a nightly window of IBKR's maintenance, for an hour. */
  static OneNode begunInMaintenance(FakeEnsemble ensemble) throws DriverException {
    ensemble.useBefore();
    MaintenanceWindow window =
        new MaintenanceWindow(
            ImmutableSet.of(DayOfWeek.MONDAY, DayOfWeek.TUESDAY),
            LocalTime.of(10, 0),
            LocalTime.of(11, 0),
            ZoneOffset.UTC);
    return begun(
        new OneNode(
            ensemble, SecondFactorKind.TOTP, DrillSettings.DEFAULT, ImmutableList.of(window)));
  }

  static OneNode begunWithoutPeriodicComparisons(FakeEnsemble ensemble) throws DriverException {
    ensemble.useBefore();
    CellSettings cell = cell(SecondFactorKind.NONE, DrillSettings.DEFAULT, ImmutableList.of());
    return begun(
        new OneNode(
            ensemble,
            cell.withComparisons(
                new ComparisonSettings(false, ComparisonSettings.OnDifference.SHUT, Duration.ZERO)),
            false));
  }

  static OneNode begunWith(ComparisonSettings.OnDifference policy, Optional<EngineSettings> engine)
      throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
    ensemble.useBefore();
    CellSettings cell =
        cell(SecondFactorKind.NONE, DrillSettings.DEFAULT, ImmutableList.of())
            .withComparisons(new ComparisonSettings(false, policy, Duration.ZERO));
    return begun(new OneNode(ensemble, cell.withEngine(engine), false));
  }

  /** Its engine has no state, and is stopped. */
  static OneNode begunWithEngine(FakeEnsemble ensemble, DrillSettings drill)
      throws DriverException {
    ensemble.useBefore();
    EngineSettings engine = new EngineSettings(Duration.ofSeconds(10), false, 0, Optional.empty());
    CellSettings cell = cell(SecondFactorKind.NONE, drill, ImmutableList.of());
    return begun(new OneNode(ensemble, cell.withEngine(Optional.of(engine)), false));
  }

  static OneNode begunWith(FakeEnsemble ensemble, EngineSettings engine) throws DriverException {
    ensemble.useBefore();
    CellSettings cell =
        cell(SecondFactorKind.NONE, DrillSettings.DEFAULT, ImmutableList.of())
            .withComparisons(
                new ComparisonSettings(false, ComparisonSettings.OnDifference.SHUT, Duration.ZERO));
    return begun(new OneNode(ensemble, cell.withEngine(Optional.of(engine)), false));
  }

  static OneNode begunWith(FakeEnsemble ensemble, UnaryOperator<CellSettings> change)
      throws DriverException {
    ensemble.useBefore();
    return begun(
        new OneNode(
            ensemble,
            change.apply(cell(SecondFactorKind.NONE, DrillSettings.DEFAULT, ImmutableList.of())),
            false));
  }

  /** The only node of its cluster. */
  static OneNode begunAlone(FakeEnsemble ensemble) throws DriverException {
    return begunAlone(ensemble, cell -> cell);
  }

  static OneNode begunAlone(FakeEnsemble ensemble, UnaryOperator<CellSettings> change)
      throws DriverException {
    ensemble.useBefore();
    return begun(
        new OneNode(
            ensemble,
            change.apply(cell(SecondFactorKind.NONE, DrillSettings.DEFAULT, ImmutableList.of())),
            true));
  }

  /** One of a cluster in which no gateway has ever logged in. */
  static OneNode begunAsNew(FakeEnsemble ensemble) throws DriverException {
    return begun(
        new OneNode(ensemble, SecondFactorKind.NONE, DrillSettings.DEFAULT, ImmutableList.of()));
  }

  private static OneNode begun(OneNode node) throws DriverException {
    node.pass();
    NodeRecord self = NodeDecider.decide(node.settings, node.seen, node.state, node.now()).self();
    node.coordination.start(self, node, Duration.ofSeconds(1));
    node.pass();
    return node;
  }

  private static CellSettings cell(
      SecondFactorKind factor, DrillSettings drill, ImmutableList<MaintenanceWindow> maintenance) {
    return cell(factor, drill, maintenance, new LoginBudget(3, BACKOFF, Duration.ofSeconds(5)));
  }

  private static CellSettings cell(
      SecondFactorKind factor,
      DrillSettings drill,
      ImmutableList<MaintenanceWindow> maintenance,
      LoginBudget budget) {
    return new CellSettings(
        LIVE,
        factor,
        CellSettings.CompetingPolicy.RETAKE,
        true,
        VERIFY_TIMEOUT,
        PROBE_INTERVAL,
        budget,
        3,
        maintenance,
        drill);
  }

  // ---- what it is

  FakeCoordination coordination() {
    return coordination;
  }

  Now now() {
    return new Now(wall, monotonic);
  }

  Phase phase() {
    return cell().stage().phase();
  }

  CellState cell() {
    return state.cells().values().iterator().next();
  }

  /** What it publishes of its cell. */
  NodeRecord.CellRecord record() {
    return NodeDecider.decide(settings, seen, state, now()).self().cell(LIVE).orElseThrow();
  }

  boolean passesClientsOn() {
    return NodeDecider.decide(settings, seen, state, now()).routes().containsKey(LIVE);
  }

  /** What another node would publish now as a standby. */
  NodeRecord standbyRecord(NodeId other, boolean ready, Optional<Instant> shutOutUntil) {
    return standbyRecord(other, ready, shutOutUntil, Optional.empty());
  }

  NodeRecord standbyRecord(
      NodeId other, boolean ready, Optional<Instant> shutOutUntil, Optional<Boolean> reachesIbkr) {
    return new NodeRecord(
        other,
        new InstanceId("life-" + other),
        other + ":1",
        "test",
        wall,
        Optional.of(Duration.ofSeconds(4)),
        ImmutableList.of(
            new NodeRecord.CellRecord(
                LIVE,
                Phase.STANDBY,
                Epoch.NONE,
                wall,
                new Reason("Standby", "standby"),
                ready,
                false,
                ProcessState.LISTENING,
                SessionState.LOGGED_OUT,
                "logged out",
                Optional.empty(),
                new NodeRecord.Access(shutOutUntil, Optional.empty(), false, reachesIbkr),
                RelayRecord.LOCAL,
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
  }

  /** The same record from a node that has an engine. */
  static NodeRecord with(NodeRecord node, EngineRecord engine) {
    return with(node, node.cell(LIVE).orElseThrow().withEngine(engine));
  }

  static NodeRecord with(NodeRecord node, NodeRecord.CellRecord cell) {
    return new NodeRecord(
        node.node(),
        node.instance(),
        node.peerAddress(),
        node.version(),
        node.at(),
        node.leaseRemaining(),
        ImmutableList.of(cell));
  }

  Optional<MonotonicTime> leaseEnd() {
    return seen.lease().flatMap(lease -> lease.end(settings.lease()));
  }

  GatewayRecords records() throws DriverException {
    return coordination.read().gateways().values().iterator().next();
  }

  WatchedPeer peer(NodeId peer) {
    return Objects.requireNonNull(state.peers().get(peer));
  }

  /** What the same input would make it ask for once more. */
  ImmutableList<Effect> decidedAgain() {
    return NodeDecider.decide(settings, seen, state, now()).effects();
  }

  /** How long it wants to be left alone. */
  Duration rests() {
    return NodeDecider.decide(settings, seen, state, now()).wakeAt().since(monotonic);
  }

  // ---- what it has asked for

  boolean asks(Class<? extends Effect> kind) {
    return waiting.stream().anyMatch(kind::isInstance);
  }

  /** What is in flight of that kind never ends. */
  void forgets(Class<? extends Effect> kind) {
    waiting.removeIf(kind::isInstance);
  }

  /** The newest of that kind. */
  <E extends Effect> E asked(Class<E> kind) {
    assertThat(waiting).as("effects in flight").hasAtLeastOneElementOfType(kind);
    return waiting.reversed().stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .findFirst()
        .orElseThrow();
  }

  /** The time steps whose codes were granted so far. */
  ImmutableList<TotpStep> grants() {
    return waiting.stream()
        .filter(Effect.GrantCode.class::isInstance)
        .map(effect -> ((Effect.GrantCode) effect).step())
        .collect(ImmutableList.toImmutableList());
  }

  /** What it has decided since the last call, a line each. */
  ImmutableList<String> transcript() {
    ImmutableList<String> lines = ImmutableList.copyOf(transcript);
    transcript.clear();
    return lines;
  }

  // ---- how to get there

  void standsBy() {
    ends(Effect.FenceGateway.class);
    waits(Duration.ofSeconds(2));
  }

  void logsIn() {
    standsBy();
    assertThat(phase()).isEqualTo(Phase.LOGGING_IN);
    gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    ends(Effect.StartGateway.class);
    assertThat(asks(Effect.Login.class)).isTrue();
  }

  void reconciles() {
    logsIn();
    gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    loginEnds(LoginResult.Kind.SUBMITTED);
    waits(Duration.ofMillis(500));
    assertThat(phase()).isEqualTo(Phase.RECONCILING);
  }

  void serves() {
    reconciles();
    compares();
    assertThat(phase()).isEqualTo(Phase.SERVING);
  }

  // ---- what happens to it

  void sees(Observation observation) {
    mailbox.add(observation);
    pass();
  }

  void ends(Class<? extends Effect> kind) {
    Effect effect = asked(kind);
    waiting.remove(effect);
    sees(new Observation.EffectFinished(effect.id(), true, ""));
  }

  void fails(Class<? extends Effect> kind) {
    Effect effect = asked(kind);
    waiting.remove(effect);
    sees(new Observation.EffectFinished(effect.id(), false, "it did not work"));
  }

  /** It will fail again until an operator has fixed the cause. */
  void failsForGood(Class<? extends Effect> kind, String sentence) {
    Effect effect = asked(kind);
    waiting.remove(effect);
    sees(new Observation.EffectFinished(effect.id(), false, /* permanent= */ true, sentence));
  }

  void loginEnds(LoginResult.Kind kind) {
    loginEnds(LoginResult.of(kind, "said the page"));
  }

  void loginEnds(LoginResult result) {
    EffectId login = asked(Effect.Login.class).id();
    waiting.removeIf(effect -> effect.id().equals(login));
    sees(new Observation.LoginFinished(login, result));
  }

  /** The login fails, and the gateway program is ready for another one. */
  void isRefused() {
    loginEnds(LoginResult.Kind.CREDENTIALS_REFUSED);
    waits(Duration.ofSeconds(1));
    ends(Effect.StartGateway.class);
  }

  /** When the last login was permitted. */
  Instant lastAttempt() throws DriverException {
    return records().ledger().value().attempts().getLast().at();
  }

  /** The probe of the peer in flight ends. */
  void probeEnds(Optional<PeerAnswer> answer) {
    Effect.ProbePeer probe = asked(Effect.ProbePeer.class);
    waiting.remove(probe);
    sees(probed(probe, answer));
  }

  void compares(Discrepancy... discrepancies) {
    Effect compare = asked(Effect.ComparePositions.class);
    waiting.remove(compare);
    ReconciliationReport report =
        new ReconciliationReport(2, ImmutableList.copyOf(discrepancies), 0, -1);
    sees(new Observation.PositionsCompared(compare.id(), Optional.of(report), ""));
  }

  void cannotCompare() {
    Effect compare = asked(Effect.ComparePositions.class);
    waiting.remove(compare);
    sees(new Observation.PositionsCompared(compare.id(), Optional.empty(), "no positions"));
  }

  /** The account is worth this. */
  void readsAccount(String netLiquidation, boolean ordersKnown) {
    AccountFigures figures =
        new AccountFigures(
            "U1", "USD", new BigDecimal(netLiquidation), Optional.empty(), Optional.empty());
    Effect read = asked(Effect.ReadAccount.class);
    waiting.remove(read);
    sees(
        new Observation.AccountRead(
            read.id(),
            LIVE,
            Optional.of(
                new AccountReading(ImmutableList.of(figures), OrderCounts.NONE, ordersKnown)),
            ""));
  }

  void cannotReadAccount() {
    Effect read = asked(Effect.ReadAccount.class);
    waiting.remove(read);
    sees(new Observation.AccountRead(read.id(), LIVE, Optional.empty(), "IBKR did not answer"));
  }

  void gatewayIs(ProcessState process, SessionState session) {
    gateway = GatewayStatus.of(process, session, "looked at");
  }

  void engineIs(EngineStatus.Activity activity, EngineStatus.Health health) {
    engine = new EngineStatus(activity, health, "");
  }

  void gatewayRestarts() {
    gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    gateway = gateway.withRestarts(true);
  }

  void connectionsFail(Optional<ConnectionTrouble> trouble) {
    gateway = gateway.withConnectionTrouble(trouble);
  }

  void trialFails() {
    gateway = gateway.withObstacle(Optional.of(StandbyObstacle.TRIAL_FAILED.because("no browser")));
  }

  void programIs(String version) {
    gateway = gateway.with(new ProgramReport(version, ImmutableList.of()));
  }

  void settingsAre(SettingsCheck check) {
    gateway = gateway.with(check);
  }

  void engineIs(EngineStatus.Activity activity) {
    engine = new EngineStatus(activity, EngineStatus.Health.UNCHECKED, "");
  }

  void engineIs(EngineStatus status) {
    engine = status;
  }

  void agentReports(Optional<StoppedServices.Report> stopped) {
    stoppedByOwner = stopped;
  }

  void enginesOwner(Optional<ComposeAct> act) {
    byEnginesOwner = act;
  }

  /** Until the gateway's next change. */
  void gatewaysOwner(ComposeAct act) {
    gateway = gateway.withByOwner(Optional.of(act));
  }

  void foldersAre(StateStatus status) {
    folders = status;
  }

  /** The newest effect of that kind ends so. */
  void ends(Class<? extends Effect> kind, Function<EffectId, Observation> end) {
    Effect effect = asked(kind);
    waiting.remove(effect);
    sees(end.apply(effect.id()));
  }

  /** What probes find from now on. */
  void ibkrIs(Reachability reach) {
    ibkr = reach;
  }

  /** IBKR refuses every request, for so long from now on. */
  void isShutOut(Duration duration) {
    gateway =
        new GatewayStatus(
            ProcessState.LISTENING,
            SessionState.UNKNOWN,
            "shut out",
            Optional.empty(),
            Optional.of(wall.plus(duration)));
  }

  /** From now on the test says whether the relay opens. */
  void relayOpensSlowly() {
    relayOpensSlowly = true;
  }

  /** From now on the relay is not shut before the test says so. */
  void relayIsSlow() {
    relaySlow = true;
  }

  /** From now on the test says when a backlog has passed, and when the relay has drained. */
  void relayDrainsSlowly() {
    relayDrainsSlowly = true;
  }

  /** From now on the test says how each probe of a peer ends. */
  void peersAnswerSlowly() {
    peersAnswerSlowly = true;
  }

  /** An operator's directives, written as another leader would have written them. */
  void isOrdered(Directives directives) throws DriverException {
    finds(records -> new GuardedWrite.DirectivesUpdate(directives, records.directives().version()));
  }

  /** The ledger of earlier logins. */
  void remembers(LoginLedger ledger) throws DriverException {
    finds(records -> new GuardedWrite.LedgerUpdate(ledger, records.ledger().version()));
  }

  /** The record of a drill, written as another leader would have written it. */
  void finds(Drill drill) throws DriverException {
    finds(records ->
        new GuardedWrite.DrillUpdate(drill, Optional.empty(), records.drill().version()));
  }

  void finds(Function<GatewayRecords, GuardedWrite.Update> update) throws DriverException {
    GatewayRecords records = records();
    GuardedWrite write =
        new GuardedWrite(
            LIVE,
            records.election().own().orElseThrow(),
            ImmutableList.of(),
            ImmutableList.of(update.apply(records)),
            Optional.empty());
    assertThat(coordination.write(write)).isEqualTo(GuardedWrite.Result.COMMITTED);
    pass();
  }

  /** Waits until the wall clock shows that time. */
  void waitsUntil(Instant time) {
    waits(Duration.between(wall, time));
  }

  void waits(Duration duration) {
    MonotonicTime until = monotonic.plus(duration);
    while (monotonic.isBefore(until)) {
      monotonic = monotonic.plus(STEP);
      wall = wall.plus(STEP);
      pass();
    }
  }

  /** Time passes, and the gateway program starts and stops when it is told to. */
  void runsPrograms(Duration duration) {
    MonotonicTime until = monotonic.plus(duration);
    while (monotonic.isBefore(until)) {
      if (asks(Effect.FenceGateway.class)) {
        ends(Effect.FenceGateway.class);
      }
      if (asks(Effect.StartGateway.class)) {
        ends(Effect.StartGateway.class);
      }
      waits(STEP);
    }
  }

  /** So much time passes without a pass. */
  void sleeps(Duration duration) {
    monotonic = monotonic.plus(duration);
    wall = wall.plus(duration);
    pass();
  }

  /** The process ends, and its session with it. */
  void dies() {
    coordination.close();
  }

  /** The wall clock is set. */
  void clockIs(Instant time) {
    wall = time;
    pass();
  }

  // ---- the loop

  @Override
  public void connectionChanged(CoordinationDriver.Connection connection) {
    mailbox.add(
        switch (connection) {
          case CONNECTED -> new Observation.Connected();
          case SUSPENDED -> new Observation.Suspended();
          case EXPIRED -> new Observation.SessionExpired();
        });
  }

  @Override
  public void changed() {
    mailbox.add(new Observation.CoordinationChanged());
  }

  /** Folds and decides until nothing new happens. */
  void pass() {
    for (int i = 0; i < PASSES_MAX; i++) {
      while (!mailbox.isEmpty()) {
        seen = seen.with(mailbox.remove(), now());
      }
      Decision decision = NodeDecider.decide(settings, seen, state, now());
      state = decision.next();
      seen = seen.after(decision);
      mustNotRestWithWorkLeft(decision);
      transcript.addAll(Transcript.of(decision));
      decision.effects().forEach(this::perform);
      if (decision.effects().isEmpty() && mailbox.isEmpty()) {
        return;
      }
      // Writes and reads take a moment, or no read would be known to be newer than a write.
      monotonic = monotonic.plus(Duration.ofMillis(1));
    }
    throw new AssertionError("The core does not come to rest: " + waiting);
  }

  /** The simulation checks this too, but only in a sample of its passes. */
  private void mustNotRestWithWorkLeft(Decision decision) {
    if (decision.wakeAt().isAfter(monotonic.plus(Duration.ofNanos(1_000)))) {
      assertThat(decidedAgain()).as("what a second decision on the same facts requests").isEmpty();
    }
  }

  /** Coordination, probes and the relay answer at once; all else waits for the test. */
  private void perform(Effect effect) {
    switch (effect) {
      case Effect.RenewLease renew ->
          answer(
              renew,
              () ->
                  mailbox.add(
                      new Observation.LeaseRenewed(
                          renew.id(), coordination.renew(renew.self()), monotonic, monotonic)));
      case Effect.ReadCoordination read -> mailbox.add(read(read));
      case Effect.JoinElection join -> finish(join, () -> coordination.join(LIVE));
      case Effect.LeaveElection leave -> finish(leave, () -> coordination.leave(LIVE));
      case Effect.RecordHistory line -> finish(line, () -> coordination.record(LIVE, line.entry()));
      case Effect.Write write ->
          mailbox.add(new Observation.WriteFinished(write.id(), coordination.write(write.write())));
      case Effect.ProbeGateway probe ->
          mailbox.add(
              new Observation.GatewayProbed(
                  probe.id(), LIVE, gateway.with(probe.probeIbkr() ? ibkr : Reachability.UNKNOWN)));
      case Effect.ProbeEngine probe ->
          mailbox.add(
              new Observation.EngineProbed(
                  probe.id(),
                  engine,
                  Optional.of(folders),
                  "",
                  1,
                  Optional.empty(),
                  Optional.empty(),
                  byEnginesOwner,
                  stoppedByOwner));
      case Effect.OpenRelay open when !relayOpensSlowly -> finish(open, () -> {});
      case Effect.ShutRelay shut when !relaySlow -> finish(shut, () -> {});
      case Effect.AwaitBacklog backlog when !relayDrainsSlowly -> finish(backlog, () -> {});
      case Effect.DrainRelay drain when !relayDrainsSlowly -> finish(drain, () -> {});
      case Effect.ProbePeer probe when !peersAnswerSlowly ->
          mailbox.add(probed(probe, answerOf(probe.node())));
      case Effect.OpenRelay _,
          Effect.AwaitBacklog _,
          Effect.DrainRelay _,
          Effect.ShutRelay _,
          Effect.CallFormerHolder _,
          Effect.ProbePeer _,
          Effect.SaveProhibitions _,
          Effect.StartGateway _,
          Effect.Login _,
          Effect.GrantCode _,
          Effect.RefuseCode _,
          Effect.ReopenSession _,
          Effect.Logout _,
          Effect.FenceGateway _,
          Effect.ComparePositions _,
          Effect.ReadAccount _,
          Effect.InjectFault _,
          Effect.ForEngine _,
          Effect.AnswerCommand _,
          Effect.AnswerRelinquish _,
          Effect.Exit _ ->
          waiting.add(effect);
    }
  }

  private Observation probed(Effect.ProbePeer probe, Optional<PeerAnswer> answer) {
    return new Observation.PeerProbed(
        probe.id(), probe.node(), new PeerProbe(monotonic, answer, new TunnelStatus.Unreadable()));
  }

  /** A peer answers while it has a record, and says what that says. */
  private Optional<PeerAnswer> answerOf(NodeId peer) {
    return seen.snapshot()
        .map(snapshot -> snapshot.nodes().get(peer))
        .map(record -> new PeerAnswer(reportOf(record), Duration.ZERO, Duration.ZERO));
  }

  private static PeerReport reportOf(NodeRecord peer) {
    return new PeerReport(
        Optional.of(peer.instance()),
        peer.version(),
        /* connected= */ true,
        ImmutableList.of(),
        peer.cells().stream()
            .filter(cell -> !cell.ready() && cell.phase() != Phase.SERVING)
            .collect(
                ImmutableMap.toImmutableMap(
                    NodeRecord.CellRecord::gateway, NodeRecord.CellRecord::reason)));
  }

  @FunctionalInterface
  private interface Call {
    void run() throws DriverException;
  }

  private void finish(Effect effect, Call call) {
    answer(
        effect,
        () -> {
          call.run();
          mailbox.add(new Observation.EffectFinished(effect.id(), true, ""));
        });
  }

  private void answer(Effect effect, Call call) {
    try {
      call.run();
    } catch (DriverException e) {
      mailbox.add(new Observation.EffectFinished(effect.id(), false, "no answer"));
    }
  }

  private Observation read(Effect.ReadCoordination read) {
    Optional<CoordinationSnapshot> snapshot;
    try {
      snapshot = Optional.of(coordination.read());
    } catch (DriverException e) {
      snapshot = Optional.empty();
    }
    return new Observation.CoordinationRead(read.id(), monotonic, snapshot);
  }
}
