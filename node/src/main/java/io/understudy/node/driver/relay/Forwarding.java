package io.understudy.node.driver.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.understudy.node.spi.RelayTap.Passage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One direction of a connection: reads from its own channel and writes to the other. It reads again
 * only when the last bytes are in the socket, so that a slow receiver slows down the sender and
 * each direction holds at most one buffer. Event loop only.
 */
final class Forwarding extends ChannelInboundHandlerAdapter {
  private static final Logger log = LoggerFactory.getLogger(Forwarding.class);

  private final Connection connection;
  private final Channel own;
  private final GuardedSocketChannel other;
  private final AtomicLong bytes;
  private final Function<ByteBuffer, Passage> tap;
  private int writing;
  private boolean paused;
  private boolean woken;
  private boolean inputEnded;

  /**
   * @param tap decides what is passed on, and when
   */
  Forwarding(
      Connection connection,
      Channel own,
      Channel other,
      AtomicLong bytes,
      Function<ByteBuffer, Passage> tap) {
    this.connection = connection;
    this.own = own;
    this.other = (GuardedSocketChannel) other;
    this.bytes = bytes;
    this.tap = tap;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf buffer = (ByteBuf) message;
    try {
      if (connection.permitted()) {
        forward(buffer);
      } else {
        connection.reset();
      }
    } finally {
      buffer.release();
    }
  }

  private void forward(ByteBuf buffer) {
    woken = false;
    ByteBuffer read = buffer.nioBuffer();
    Passage passage = tap.apply(read);
    @SuppressWarnings("ReferenceEquality") // The tap's way to say "unchanged", which needs no copy.
    ByteBuf passed =
        passage.bytes() == read ? buffer.retain() : Unpooled.wrappedBuffer(passage.bytes());
    paused = passage.pause().isPresent();
    if (paused) {
      ByteBuf rest = Unpooled.copiedBuffer(read);
      var _ = passage.pause().orElseThrow().thenRunAsync(() -> resume(rest), own.eventLoop());
    }
    int length = passed.readableBytes();
    writing++;
    (passage.mayTrade() ? other.writeTrading(passed) : other.writeAndFlush(passed))
        .addListener((ChannelFuture written) -> written(written, length));
  }

  /** Asks the tap for bytes of its own, as soon as the last ones are in the socket. */
  void wake() {
    woken = true;
    if (writing == 0 && !paused) {
      resume(Unpooled.EMPTY_BUFFER);
    }
  }

  private void resume(ByteBuf rest) {
    if (own.isOpen()) {
      own.pipeline().fireChannelRead(rest);
    }
  }

  private void written(ChannelFuture written, int length) {
    writing--;
    if (!written.isSuccess()) {
      connection.reset();
      return;
    }
    bytes.addAndGet(length);
    if (woken) {
      wake();
    } else if (inputEnded) {
      passOnTheEnd();
    } else if (writing == 0 && !paused) {
      own.read();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      inputEnded = true;
      passOnTheEnd();
    }
  }

  /** The sender has finished: the other side's output ends, too, once everything is written. */
  private void passOnTheEnd() {
    if (writing == 0 && !paused) {
      other
          .shutdownOutput()
          .addListener(ended -> {
            if (ended.isSuccess()) {
              connection.directionEnded();
            } else {
              connection.reset();
            }
          });
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException)) {
      log.error("Reset a trading client's connection because of a bug", cause);
    }
    // The connection broke: the other side gets a reset.
    connection.reset();
  }
}
