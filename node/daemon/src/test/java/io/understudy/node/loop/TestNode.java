package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerReport;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.driver.zookeeper.ZooKeeperCoordination;
import io.understudy.node.driver.zookeeper.ZooKeeperSettings;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeProhibitionStore;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.Journal;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.PeerClient;
import io.understudy.node.spi.PositionSource;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.Supervisor;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.spi.Tunnels;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** One node: the real loop on real coordination, with a gateway that takes no time. */
final class TestNode {
  static final GatewayId LIVE = new GatewayId("live");
  static final Duration SESSION_TIMEOUT = Duration.ofSeconds(2);

  final NodeId id;
  final FakeGateway gateway;
  final FakeRelay relay = new FakeRelay();
  final BugSite bug = new BugSite();
  final ControlLoop loop;
  final LeaseGuard guard;
  private final ZooKeeperCoordination coordination;
  private final Thread thread;
  private final AtomicReference<ImmutableList<Position>> expected =
      new AtomicReference<>(ImmutableList.of());
  private final AtomicReference<Optional<ControlLoop.End>> end =
      new AtomicReference<>(Optional.empty());
  private volatile boolean positionsLost;
  private volatile boolean deaf;

  /** Starts the node, which keeps no journal; {@code all} is how nodes find each other. */
  TestNode(
      String name,
      String connect,
      FakeBroker broker,
      Map<NodeId, TestNode> all,
      SecondFactorKind factor)
      throws DriverException {
    this(
        name,
        connect,
        broker,
        all,
        factor,
        new SilentJournal(),
        SESSION_TIMEOUT,
        ComparisonSettings.DEFAULT);
  }

  TestNode(
      String name,
      String connect,
      FakeBroker broker,
      Map<NodeId, TestNode> all,
      SecondFactorKind factor,
      Journal journal,
      Duration sessionTimeout,
      ComparisonSettings comparisons)
      throws DriverException {
    id = new NodeId(name);
    gateway = new FakeGateway(id, broker);
    coordination =
        new ZooKeeperCoordination(
            ZooKeeperSettings.of(
                connect, "test", sessionTimeout, ImmutableList.of(LIVE), Optional.empty()));
    CellSettings cell =
        new CellSettings(
                LIVE,
                factor,
                CellSettings.CompetingPolicy.RETAKE,
                true,
                Duration.ofSeconds(2),
                Duration.ofMillis(200),
                new LoginBudget(3, Duration.ofMillis(100), Duration.ofSeconds(5)),
                3,
                ImmutableList.of(),
                DrillSettings.DEFAULT)
            .withComparisons(comparisons)
            .withRelay(Optional.of(name + ":4001"));
    NodeSettings settings =
        new NodeSettings(
            id,
            new InstanceId(UUID.randomUUID().toString()),
            name + ":1",
            Optional.of(name + ":2"),
            "test",
            LeaseTimings.of(sessionTimeout),
            ImmutableList.of(cell),
            /* alone= */ false,
            Optional.empty());
    AtomicReference<LeaseGuard> given = new AtomicReference<>();
    loop =
        new ControlLoop(
            "test",
            settings,
            bug.around(CoordinationDriver.class, coordination),
            new ControlLoop.Watching(
                ImmutableSet.of(),
                peers(id, all),
                Tunnels.NONE,
                ImmutableList::of,
                () -> new Installation(ImmutableMap.of(), ImmutableMap.of())),
            own -> {
              given.set(own);
              return ImmutableList.of(drivers(factor));
            },
            new FakeProhibitionStore(),
            bug.around(Journal.class, journal),
            () -> Duration.ofSeconds(5));
    loop.reportTo(bug.around(Supervisor.class, Supervisor.none()));
    loop.recordInterruptionsIn(coordination::interruptions);
    guard = Objects.requireNonNull(given.get());
    thread =
        Thread.ofPlatform()
            .name("control-loop-" + name)
            .start(() -> end.set(Optional.of(loop.run())));
    coordination.start(loop.self(), loop.listener(), LivePair.PATIENCE);
    all.put(id, this);
  }

