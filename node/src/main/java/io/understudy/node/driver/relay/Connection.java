package io.understudy.node.driver.relay;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A trading client's connection to the gateway. Closes normally when both sides have finished
 * sending, or the client has gone and the gateway has all that it sent. Otherwise it resets both.
 * Event loop only.
 */
final class Connection {
  private static final int DIRECTIONS = 2;
  private static final int LINGER_DEFAULT = -1;

  private final Gate gate;
  private final Channel client;
  private final Limits limits;
  private final Consumer<Connection> onEnd;
  private @Nullable Channel gateway;
  private Runnable beforeReset = () -> {};
  private int directionsEnded;
  private boolean ended;

  Connection(Gate gate, Channel client, Limits limits, Consumer<Connection> onEnd) {
    this.gate = gate;
    this.client = client;
    this.limits = limits;
    this.onEnd = onEnd;
  }

  boolean permitted() {
    return gate.permits();
  }

  /** The end of one side ends the other. */
  void leadsTo(Channel gatewayChannel) {
    gateway = gatewayChannel;
    // An answer that cannot be written must not discard the requests that are still unread.
    client.config().setAutoClose(false);
    client.closeFuture().addListener(closed -> reset());
    gatewayChannel.closeFuture().addListener(closed -> reset());
  }

  /**
   * Reading or writing on that side has failed. NoSilentLoss: what a client sent before it went is
   * still delivered. Any other failure resets the connection.
   *
   * @return whether the connection goes on
   */
  boolean survivesFailureOf(Channel side) {
    if (!side.equals(client) || !permitted()) {
      reset();
    }
    return !ended;
  }

  void directionEnded() {
    if (ended) {
      return;
    }
    directionsEnded++;
    if (directionsEnded < DIRECTIONS) {
      // A client that is gone looks like one that has only finished sending: it must not stay
      // forever.
      var _ =
          client
              .eventLoop()
              .schedule(this::reset, limits.halfClosedMax().toMillis(), TimeUnit.MILLISECONDS);
    } else {
      // With a linger time of zero, answers that still wait in the socket would be lost.
      client.config().setOption(ChannelOption.SO_LINGER, LINGER_DEFAULT);
      if (gateway != null) {
        gateway.config().setOption(ChannelOption.SO_LINGER, LINGER_DEFAULT);
      }
      close();
    }
  }

  void beforeReset(Runnable task) {
    beforeReset = task;
  }

  /** Ends both sides at once. Their linger time is zero, so unsent data is lost. */
  void reset() {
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
  }

  /** On the event loop the channel is closed when this returns. */
  static void close(Channel channel) {
    var _ = channel.close();
  }
}
