package io.understudy.node.driver.zookeeper;

import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.curator.framework.state.StandardConnectionStateErrorPolicy;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * A driver's only Curator client: it reconnects, and opens a new session after an expiry.
 *
 * <p>Curator gives up a session after being suspended for T of wall time, and ZooKeeper's client
 * after 4T/3 of silence. Both may differ from the servers' own expiry, so either only means that
 * another session follows. Curator does not use the ensemble's own list of addresses, because only
 * the configured addresses lead through the tunnel.
 */
final class EnsembleConnection {
  private static final int RETRIES = 5;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
  private static final int BACKGROUND_ERRORS_KEPT_MAX = 10;

  static final ACL CREATOR_ONLY = new ACL(ZooDefs.Perms.ALL, new Id("auth", ""));
  private static final ACL ANYBODY = new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone"));

  private final String connect;
  private final List<ACL> acl;
  private final ClientSecurity security;
  private final Handles handles;
  private final CuratorFramework curator;
  private final Duration closeTimeout;

  private EnsembleConnection(ZooKeeperSettings settings, ClientSecurity security) {
    this.connect = settings.connect();
    this.security = security;
    this.closeTimeout = settings.callTimeout();
    // Not List.of: ZooKeeper asks the list whether it contains null.
    this.acl = Collections.singletonList(settings.tls().isPresent() ? CREATOR_ONLY : ANYBODY);
    this.handles = new Handles(settings);
    int timeoutMillis = Math.toIntExact(settings.sessionTimeout().toMillis());
    this.curator =
        CuratorFrameworkFactory.builder()
            .connectString(connect)
            .sessionTimeoutMs(timeoutMillis)
            .connectionTimeoutMs(timeoutMillis)
            .ensembleTracker(false)
            .dontUseContainerParents()
            .connectionStateErrorPolicy(new StandardConnectionStateErrorPolicy())
            .retryPolicy(new RetryNTimes(RETRIES, Math.toIntExact(RETRY_PAUSE.toMillis())))
            .zkClientConfig(security.config())
            .zookeeperFactory(handles)
            .aclProvider(new SameForAll(acl))
            .build();
  }

  /**
   * Does not connect yet. The listener is called on Curator's thread, from the first connection on.
   */
  static EnsembleConnection of(ZooKeeperSettings settings, ConnectionStateListener listener)
      throws DriverException {
    EnsembleConnection connection =
        new EnsembleConnection(settings, ClientSecurity.of(settings.tls()));
    connection.curator.getConnectionStateListenable().addListener(listener);
    return connection;
  }

  /** Begins to connect. Called once. */
  void begin() {
    curator.start();
  }

  void awaitConnected(Deadline deadline) throws DriverException {
    try {
      long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline.remainingNanos()));
      if (!curator.blockUntilConnected(Math.toIntExact(millis), TimeUnit.MILLISECONDS)) {
        throw DriverException.transientError(
            "No ZooKeeper server at %s could be reached within %d ms: check that they run, the addresses, and the certificates"
                .formatted(connect, deadline.limit().toMillis()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DriverException.transientError(
          "Interrupted while connecting to ZooKeeper at " + connect, e);
    }
  }

  /** Whether a call failed because its connection or its session ended. */
  boolean wasLost(DriverException failure) {
    return failure.getCause() instanceof KeeperException.ConnectionLossException
        || failure.getCause() instanceof KeeperException.SessionExpiredException
        || (failure.kind() == DriverException.Kind.TRANSIENT
            && !curator.getZookeeperClient().isConnected());
  }

  CuratorFramework curator() {
    return curator;
  }

  /** The present session; fails at once while there is no connection. */
  CoordinationSession session() throws DriverException {
    ZooKeeper handle = handle();
    if (handle.getSessionId() == 0) {
      throw notConnected();
    }
    return new CoordinationSession(handle, acl, connect);
  }

  /**
   * Ends the connection to a server that does not answer, so that the session continues at another
   * one. ZooKeeper's client would do so after 2T/3, which is longer than any lease.
   */
  void leaveServer() {
    try {
      ZooKeeper handle = handle();
      handles.servers().ifPresent(PreferredServers::leave);
      handle.getTestable().closeSocket();
    } catch (DriverException | IOException _) {
      // The connection has ended by itself.
    }
  }

  /** The timeout that the servers granted for the present session. */
  Duration negotiatedTimeout() throws DriverException {
    return Duration.ofMillis(handle().getSessionTimeout());
  }

  /**
   * Closes the session at once. Without a quorum ZooKeeper's own close may wait for an answer; it
   * is then left behind, and the session ends by its timeout.
   *
   * @return whether the servers were asked in time. If the connection breaks at that moment, the
   *     request may be lost without an error; the session then ends by its timeout
   */
  boolean closeSession() {
    boolean connected = curator.getZookeeperClient().isConnected();
    Thread closing = Thread.ofPlatform().daemon().name("zookeeper-close").start(curator::close);
    try {
      boolean closed = closing.join(closeTimeout);
      if (!closed) {
        closing.interrupt();
      }
      return connected && closed;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      security.close();
    }
  }

  /**
   * Curator may throw an error of an earlier reconnect instead of returning the handle; it keeps a
   * bounded number of them.
   */
  private ZooKeeper handle() throws DriverException {
    for (int i = 0; i <= BACKGROUND_ERRORS_KEPT_MAX; i++) {
      if (!curator.getZookeeperClient().isConnected()) {
        throw notConnected();
      }
      try {
        return curator.getZookeeperClient().getZooKeeper();
      } catch (Exception _) {
        // An old error: ask again.
      }
    }
    throw notConnected();
  }

  private DriverException notConnected() {
    return DriverException.transientError("Not connected to ZooKeeper at " + connect);
  }

  /** Creates Curator's handles, one for each session, and keeps the servers of the last one. */
  private static final class Handles implements ZookeeperFactory {
    private final ZooKeeperSettings settings;
    private volatile Optional<PreferredServers> servers = Optional.empty();

    Handles(ZooKeeperSettings settings) {
      this.settings = settings;
    }

    Optional<PreferredServers> servers() {
      return servers;
    }

    @Override
    public ZooKeeper newZooKeeper(
        String connect, int timeoutMillis, Watcher watcher, boolean canBeReadOnly)
        throws IOException {
      return newZooKeeper(connect, timeoutMillis, watcher, canBeReadOnly, new ZKClientConfig());
    }

    @Override
    public ZooKeeper newZooKeeper(
        String connect,
        int timeoutMillis,
        Watcher watcher,
        boolean canBeReadOnly,
        ZKClientConfig config)
        throws IOException {
      PreferredServers preferred = new PreferredServers(connect, settings.sessionTimeout());
      servers = Optional.of(preferred);
      return new ZooKeeper(connect, timeoutMillis, watcher, canBeReadOnly, preferred, config);
    }
  }

  /** The same access list for all paths. */
  private record SameForAll(List<ACL> acl) implements ACLProvider {
    @Override
    public List<ACL> getDefaultAcl() {
      return acl;
    }

    @Override
    public List<ACL> getAclForPath(String path) {
      return acl;
    }
  }
}
