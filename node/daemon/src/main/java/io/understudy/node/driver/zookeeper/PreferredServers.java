package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.LeaseTimings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the server that a ZooKeeper client connects to: the first configured one, which is on
 * this host, as long as it is healthy.
 *
 * <p>A connection ends in two ways. A server that closed it runs, and probably takes part in an
 * election, so the client tries it again for a while: another server may be the one that failed,
 * and not even refuse the connection. A server that the client has {@linkplain #leave left} does
 * not answer, so it is tried last.
 *
 * <p>The next server may be the one that fell silent, and the client would wait T/3 for it. So in
 * the first T after a loss, a server is passed over unless it {@linkplain #responds responds} at
 * once. If none does, this host is probably busy, and its own server is the only one that cannot be
 * cut off.
 *
 * <p>ZooKeeper's client pauses for up to a second before it reconnects, so that thousands of
 * clients do not reconnect at once. A lease does not last that long, and there are few clients
 * here: for the first T after a loss the pause is {@link #PAUSE}.
 */
final class PreferredServers implements HostProvider {
  private static final Logger LOG = LoggerFactory.getLogger(PreferredServers.class);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final ImmutableList<InetSocketAddress> servers;
  private final Duration sessionTimeout;
  private final Predicate<InetSocketAddress> responds;

  /** The servers in the order in which they are tried, again and again. */
  private final Deque<InetSocketAddress> round = new ArrayDeque<>();

  private InetSocketAddress current;
  private boolean connected;
  private boolean connectedBefore;
  private boolean silent;
  private long lostAt;
  private long firstTries;

  /**
   * @param connect host:port of the servers, separated by commas
   */
  PreferredServers(String connect, Duration sessionTimeout) {
    this(connect, sessionTimeout, server -> responds(server, sessionTimeout));
  }

  PreferredServers(String connect, Duration sessionTimeout, Predicate<InetSocketAddress> responds) {
    this.responds = responds;
    this.servers = ImmutableList.copyOf(new ConnectStringParser(connect).getServerAddresses());
    this.sessionTimeout = sessionTimeout;
    this.current = servers.getFirst();
    round.addAll(servers);
  }

  /** The present server does not answer: the next one must be another. */
  synchronized void leave() {
    silent = connected;
  }

  @Override
  public synchronized int size() {
    return servers.size();
  }

  @Override
  public synchronized void onConnected() {
    if (connectedBefore && !connected) {
      LOG.info(
          "Connected to ZooKeeper again server={}:{} after={}ms",
          current.getHostString(),
          current.getPort(),
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lostAt));
    }
    connected = true;
    connectedBefore = true;
    silent = false;
  }

  /** The thread of the client that is about to connect. */
  @Override
  public InetSocketAddress next(long pauseMillis) {
    InetSocketAddress before = resolved();
    Deadline pause = Deadline.in(Duration.ofMillis(choose(pauseMillis)));
    boolean hurry = hurry();
    if (hurry && !resolved().equals(before)) {
      passOverSilentServers();
    }
    try {
      TimeUnit.NANOSECONDS.sleep(pause.remainingNanos());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (hurry) {
      // The client's own pause follows, and an interrupt ends it.
      Thread.currentThread().interrupt();
    }
    return resolved();
  }

  @Override
  public boolean updateServerList(
      Collection<InetSocketAddress> addresses, InetSocketAddress currentHost) {
    throw new UnsupportedOperationException("The servers are those that are configured");
  }

  /** Chooses the next server, and returns how many milliseconds to wait before connecting. */
  private synchronized long choose(long pauseMillis) {
    if (connected) {
      connected = false;
      lostAt = System.nanoTime();
      round.clear();
      servers.stream().filter(server -> !server.equals(current)).forEach(round::add);
      round.add(current);
      if (silent) {
        advance();
      }
      return 0;
    }
    if (connectedBefore && !lostFor(sessionTimeout.dividedBy(6))) {
      return PAUSE.toMillis();
    }
    advance();
    if (connectedBefore) {
      return PAUSE.toMillis();
    }
    boolean again = firstTries > 0 && firstTries % servers.size() == 0;
    firstTries++;
    return again ? pauseMillis : 0;
  }

  private void passOverSilentServers() {
    for (int i = 0; i < servers.size(); i++) {
      if (responds.test(resolved())) {
        return;
      }
      advance();
    }
    advanceToOwn();
  }

  private synchronized void advanceToOwn() {
    while (!current.equals(servers.getFirst())) {
      advance();
    }
  }

  private synchronized void advance() {
    current = round.removeFirst();
    round.addLast(current);
  }

  /**
   * Whether the server closes a connection that ends before its first byte. An open port says less:
   * Linux also opens it for a process that is frozen.
   */
  private static boolean responds(InetSocketAddress server, Duration sessionTimeout) {
    Duration roundTrip = LeaseTimings.roundTripMax(sessionTimeout).multipliedBy(3).dividedBy(2);
    int limit = Math.toIntExact(roundTrip.toMillis());
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(server, limit);
      socket.setSoTimeout(limit);
      socket.shutdownOutput();
      // A TLS alert shows as much as the end does.
      int _ = socket.getInputStream().read();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** The client does not pause before the first connection. */
  private synchronized boolean hurry() {
    return connectedBefore && !lostFor(sessionTimeout);
  }

  private boolean lostFor(Duration time) {
    return System.nanoTime() - lostAt >= time.toNanos();
  }

  /** Resolved at each connection, since the address of a name may have changed. */
  private synchronized InetSocketAddress resolved() {
    return new InetSocketAddress(current.getHostString(), current.getPort());
  }
}
