package io.understudy.node.driver.relay;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.understudy.node.driver.relay.SocketTable.Ends;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds connections whose peer has answered nothing for 20 s, so that the gateway frees their
 * client ids. Linux would retransmit for a quarter of an hour, and sends no keepalive meanwhile.
 *
 * <p>{@code TCP_USER_TIMEOUT} would also end the connection of a living client that does not read
 * for so long. Such a client answers the kernel's probes, so the kernel's count of unanswered
 * packets tells the two apart.
 *
 * <p>Event loop only; the table is read on another thread.
 */
final class LostPeers implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LostPeers.class);
  private static final int POLL_SECONDS = 2;

  /**
   * One stretch without an answer. It is measured in polls, so a pause of this process does not
   * count against the peer.
   */
  record Silence(int unanswered, int polls) {
    static final Silence NONE = new Silence(0, 0);
    private static final int POLLS_MAX = 10;

    /** Probes of a peer that does not read can be minutes apart, and one may get lost. */
    private static final int UNANSWERED_MIN = 3;

    Silence after(int now) {
      boolean answered = now == 0 || now < unanswered;
      return new Silence(now, answered || unanswered == 0 ? 0 : polls + 1);
    }

    boolean meansLost() {
      return polls >= POLLS_MAX && unanswered >= UNANSWERED_MIN;
    }
  }

  private static final class Watched {
    final Ends ends;
    final Runnable onLoss;
    Silence silence = Silence.NONE;

    Watched(Ends ends, Runnable onLoss) {
      this.ends = ends;
      this.onLoss = onLoss;
    }
  }

  /**
   * A table of 25,000 sockets takes 0.2 s of CPU time. A virtual thread would keep its carrier for
   * so long, and on a host with one core every request and command would wait.
   */
  private final ExecutorService reader =
      Executors.newSingleThreadExecutor(new DefaultThreadFactory("lost-peers", /* daemon= */ true));

  private final EventLoop loop;
  private final Map<Channel, Watched> watched = new HashMap<>();
  private boolean polling;
  private volatile boolean warned;

  LostPeers(EventLoop loop) {
    this.loop = loop;
  }

  /** Until the channel is closed, which {@code onLoss} must do. */
  void watch(Channel channel, Runnable onLoss) {
    if (!channel.isActive()) {
      return;
    }
    watched.put(
        channel, new Watched(new Ends(channel.localAddress(), channel.remoteAddress()), onLoss));
    channel.closeFuture().addListener(closed -> watched.remove(channel));
    if (!polling) {
      pollLater();
    }
  }

  @Override
  public void close() {
    reader.shutdown();
  }

  private void pollLater() {
    polling = !watched.isEmpty();
    if (polling) {
      var _ = loop.schedule(this::poll, POLL_SECONDS, TimeUnit.SECONDS);
    }
  }

  private void poll() {
    var _ = CompletableFuture.supplyAsync(this::read, reader).thenAcceptAsync(this::judge, loop);
  }

  private Map<Ends, Integer> read() {
    try {
      return SocketTable.unanswered(SocketTable.FOLDER);
    } catch (IOException e) {
      if (!warned) {
        warned = true;
        log.warn(
            "Could not read the state of connections reason=\"{}. A lost trading client may keep its client id for 15 minutes: let the daemon read {}\"",
            e.getMessage(),
            SocketTable.FOLDER);
      }
      return Map.of();
    }
  }

  private void judge(Map<Ends, Integer> unanswered) {
    pollLater();
    for (Watched one : List.copyOf(watched.values())) {
      one.silence = one.silence.after(unanswered.getOrDefault(one.ends, 0));
      if (one.silence.meansLost()) {
        one.onLoss.run();
      }
    }
  }
}
