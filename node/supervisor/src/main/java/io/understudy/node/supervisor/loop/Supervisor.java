package io.understudy.node.supervisor.loop;

import io.understudy.node.supervisor.core.Stage;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Deadman;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.task.EventFollower;
import io.understudy.node.supervisor.task.Installations;
import io.understudy.node.supervisor.task.OverrideFile;
import io.understudy.node.supervisor.task.OverrideKeeper;
import io.understudy.node.supervisor.task.TaskRunner;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;

/** The three ways in which a process runs the {@link Loop}. */
public final class Supervisor {
  /** A daemon keeps five open, and those of its previous run may still be stopping the engine. */
  private static final int CONNECTIONS_MAX = 16;

  /** For the connection that has made systemd start this program. */
  private static final Duration FIRST_CONNECTION_MAX = Duration.ofSeconds(5);

  private final Installations installations;
  private final OverrideFile override;
  private final EventFollower events;
  private final String invocation;

  /** {@code invocation} names this run of the unit. */
  public Supervisor(Bundle bundle, Declaration declared, String invocation) {
    installations = new Installations(bundle, declared);
    override = new OverrideFile(bundle);
    events = new EventFollower(installations);
    this.invocation = invocation;
  }

  private Loop openLoop(Optional<OverrideKeeper> keeper) throws IOException {
    return new Loop(
        installations,
        new RunFiles(installations.files(), installations.bundle().name(), invocation),
        new TaskRunner(installations.bundle(), override, events),
        keeper);
  }

  /**
   * Serves the socket that systemd passes. It returns when the daemon is gone and nothing of it
   * runs, so that a daemon's restart after an upgrade meets the new version.
   */
  public void listen() throws IOException, HostException {
    if (!(System.inheritedChannel() instanceof ServerSocketChannel socket)) {
      throw new HostException("systemd has passed no listening socket; start the socket unit");
    }
    Deadman deadman = new Deadman();
    try (Loop loop = openLoop(Optional.of(new OverrideKeeper(installations, override)))) {
      loop.wakeAtConnection(socket);
      loop.beforeEffects(deadman::feed);
      // A former process may have left a run, whose release has not seen its end.
      loop.takeOver();
      Lanes.startThread("events", () -> events.follow(loop::post));
      Duration firstConnectionEnd = Clocks.monotonic().plus(FIRST_CONNECTION_MAX);
      boolean hasServed = false;
      while (loop.connections() > 0
          || loop.state().isNeeded()
          || !(hasServed || Clocks.hasPassed(firstConnectionEnd))) {
        loop.step();
        hasServed |= accept(socket, loop);
      }
    }
  }

  private static boolean accept(ServerSocketChannel socket, Loop loop) throws IOException {
    boolean any = false;
    for (SocketChannel next = socket.accept(); next != null; next = socket.accept()) {
      if (loop.connections() == CONNECTIONS_MAX) {
        next.close();
      } else {
        loop.connect(Channels.newInputStream(next), Channels.newOutputStream(next));
        any = true;
      }
    }
    return any;
  }

  /** Answers the lines of the standard input. It leaves a run of another process alone. */
  public void serve() throws IOException {
    try (Loop loop = openLoop(Optional.empty())) {
      loop.connect(System.in, System.out);
      while (loop.connections() > 0) {
        loop.step();
      }
    }
  }

  /** After the end of a unit, however that came: ends what this run of the unit has started. */
  public void release() throws IOException {
    try (Loop loop = openLoop(Optional.empty())) {
      if (loop.state().stage() == Stage.ORPHANED && !installations.files().isOf(invocation)) {
        return;
      }
      loop.takeOver();
      while (!loop.state().isReleased()) {
        loop.step();
      }
    }
    override.followPermit(installations.read().declared());
  }
}
