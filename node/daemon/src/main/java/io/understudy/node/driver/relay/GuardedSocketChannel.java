package io.understudy.node.driver.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;

/**
 * A connection that checks its gate before each write to the socket. A check in a handler is not
 * enough: data that a slow receiver has left in Netty's buffer is written later without a handler,
 * possibly as the first action of a thawed process. The exception makes Netty close the connection.
 */
final class GuardedSocketChannel extends NioSocketChannel {
  private static final int PAGE_BYTES = 8_192;

  /** The pool grows by 2 to this power of pages, 128 KiB. Netty's default would keep megabytes. */
  private static final int CHUNK_ORDER = 4;

  // One read is one buffer of limited size, passed on before the next, so the number of
  // connections limits the memory.
  private static final PooledByteBufAllocator ALLOCATOR =
      new PooledByteBufAllocator(
          /* preferDirect= */ true,
          /* nHeapArena= */ 0,
          /* nDirectArena= */ 1,
          PAGE_BYTES,
          CHUNK_ORDER,
          /* smallCacheSize= */ 8,
          /* normalCacheSize= */ 0,
          /* useCacheForAllThreads= */ false);
  private static final int READ_BYTES_MIN = 512;
  private static final int READ_BYTES_INITIAL = 2_048;
  private static final int READ_BYTES_MAX = 16_384;

  /** Reads grow to this only while the gateway has so much waiting, as with market data. */
  private static final int ANSWER_BYTES_MAX = 65_536;

  /** With very many connections, each gets its share of this. */
  private static final int ALL_ANSWERS_BYTES_MAX = 16 << 20;

  private static final int IDLE_SECONDS = 5;
  private static final int PROBE_SECONDS = 5;
  private static final int PROBES = 5;

  private final Gate gate;

  /** How many of the writes that wait may trade. */
  private int trading;

  /** Towards the gateway. */
  GuardedSocketChannel(Gate gate, int connectionsMax) {
    this.gate = gate;
    configure(Math.clamp(ALL_ANSWERS_BYTES_MAX / connectionsMax, READ_BYTES_MAX, ANSWER_BYTES_MAX));
    config().setSoLinger(0); // Closing is a reset, unless both sides have finished.
  }

  /** From a client. */
  GuardedSocketChannel(GuardedServerChannel parent, SocketChannel socket, Gate gate) {
    super(parent, socket);
    this.gate = gate;
    configure(READ_BYTES_MAX);
  }

  private void configure(int readBytesMax) {
    RecvByteBufAllocator reads =
        new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_INITIAL, readBytesMax)
            .maxMessagesPerRead(1);
    config()
        .setTcpNoDelay(true)
        .setKeepAlive(true)
        .setAllowHalfClosure(true)
        .setAllocator(ALLOCATOR)
        .setRecvByteBufAllocator(reads)
        .setAutoRead(false)
        .setWriteSpinCount(1); // One write to the socket for each check of the gate.
    // Gives the peer of a quiet connection something to answer; see LostPeers.
    config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
    config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), PROBE_SECONDS);
    config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
  }

  /** Writes bytes that must not leave while orders are refused. */
  ChannelFuture writeTrading(ByteBuf bytes) {
    trading++;
    return writeAndFlush(bytes, newPromise().addListener(_ -> trading--));
  }

  /**
   * The last bytes, for a channel that is about to be reset. A client without TCP_NODELAY keeps
   * small writes back until it has an acknowledgement, which Linux delays by 40 ms. So the channel
   * acknowledges at once, and reads again. From this host, those writes have then arrived.
   */
  ByteBuffer readRest() {
    ByteBuffer rest = ByteBuffer.allocate(READ_BYTES_MAX);
    try {
      javaChannel().read(rest);
      javaChannel().setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
      javaChannel().read(rest);
    } catch (IOException _) {
      // The channel is closed or broken, and has nothing left.
    }
    return rest.flip();
  }

  /**
   * A client must see the end of the stream: IBKR's Java client overlooks a bare reset, which Linux
   * sends when a socket with unread requests is closed.
   */
  @Override
  protected void doClose() throws Exception {
    try {
      if (parent() != null) {
        javaChannel().shutdownOutput();
      }
    } catch (IOException _) {
      // The channel is closed or broken already.
    } finally {
      super.doClose();
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer pending) throws Exception {
    if (!pending.isEmpty() && (!gate.permits() || (trading > 0 && gate.refusesOrders()))) {
      throw new IOException("the trading gate is shut");
    }
    super.doWrite(pending);
  }
}
