package io.understudy.node.testing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.cell.Observations.AccountSnapshot;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.drill.LastDrill;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Directives.Switchover;
import io.understudy.node.core.leadership.ElectionView;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.peers.GatewaySight;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.CellSettings.CompetingPolicy;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.CutOffOrders;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GatewayRecords.Versioned;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.loop.Installation;
import io.understudy.node.loop.NodeStatus;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A cluster of the nodes {@code a} (which answers) and {@code b} with the gateway {@code live}, as
 * a test tells it step by step. Time moves only by {@link #after}. Not for several threads.
 */
public final class ClusterScript {
  public static final GatewayId LIVE = new GatewayId("live");
  public static final NodeId A = new NodeId("a");
  public static final NodeId B = new NodeId("b");

  /** How the gateway is run: a budget of three, and a window from Saturday night on. */
  public static final CellSettings SETTINGS =
      new CellSettings(
          LIVE,
          SecondFactorKind.TOTP,
          CompetingPolicy.YIELD,
          false,
          Duration.ofSeconds(30),
          Duration.ofSeconds(1),
          new LoginBudget(3, Duration.ofSeconds(30), Duration.ofSeconds(2)),
          2,
          ImmutableList.of(
              new MaintenanceWindow(
                  ImmutableSet.of(DayOfWeek.SATURDAY),
                  LocalTime.of(23, 45),
                  LocalTime.of(0, 45),
                  ZoneOffset.UTC)),
          DrillSettings.DEFAULT);

  private static final InstanceId INSTANCE = new InstanceId("i1");

  private final Map<NodeId, CellRecord> cells = new TreeMap<>();
  private final Map<NodeId, String> addresses = new TreeMap<>();
  private final Map<NodeId, String> pages = new TreeMap<>();
  private Instant now = Instant.parse("2026-11-20T12:00:00Z");
  private String release = "0.1.0";
  private boolean connected = true;
  private Duration lastContact = Duration.ofMillis(400);
  private boolean snapshot = true;
  private ImmutableSet<GatewayId> savedHalts = ImmutableSet.of();
  private Optional<Duration> lease = Optional.of(Duration.ofSeconds(5));
  private ImmutableList<NodeId> candidates = ImmutableList.of(A, B);
  private Optional<Instant> claimedAt = Optional.empty();
  private Epoch claimed = Epoch.NONE;
  private Optional<Custody> custody = Optional.empty();
  private LoginLedger ledger = LoginLedger.EMPTY;
  private Directives directives = Directives.NONE;
  private HighWaterMarks marks = HighWaterMarks.NONE;
  private LastDrill drill = LastDrill.NONE;
  private ImmutableMap<GatewayId, AccountSnapshot> accounts = ImmutableMap.of();
  private ImmutableMap<GatewayId, Boolean> codeRequested = ImmutableMap.of();
  private ImmutableMap<GatewayId, String> loginProgress = ImmutableMap.of();
  private ImmutableMap<NodeId, PeerView> peers = ImmutableMap.of();
  private ImmutableList<ServerView> servers = ImmutableList.of();
  private Installation installation = new Installation(ImmutableMap.of(), ImmutableMap.of());
  private ImmutableList<UnusableInput> unusableInputs = ImmutableList.of();
  private ImmutableSet<NodeId> configured = ImmutableSet.of();
  private boolean alone;
  private int version;
  private long passes;
  private Optional<NodeStatus> former = Optional.empty();

  private Optional<EngineHolder> engineHolder = Optional.empty();

  public ClusterScript() {
    cell(A, Phase.STANDBY, 0);
    cell(B, Phase.STANDBY, 0);
  }

  public ClusterScript after(Duration duration) {
    now = now.plus(duration);
    return this;
  }

  public ClusterScript at(Instant time) {
    now = time;
    return this;
  }

  public Instant now() {
    return now;
  }

  /** The cell enters the phase now. */
  public ClusterScript cell(NodeId node, Phase phase, long epoch) {
    boolean serves = phase == Phase.SERVING;
    return cell(
        node,
        SampleCell.plain(
                LIVE,
                phase,
                new Epoch(epoch),
                now,
                new Reason("Is" + phase.name(), "the cell is " + phase),
                phase == Phase.STANDBY,
                serves,
                phase == Phase.STANDBY ? ProcessState.STOPPED : ProcessState.LISTENING,
                serves ? SessionState.ESTABLISHED : SessionState.LOGGED_OUT,
                "seen",
                Optional.empty())
            .withResults(claim(node, new Epoch(epoch))));
  }

  /** As the core does, the target of a switchover records its request. */
  private Optional<TermResults> claim(NodeId node, Epoch epoch) {
    return directives
        .switchover()
        .filter(order -> order.target().equals(node) && epoch.isAfter(order.asOf()))
        .map(order -> TermResults.claimedFor(order.requestId()));
  }

  public ClusterScript cell(NodeId node, CellRecord cell) {
    cells.put(node, cell);
    version++;
    return this;
  }

  public ClusterScript session(NodeId node, SessionState session) {
    return cell(node, cellOf(node).withSession(session));
  }

  public ClusterScript engine(NodeId node, EngineRecord engine) {
    return cell(node, cellOf(node).withEngine(engine));
  }

  public ClusterScript engineHolder(EngineHolder holder) {
    engineHolder = Optional.of(holder);
    return this;
  }

  public ClusterScript gate(NodeId node, boolean open) {
    return cell(node, cellOf(node).withGateOpen(open));
  }

  public ClusterScript reconciled(NodeId node, ReconciliationReport report) {
    return cell(node, cellOf(node).withReconciliation(report));
  }

  public ClusterScript results(NodeId node, TermResults results) {
    return with(node, cellOf(node).relay(), results);
  }

  public ClusterScript refusesOrders(NodeId node) {
    return with(
        node,
        new RelayRecord(
            Optional.empty(),
            RelayRecord.Refusals.NONE,
            true,
            false,
            Optional.empty(),
            Optional.empty()),
        cellOf(node).recorded());
  }

  public ClusterScript programs(NodeId node, int connected) {
    Optional<RelayRecord.Use> use = Optional.of(new RelayRecord.Use(connected, Optional.empty()));
    return with(
        node,
        new RelayRecord(
            Optional.empty(), RelayRecord.Refusals.NONE, false, false, use, Optional.empty()),
        cellOf(node).recorded());
  }

  public ClusterScript cutOff(NodeId node, String request, int count) {
    Optional<CutOffOrders> orders = Optional.of(new CutOffOrders(request, count));
    return with(
        node,
        new RelayRecord(
            Optional.empty(), RelayRecord.Refusals.NONE, false, false, Optional.empty(), orders),
        cellOf(node).recorded());
  }

  private ClusterScript with(NodeId node, RelayRecord relay, TermResults results) {
    CellRecord c = cellOf(node);
    return cell(
        node,
        new CellRecord(
            c.gateway(),
            c.phase(),
            c.epoch(),
            c.phaseSince(),
            c.reason(),
            c.ready(),
            c.gateOpen(),
            c.process(),
            c.session(),
            c.gatewayDetail(),
            c.reconciliation(),
            c.access(),
            relay,
            results.ifAny(),
            Optional.empty(),
            Optional.empty()));
  }

  /** The last comparison of positions has just failed. */
  public ClusterScript notCompared(NodeId node, String why) {
    return results(node, TermResults.NONE.notCompared("", new TermResults.Failure(now, why)));
  }

  public ClusterScript reason(NodeId node, String code, String sentence) {
    return cell(node, cellOf(node).withReason(new Reason(code, sentence)));
  }

  /** The cell is a standby that could not take over, for that reason. */
  public ClusterScript notReady(NodeId node, String code, String sentence) {
    return cell(node, cellOf(node).notReady(new Reason(code, sentence)));
  }

  /** The node's record vanishes with its session. */
  public ClusterScript gone(NodeId node) {
    cells.remove(node);
    candidates =
        candidates.stream().filter(c -> !c.equals(node)).collect(ImmutableList.toImmutableList());
    return this;
  }

  /** Node {@code b} was never there. */
  public ClusterScript alone() {
    alone = true;
    return gone(B);
  }

  public ClusterScript address(NodeId node, String address) {
    addresses.put(node, address);
    return this;
  }

  public ClusterScript page(NodeId node, String address) {
    pages.put(node, address);
    return this;
  }

  public ClusterScript elected(NodeId... inOrder) {
    candidates = ImmutableList.copyOf(inOrder);
    return this;
  }

  public ClusterScript claimed(long epoch) {
    return claimed(epoch, now);
  }

  public ClusterScript claimed(long epoch, Instant at) {
    claimed = new Epoch(epoch);
    claimedAt = Optional.of(at);
    version++;
    return this;
  }

  public ClusterScript custody(NodeId node, long epoch) {
    custody = Optional.of(new Custody(node, INSTANCE, new Epoch(epoch), now));
    version++;
    return this;
  }

  /** With the right to serve without a lease. */
  public ClusterScript custodyAlone(NodeId node, long epoch) {
    custody = Optional.of(new Custody(node, INSTANCE, new Epoch(epoch), now, true));
    return this;
  }

  public ClusterScript noCustody() {
    custody = Optional.empty();
    version++;
    return this;
  }

  public ClusterScript ledger(LoginLedger value) {
    ledger = value;
    version++;
    return this;
  }

  public LoginLedger ledger() {
    return ledger;
  }

  public ClusterScript directives(UnaryOperator<Directives> change) {
    directives = change.apply(directives);
    version++;
    return this;
  }

  /** The request's acceptance becomes part of what is read from coordination. */
  public ClusterScript accepted(String requestId) {
    return accepted(requestId, "Command");
  }

  public ClusterScript accepted(String requestId, String command) {
    return directives(d ->
        d.withCompleted(new CompletedRequest(requestId, command, "olga", "why", claimed, now)));
  }

  /** Coordination has the prohibition. */
  public ClusterScript prohibited(Prohibition given) {
    CompletedRequest request =
        new CompletedRequest(
            given.requestId(),
            given.kind().command(),
            given.operator(),
            given.reason(),
            claimed,
            given.at());
    return directives(d -> d.withHeld(ImmutableList.of(given)).withCompleted(request));
  }

  /** What the cell says of prohibitions; empty for an older version. */
  public ClusterScript complies(NodeId node, Optional<Compliance> compliance) {
    return cell(node, cellOf(node).withCompliance(compliance));
  }

  public ClusterScript switchover(NodeId from, NodeId target, long asOf, String requestId) {
    return directives(d ->
        d.withSwitchover(
            Optional.of(new Switchover(from, target, new Epoch(asOf), false, requestId, now))));
  }

  public ClusterScript connected(boolean value) {
    connected = value;
    return this;
  }

  public ClusterScript leaseLeft(Duration left) {
    lease = Optional.of(left);
    return this;
  }

  /** The time since node {@code b} has last shown that it renews its lease. */
  public ClusterScript lastContact(Duration age) {
    lastContact = age;
    return this;
  }

  /** No node has a lease any more. */
  public ClusterScript withoutLease() {
    lease = Optional.empty();
    return this;
  }

  /** Nothing has been read from coordination yet. */
  public ClusterScript withSavedHalt() {
    savedHalts = ImmutableSet.of(LIVE);
    return this;
  }

  public ClusterScript withoutSnapshot() {
    snapshot = false;
    return this;
  }

  public ClusterScript codeRequested(boolean value) {
    codeRequested = value ? ImmutableMap.of(LIVE, true) : ImmutableMap.of();
    return this;
  }

  public ClusterScript loginSays(String sentence) {
    loginProgress = ImmutableMap.of(LIVE, sentence);
    return this;
  }

  /** Node {@code a} probes this node with this result. */
  public ClusterScript peer(PeerView view) {
    peers =
        ImmutableMap.<NodeId, PeerView>builder()
            .putAll(peers)
            .put(view.node(), view)
            .buildKeepingLast();
    return this;
  }

  /** Node {@code b} answers probes, and says that it acts under that epoch, or 0. */
  public ClusterScript bAnswers(long actsUnder) {
    GatewaySight sight = new GatewaySight(LIVE, Optional.empty(), claimed, new Epoch(actsUnder));
    return peer(linkToB(true, now, ImmutableList.of(sight)));
  }

  public ClusterScript bDoesNotAnswer(Duration time) {
    return peer(linkToB(false, now.minus(time), ImmutableList.of()));
  }

  private static PeerView linkToB(
      boolean reachable, Instant since, ImmutableList<GatewaySight> sights) {
    return new PeerView(
        B,
        reachable,
        since,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        ImmutableList.of(),
        sights);
  }

  /** The configuration of node {@code a} names these other nodes. */
  public ClusterScript configured(NodeId... others) {
    configured = ImmutableSet.copyOf(others);
    return this;
  }

  public ClusterScript servers(ServerView... views) {
    servers = ImmutableList.copyOf(views);
    return this;
  }

  /** Node {@code a} cannot use something that its configuration refers to. */
  public ClusterScript unusableInput(String sentence) {
    unusableInputs = ImmutableList.of(new UnusableInput(LIVE, sentence));
    return this;
  }

  /** The account was read now, and its marks are kept. */
  public ClusterScript account(AccountReading reading) {
    accounts = ImmutableMap.of(LIVE, new AccountSnapshot(reading, new MonotonicTime(passes), now));
    marks = marks.raisedBy(reading.accounts(), now);
    version++;
    return this;
  }

  public ClusterScript drill(Drill last) {
    drill = LastDrill.of(last);
    version++;
    return this;
  }

  /** Node {@code a} knows how it runs the gateway. */
  public ClusterScript runs(CellSettings settings) {
    installation =
        new Installation(
            ImmutableMap.of(),
            ImmutableMap.of(),
            ImmutableSet.of(),
            ImmutableMap.of(),
            ImmutableMap.of(LIVE, settings));
    return this;
  }

  /** Node {@code a} has {@code takeover: manual}. */
  public ClusterScript manualTakeover() {
    return runs(SETTINGS.withManualTakeover(true));
  }

  public void installed(Installation value) {
    installation = value;
  }

  /** The status of node {@code a} after one more pass. */
  public NodeStatus status() {
    NodeStatus fresh = unrecorded();
    NodeStatus status = fresh.continuing(former.orElse(fresh));
    former = Optional.of(status);
    return status;
  }

  private NodeStatus unrecorded() {
    passes++;
    return new NodeStatus(
        now,
        "demo",
        record(A),
        connected,
        snapshot ? Optional.of(snapshot()) : Optional.empty(),
        Duration.ofMillis(100),
        alone ? ImmutableMap.of() : ImmutableMap.of(B, lastContact),
        ImmutableMap.of(LIVE, Duration.ofMillis(3_200)),
        codeRequested,
        loginProgress,
        peers,
        configured,
        servers,
        installation,
        accounts,
        unusableInputs,
        savedHalts,
        3,
        Duration.ofMillis(2),
        passes,
        ImmutableMap.of());
  }

  private CoordinationSnapshot snapshot() {
    ImmutableSortedMap.Builder<NodeId, NodeRecord> nodes = ImmutableSortedMap.naturalOrder();
    cells.keySet().forEach(node -> nodes.put(node, record(node)));
    Optional<Claim> claim =
        candidates.stream()
            .findFirst()
            .filter(_ -> claimed.isAfter(Epoch.NONE))
            .map(node -> new Claim(claimed, node, INSTANCE, claimedAt.orElse(now)));
    GatewayRecords records =
        new GatewayRecords(
            new ElectionView(candidates, Optional.empty(), false),
            new Versioned<>(claim, version),
            new Versioned<>(custody, version),
            new Versioned<>(ledger, version),
            new Versioned<>(directives, version),
            new Versioned<>(marks, version),
            new Versioned<>(drill, version),
            new Versioned<>(engineHolder, version));
    return new CoordinationSnapshot(nodes.buildOrThrow(), ImmutableMap.of(LIVE, records));
  }

  /** The version that both nodes run. */
  public ClusterScript running(String both) {
    release = both;
    return this;
  }

  private NodeRecord record(NodeId node) {
    return new NodeRecord(
        node,
        INSTANCE,
        addresses.getOrDefault(node, node + ".example:7443"),
        release,
        now,
        lease,
        Optional.ofNullable(cells.get(node)).map(ImmutableList::of).orElseGet(ImmutableList::of),
        Optional.empty(),
        Optional.ofNullable(pages.get(node)));
  }

  private CellRecord cellOf(NodeId node) {
    CellRecord cell = cells.get(node);
    if (cell == null) {
      throw new IllegalStateException("no cell on " + node);
    }
    return cell;
  }
}
