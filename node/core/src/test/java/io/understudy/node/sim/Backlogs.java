package io.understudy.node.sim;

import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Effect;
import java.util.HashMap;
import java.util.Map;

/** The backlogs in one daemon's relays, and the judge of a switchover's wait for them. */
final class Backlogs {
  /** A minute on the fastest clock, less the time until the effect is handed out. */
  private static final long WAIT_MIN = 59_000 * World.MILLI;

  /** The waits of one switchover. */
  private static final class Waits {
    final long began;
    boolean passed;
    long asked;

    Waits(long began) {
      this.began = began;
    }
  }

  private record Request(GatewayId gateway, String id) {}

  private final World world;
  private final Daemon daemon;
  private final Map<Request, Waits> waits = new HashMap<>();

  Backlogs(World world, Daemon daemon) {
    this.world = world;
    this.daemon = daemon;
  }

  /** Mostly there is none. A basket takes seconds, and a runaway program outlasts the wait. */
  void await(Effect.AwaitBacklog await, Chance chance) {
    Request request =
        new Request(await.gateway(), daemon.switchover(await.gateway()).orElseThrow().requestId());
    Waits these = waits.computeIfAbsent(request, _ -> new Waits(world.now()));
    long number = ++these.asked;
    these.passed = false;
    daemon.later(
        chance.millis(1, chance.of(0.6) ? 20 : chance.of(0.7) ? 10_000 : 200_000),
        () -> {
          these.passed |= these.asked == number;
          daemon.finish(await.id(), true);
        });
  }

  /** The core asks for a drain. Only force, a stop or a gateway in trouble spare it the wait. */
  void drains(GatewayId gateway) {
    if (daemon.stopRequested() || daemon.cell(gateway).session() != SessionState.ESTABLISHED) {
      return;
    }
    Directives.Switchover order = daemon.switchover(gateway).orElseThrow();
    Waits these = waits.get(new Request(gateway, order.requestId()));
    boolean waited = these != null && (these.passed || world.now() - these.began >= WAIT_MIN);
    if (!waited && !order.force()) {
      throw new PromiseBroken(
          Promise.NO_SILENT_LOSS, daemon.id() + " begins its drain before a backlog has passed");
    }
  }
}
