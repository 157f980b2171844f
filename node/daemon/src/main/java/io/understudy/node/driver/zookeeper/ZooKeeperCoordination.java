package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.SessionId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.driver.zookeeper.SnapshotReader.MissingRecordException;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.InterruptionStore;
import io.understudy.node.spi.OrderIdStore;
import io.understudy.node.spi.RelayedOrderStore;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import io.understudy.node.spi.SessionRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordination on ZooKeeper.
 *
 * <p>Election entries and the node's record end with the session; epoch, custody, ledger,
 * directives, drills and history are permanent. Without a connection every call fails at once. A
 * lost session keeps its record until ZooKeeper has expired it: this driver never deletes it,
 * because the other nodes wait for the expiry. Curator may delete its election entries earlier; the
 * node that is elected then still waits for the record. After a failed start the driver is closed,
 * and another attempt needs a new one.
 */
public final class ZooKeeperCoordination implements CoordinationDriver {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperCoordination.class);
  private static final Duration START_RETRY_PAUSE = Duration.ofMillis(100);

  private final ZooKeeperSettings settings;
  private final ClusterPaths paths;
  private final GatewayHistory history;
  private final PastDrills drills;
  private final GuardedTransaction transaction;
  private final SessionRecord sessionRecord;
  private final RenewalTimeout renewalTimeout;
  private volatile @Nullable SessionId recorded;
  private volatile @Nullable Started started;
  private volatile boolean registered;
  private volatile boolean closed;

  /** What exists from {@link #start} to {@link #close}. */
  private record Started(
      EnsembleConnection connection,
      Elections elections,
      RegisteredNode registration,
      SnapshotReader reader,
      ChangeWatch watch) {}

  public ZooKeeperCoordination(ZooKeeperSettings settings) {
    this(settings, SessionRecord.none());
  }

  /** Also records each session for the undertaker, which closes it after a crash. */
  public ZooKeeperCoordination(ZooKeeperSettings settings, SessionRecord sessionRecord) {
    this.settings = settings;
    this.sessionRecord = sessionRecord;
    this.renewalTimeout = new RenewalTimeout(settings);
    this.paths = new ClusterPaths(settings.clusterName());
    this.history = new GatewayHistory(paths);
    this.drills = new PastDrills(paths);
    this.transaction = new GuardedTransaction(paths, history, drills);
  }

  @Override
  public void start(NodeRecord self, Listener listener, Duration timeout) throws DriverException {
    if (started != null || closed) {
      throw new IllegalStateException("coordination is started once");
    }
    Deadline deadline = Deadline.in(timeout);
    EnsembleConnection connection =
        EnsembleConnection.of(settings, (_, state) -> connectionChanged(state, listener));
    String ownRecord = paths.node(self.node());
    Elections elections = new Elections(connection, paths, self.node());
    Started all =
        new Started(
            connection,
            elections,
            new RegisteredNode(ownRecord, settings.sessionTimeout()),
            new SnapshotReader(paths, settings.gateways(), elections),
            new ChangeWatch(connection.curator(), paths.root(), ownRecord, listener));
    // The listener may call any method as soon as there is a connection.
    started = all;
    try {
      connection.begin();
      register(all, self, deadline);
      all.watch().start();
      // Not before: a node whose name is taken must not enter an election.
      registered = true;
      if (connection.curator().getZookeeperClient().isConnected()) {
        listener.connectionChanged(Connection.CONNECTED);
      }
    } catch (DriverException e) {
      close();
      throw e;
    }
  }

  /** A server that has just started, or an election, may end the first connections. */
  private void register(Started all, NodeRecord self, Deadline deadline) throws DriverException {
    EnsembleConnection connection = all.connection();
    while (true) {
      connection.awaitConnected(deadline);
      try {
        checkTimeout(connection.negotiatedTimeout());
        CoordinationSession session = connection.session();
        record(session);
        createPermanentPaths(session, deadline);
        expectReadable(all.reader(), session, deadline);
        all.registration().register(session, self, deadline);
        return;
      } catch (DriverException e) {
        if (closed || deadline.passed() || !connection.wasLost(e)) {
          throw e;
        }
        LOG.warn("Lost ZooKeeper during startup, will try again reason=\"{}\"", e.getMessage());
        // Curator learns of the loss a moment later than the call.
        Uninterruptibles.sleepUninterruptibly(START_RETRY_PAUSE);
      }
    }
  }

  @Override
  public SessionId renew(NodeRecord self) throws DriverException {
    return renewalTimeout.awaitWrite(
        started().connection()::leaveServer, deadline -> renew(self, deadline));
  }

  private SessionId renew(NodeRecord self, Deadline deadline) throws DriverException {
    Started all = started();
    CoordinationSession session = all.connection().session();
    // The servers may have been restarted with other limits, and the lease is computed for this T.
    checkTimeout(all.connection().negotiatedTimeout());
    // A session with fewer than two renewals has no lease and starts nothing: this is early enough.
    record(session);
    return all.registration().renew(session, self, deadline);
  }

  @Override
  public void sync() throws DriverException {
    Started all = started();
    SessionId _ =
        renewalTimeout.await(
            all.connection()::leaveServer,
            deadline -> all.registration().sync(all.connection().session(), deadline));
    renewalTimeout.reset();
  }

  @Override
  public CoordinationSnapshot read() throws DriverException {
    Deadline deadline = callDeadline();
    Started all = started();
    all.watch().readBegins();
    CoordinationSession session = all.connection().session();
    try {
      return all.reader().read(session, deadline);
    } catch (MissingRecordException e) {
      LOG.warn("Created a permanent record that was missing path={}", e.getMessage());
      createPermanentPaths(session, deadline);
    }
    try {
      return all.reader().read(session, deadline);
    } catch (MissingRecordException e) {
      throw DriverException.transientError(
          "The record " + e.getMessage() + " is missing in ZooKeeper", e);
    }
  }

  @Override
  public GuardedWrite.Result write(GuardedWrite write) {
    Deadline deadline = callDeadline();
    Started all;
    CoordinationSession session;
    try {
      all = started();
      session = all.connection().session();
    } catch (DriverException e) {
      LOG.warn("Did not write gateway={} reason={}", write.gateway(), e.getMessage());
      return GuardedWrite.Result.INDETERMINATE;
    }
    boolean ours =
        write.ticket().isEmpty()
            || all.elections().ticket(write.gateway(), session.id()).equals(write.ticket());
    return ours ? transaction.commit(session, write, deadline) : GuardedWrite.Result.REFUSED;
  }

  @Override
  public void join(GatewayId gateway) throws DriverException {
    started().elections().join(known(gateway), callDeadline());
  }

  @Override
  public void leave(GatewayId gateway) throws DriverException {
    started().elections().leave(known(gateway), callDeadline());
  }

  @Override
  public void record(GatewayId gateway, HistoryEntry entry) throws DriverException {
    CoordinationSession session = started().connection().session();
    history.record(session, known(gateway), entry, callDeadline());
  }

  @Override
  public ImmutableList<HistoryEntry> history(GatewayId gateway, int limit) throws DriverException {
    CoordinationSession session = started().connection().session();
    return history.newest(session, known(gateway), limit, callDeadline());
  }

  @Override
  public ImmutableList<Drill> pastDrills(GatewayId gateway, int limit) throws DriverException {
    CoordinationSession session = started().connection().session();
    return drills.newest(session, known(gateway), limit, callDeadline());
  }

  /** Where the leader's expected positions are kept. */
  public BooksStore books(GatewayId gateway) {
    return new BooksRecord(
        known(gateway), paths, () -> started().connection().session(), settings.callTimeout());
  }

  /** Where the choices of a gateway's trading programs are kept. */
  public ChoiceStore choices(GatewayId gateway, SecretSource username) {
    return new ChoiceRecord(
        known(gateway),
        paths,
        () -> started().connection().session(),
        settings.callTimeout(),
        username);
  }

  public RelayedOrderStore relayedOrders(GatewayId gateway) {
    return new RelayedOrderRecord(
        paths.relayedOrders(known(gateway)),
        () -> started().connection().session(),
        settings.callTimeout());
  }

  public InterruptionStore interruptions(GatewayId gateway) {
    return new InterruptionPaths(
        paths.interruptions(known(gateway)),
        () -> started().connection().session(),
        settings.callTimeout());
  }

  /** Where the order ids of a gateway's trading programs are reserved. */
  public OrderIdStore orderIds(GatewayId gateway) {
    return new OrderIdRecord(
        paths.orderIds(known(gateway)),
        () -> started().connection().session(),
        settings.callTimeout());
  }

  @Override
  public void close() {
    closed = true;
    Started all = started;
    if (all != null && all.connection().closeSession()) {
      sessionRecord.closed();
    }
  }

  /** Called by start, and then only by the renewals' lane. */
  private void record(CoordinationSession session) {
    if (!session.id().equals(recorded)) {
      try (Secret password = session.password()) {
        sessionRecord.opened(session.id(), password);
      }
      recorded = session.id();
    }
  }

  /** Curator's thread. Callbacks of a closed driver are dropped. */
  private void connectionChanged(ConnectionState state, Listener listener) {
    Started all = started;
    if (closed || !registered) {
      return;
    }
    switch (state) {
      case CONNECTED, RECONNECTED -> listener.connectionChanged(Connection.CONNECTED);
      case SUSPENDED, READ_ONLY -> listener.connectionChanged(Connection.SUSPENDED);
      case LOST -> {
        if (all != null) {
          all.elections().sessionExpired();
        }
        listener.connectionChanged(Connection.EXPIRED);
      }
    }
  }

  private void checkTimeout(Duration negotiated) throws DriverException {
    if (!negotiated.equals(settings.sessionTimeout())) {
      throw DriverException.permanentError(
          "The ZooKeeper servers at %s grant a session timeout of %d ms instead of the configured %d ms: set minSessionTimeout and maxSessionTimeout (or tickTime) in their zoo.cfg so that they allow it"
              .formatted(
                  settings.connect(), negotiated.toMillis(), settings.sessionTimeout().toMillis()));
    }
  }

  /** Creates all paths at once, parents first; other nodes may do the same at the same time. */
  private void createPermanentPaths(CoordinationSession session, Deadline deadline)
      throws DriverException {
    String purpose = "create the cluster's records";
    List<CompletableFuture<String>> answers =
        paths.permanent(settings.gateways()).stream()
            .map(path -> session.create(path, new byte[0], CreateMode.PERSISTENT))
            .toList();
    for (CompletableFuture<String> answer : answers) {
      try {
        session.await(answer, deadline, purpose);
      } catch (KeeperException e) {
        if (e.code() != Code.NODEEXISTS) {
          throw session.failure(e, purpose);
        }
      }
    }
  }

  /** A node that cannot read the records would be of no use, so it does not start. */
  private static void expectReadable(
      SnapshotReader reader, CoordinationSession session, Deadline deadline)
      throws DriverException {
    try {
      CoordinationSnapshot _ = reader.read(session, deadline);
    } catch (MissingRecordException e) {
      LOG.warn("Found that a permanent record was deleted path={}", e.getMessage());
    }
  }

  private GatewayId known(GatewayId gateway) {
    if (!settings.gateways().contains(gateway)) {
      throw new IllegalArgumentException("gateway '" + gateway + "' is not configured");
    }
    return gateway;
  }

  private Deadline callDeadline() {
    return Deadline.in(settings.callTimeout());
  }

  private Started started() throws DriverException {
    Started all = started;
    if (all == null) {
      throw DriverException.transientError("Coordination is not started yet");
    }
    return all;
  }
}
