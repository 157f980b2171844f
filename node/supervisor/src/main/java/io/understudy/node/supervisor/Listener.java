package io.understudy.node.supervisor;

import io.understudy.node.supervisor.agent.Agent;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Deadman;
import io.understudy.node.supervisor.host.HostException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * Serves the socket of one agent. It ends when the daemon is gone and nothing of it runs, so that a
 * daemon's restart after an upgrade meets the new version.
 */
final class Listener {
  private static final Duration TICK = Duration.ofMillis(500);

  /** A daemon keeps three open, and those of its previous run may still be stopping the engine. */
  private static final int CONNECTIONS_MAX = 16;

  /** For the connection that has made systemd start this program. */
  private static final Duration FIRST_CONNECTION_MAX = Duration.ofSeconds(5);

  private final Agent agent;
  private final Deadman deadman = new Deadman();
  private int connections;
  private boolean hasServed;

  Listener(Agent agent) throws IOException {
    this.agent = agent;
  }

  void run() throws IOException, HostException {
    if (!(System.inheritedChannel() instanceof ServerSocketChannel socket)) {
      throw new HostException("systemd has passed no listening socket; start the socket unit");
    }
    socket.configureBlocking(false);
    feed();
    agent.watch();
    Duration patienceEnd = Clocks.monotonic().plus(FIRST_CONNECTION_MAX);
    try (Selector selector = Selector.open()) {
      socket.register(selector, SelectionKey.OP_ACCEPT);
      boolean idle = false;
      while (!idle) {
        selector.select(TICK.toMillis());
        selector.selectedKeys().clear();
        for (SocketChannel next = socket.accept(); next != null; next = socket.accept()) {
          serve(next, selector);
        }
        // In this order, so that a last tick follows the last session.
        idle = hasNoConnection(Clocks.hasPassed(patienceEnd)) && !agent.isNeeded();
        agent.tick();
        feed();
      }
    }
  }

  private synchronized boolean hasNoConnection(boolean waitedEnough) {
    return connections == 0 && (hasServed || waitedEnough);
  }

  private void feed() {
    try {
      deadman.feed(agent.patience());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized void serve(SocketChannel connection, Selector selector) throws IOException {
    if (connections == CONNECTIONS_MAX) {
      connection.close();
      return;
    }
    connections++;
    hasServed = true;
    Thread.ofPlatform().daemon().name("session").start(() -> converse(connection, selector));
  }

  /** The connection is closed only after the end of what it has started. */
  private void converse(SocketChannel connection, Selector selector) {
    try (connection) {
      Conversation conversation =
          new Conversation(
              agent,
              Channels.newInputStream(connection),
              Channels.newOutputStream(connection),
              this::feed);
      conversation.run();
      agent.sessionEnded(conversation.session);
    } catch (IOException _) {
      // It is closed anyway.
    }
    synchronized (this) {
      connections--;
    }
    selector.wakeup();
  }
}
