package io.understudy.node.spi;

import io.understudy.node.core.model.Epoch;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sees what passes between a {@link TradingRelay} and its own gateway, and may change or delay it.
 * Called by one thread, which it never blocks. An exception resets the connection.
 */
public interface RelayTap {
  /** For a relay that passes everything on as it is. */
  RelayTap NONE = () -> new Conversation() {};

  /** The relay leads to the gateway under this epoch from now on. */
  default void opened(Epoch epoch, OrderIntake intake) {}

  /** A trading client was connected to the gateway. */
  Conversation begin();

  /** The gateway's port took no connection for a client that began with these bytes. */
  default void notConnected(ByteBuffer first) {}

  /** One connection. The buffers are valid only during the call. */
  interface Conversation {
    default Passage toGateway(ByteBuffer bytes) {
      return new Passage(bytes, Optional.empty());
    }

    default Passage toClient(ByteBuffer bytes) {
      return new Passage(bytes, Optional.empty());
    }

    /**
     * For a tap that answers the client by itself.
     *
     * @param wake makes the relay call {@link #toClient} soon, even if the gateway sends nothing
     */
    default void wakeWith(Runnable wake) {}

    /**
     * Whether the relay may go on reading from the client during a pause. Such a tap leaves nothing
     * in the buffers.
     */
    default boolean readsAhead() {
      return false;
    }

    /** All that was passed to the gateway so far is in its socket. */
    default void delivered() {}

    /** The client takes no further answer. The relay goes on reading what it has sent. */
    default void clientGone() {}

    /** The client has finished sending, and the gateway has not ended the connection before. */
    default void finished() {}

    /**
     * The connection is about to be reset.
     *
     * @param unread further bytes of the client, which will not pass
     */
    default void cutOff(Supplier<ByteBuffer> unread) {}

    default void end() {}
  }

  /**
   * What becomes of bytes that the relay has read.
   *
   * @param bytes to pass on now; the buffer that was given stands for all of its bytes
   * @param pause if present, the relay reads no more in this direction. When it completes, the
   *     relay calls again with what the tap has left in the buffer, even if that is nothing
   * @param mayTrade whether the bytes are not known to be harmless. If orders are refused before
   *     they have left, the relay resets the connection
   */
  record Passage(ByteBuffer bytes, Optional<CompletableFuture<Void>> pause, boolean mayTrade) {
    public Passage(ByteBuffer bytes, Optional<CompletableFuture<Void>> pause) {
      this(bytes, pause, false);
    }
  }
}