  private CellDrivers drivers(SecondFactorKind factor) {
    PositionSource source =
        () -> {
          if (positionsLost) {
            throw DriverException.permanentError("p.csv: no such file");
          }
          return new PositionSource.Expected(expected.get(), OptionalInt.empty());
        };
    return PlainDrivers.of(
        LIVE,
        bug.around(GatewayDriver.class, gateway),
        factor,
        Optional.of(step -> Secret.of("000000")),
        Optional.of(source),
        Tolerances.EXACT,
        bug.around(TradingRelay.class, relay),
        Duration.ofSeconds(1),
        Duration.ofSeconds(1));
  }

  private static PeerClient peers(NodeId self, Map<NodeId, TestNode> all) {
    return new PeerClient() {
      @Override
      public void relinquish(
          NodeId node, String address, GatewayId gateway, Epoch epoch, Duration timeout)
          throws DriverException {
        TestNode peer = all.get(node);
        if (peer == null) {
          throw DriverException.transientError("node " + node + " is not there");
        }
        try {
          Epoch former =
              peer.loop
                  .relinquish(node, gateway, epoch)
                  .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
          if (former.isAfter(epoch)) {
            throw DriverException.permanentError("acted under a later epoch");
          }
        } catch (ExecutionException | TimeoutException e) {
          throw DriverException.transientError("node " + node + " did not confirm", e);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw DriverException.transientError("interrupted", e);
        }
      }

      @Override
      public PeerAnswer probe(
          NodeId node, String address, ImmutableList<Prohibition> held, Duration timeout)
          throws DriverException {
        TestNode peer = all.get(node);
        if (peer == null || peer.end().isPresent() || peer.deaf) {
          throw DriverException.transientError("node " + node + " does not answer " + self);
        }
        NodeStatus status = peer.loop.status();
        PeerView caller = status.peers().get(self);
        boolean misses = caller != null && !caller.reachable();
        return new PeerAnswer(
                new PeerReport(
                    Optional.of(status.self().instance()),
                    status.self().version(),
                    status.connected(),
                    ImmutableList.of(),
                    ImmutableMap.of()),
                Duration.ofMillis(1),
                Duration.ZERO)
            .with(status.self().leaseRemaining(), misses);
      }

      @Override
      public void close() {}
    };
  }

  void expects(ImmutableList<Position> positions) {
    expected.set(positions);
  }

  void answersNoProbe() {
    deaf = true;
  }

  void cannotReadPositions() {
    positionsLost = true;
  }

  NodeRecord.CellRecord cell() {
    return loop.status().self().cell(LIVE).orElseThrow();
  }

  boolean serves() {
    return cell().phase() == Phase.SERVING && relay.isOpen();
  }

  boolean standsBy() {
    return cell().ready();
  }

  /** Whether this node has read that the other one is ready. */
  boolean sees(TestNode other) {
    return loop.status().cluster().stream()
        .flatMap(snapshot -> snapshot.nodes().values().stream())
        .filter(record -> record.node().equals(other.id))
        .anyMatch(record -> record.cell(LIVE).orElseThrow().ready());
  }

  CommandAnswer ask(Command command) throws Exception {
    return loop.submit(command).get(10, TimeUnit.SECONDS);
  }

  /** An operator lets the gateway log in for the first time. */
  void logsInFirst() throws Exception {
    Command login =
        new Command.Login(
            new Command.Meta(
                LIVE, UUID.randomUUID().toString(), Epoch.NONE, "first day", "tester", false));
    var _ =
        await(id + " is elected")
            .atMost(Duration.ofSeconds(40))
            .until(() -> ask(login), CommandAnswer.Accepted.class::isInstance);
  }

  Optional<ControlLoop.End> end() {
    return end.get();
  }

  /** As after a power failure: the coordination session is left to expire. */
  void die() throws InterruptedException {
    thread.interrupt();
    thread.join(5_000);
    loop.close();
  }

  /** Stops cleanly and closes everything. */
  void stop() throws InterruptedException {
    if (end().isEmpty()) {
      loop.stop();
      thread.join(10_000);
    }
    loop.close();
    coordination.close();
  }

  CoordinationDriver coordination() {
    return coordination;
  }
}
