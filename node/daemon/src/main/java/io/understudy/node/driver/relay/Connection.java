package io.understudy.node.driver.relay;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.SingleThreadEventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A trading client's connection to the gateway. Closes normally when both sides have finished
 * sending, or the client has gone and the gateway has all that it sent. Otherwise it is reset,
 * which the client sees as the end of the stream. Event loop only.
 */
final class Connection {
  private static final int DIRECTIONS = 2;
  private static final int LINGER_DEFAULT = -1;

  private final Gate gate;
  private final Channel client;
  private final Limits limits;
  private final Consumer<Connection> onEnd;
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private @Nullable Channel gateway;
  private Runnable beforeReset = () -> {};
  private int directionsEnded;
  private boolean endsWithAnswers;
  private boolean resetting;
  private boolean ended;

  Connection(Gate gate, Channel client, Limits limits, Consumer<Connection> onEnd) {
    this.gate = gate;
    this.client = client;
    this.limits = limits;
    this.onEnd = onEnd;
  }

  boolean permitted() {
    return !resetting && gate.permits();
  }

  /** The end of one side ends the other. */
  void leadsTo(Channel gatewayChannel) {
    gateway = gatewayChannel;
    // An answer that cannot be written must not discard the requests that are still unread.
    client.config().setAutoClose(false);
    client.closeFuture().addListener(closed -> resetAtOnce());
    gatewayChannel.closeFuture().addListener(closed -> resetAtOnce());
  }

  /**
   * Reading or writing on that side has failed. NoSilentLoss: what a client sent before it went
   * still goes to the tap. Any other failure resets the connection.
   *
   * @return whether the connection goes on
   */
  boolean survivesFailureOf(Channel side) {
    if (!side.equals(client) || !permitted()) {
      reset();
    }
    return !ended && !resetting;
  }

  /** For a standby: a leader that has finished sending has ended the connection. */
  void endWithTheAnswers() {
    endsWithAnswers = true;
  }

  void directionEnded(boolean toGateway) {
    if (ended || resetting) {
      return;
    }
    directionsEnded++;
    if (endsWithAnswers && !toGateway) {
      reset();
    } else if (directionsEnded < DIRECTIONS) {
      // A client that is gone looks like one that has only finished sending: it must not stay
      // forever.
      var _ =
          client
              .eventLoop()
              .schedule(this::reset, limits.halfClosedMax().toMillis(), TimeUnit.MILLISECONDS);
    } else {
      // With a linger time of zero, requests that still wait in the socket would be lost.
      if (gateway != null) {
        gateway.config().setOption(ChannelOption.SO_LINGER, LINGER_DEFAULT);
      }
      close();
    }
  }

  void beforeReset(Runnable task) {
    beforeReset = task;
  }

  /** Completes when both sides are closed. */
  CompletableFuture<Void> end() {
    return end;
  }

  /**
   * Ends both sides. The gateway's linger time is zero, so unsent requests are lost.
   *
   * <p>The JDK keeps a registered channel's socket open until the next selection, and the kernel
   * would take orders that nobody reads or counts. So behind a shut gate, the channels first leave
   * the selector. The reset then follows the last read immediately.
   */
  void reset() {
    if (ended || resetting) {
      return;
    }
    SingleThreadEventLoop loop = (SingleThreadEventLoop) client.eventLoop();
    if (permitted() || gateway == null || !gateway.isActive() || loop.isShuttingDown()) {
      resetAtOnce();
      return;
    }
    resetting = true;
    var _ = gateway.deregister();
    client.deregister().addListener(_ -> Selections.afterNext(loop, this::resetAtOnce));
  }

  private void resetAtOnce() {
    if (!ended) {
      beforeReset.run();
    }
    close();
  }

  private void close() {
    if (ended) {
      return;
    }
    ended = true;
    close(client);
    if (gateway != null) {
      close(gateway);
    }
    onEnd.accept(this);
    end.complete(null);
  }

  /** On the event loop the channel is closed when this returns. */
  static void close(Channel channel) {
    var _ = channel.close();
  }
}
