package io.understudy.node.driver.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.understudy.node.spi.RelayTap.Conversation;
import io.understudy.node.spi.RelayTap.Passage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One direction of a connection: reads from its own channel and writes to the other. It reads again
 * only when the last bytes are in the socket, so that a slow receiver slows down the sender and
 * each direction holds at most one buffer besides what its tap keeps. Event loop only.
 */
final class Forwarding extends ChannelInboundHandlerAdapter {
  private static final Logger log = LoggerFactory.getLogger(Forwarding.class);

  private final Connection connection;
  private final Channel own;
  private final GuardedSocketChannel other;
  private final AtomicLong bytes;
  private final Conversation talk;
  private final boolean toGateway;
  private int writing;
  private Optional<CompletableFuture<Void>> pause = Optional.empty();
  private boolean woken;
  private boolean inputEnded;
  private boolean endPassedOn;

  /**
   * @param talk decides what is passed on, and when
   */
  Forwarding(
      Connection connection,
      Channel own,
      Channel other,
      AtomicLong bytes,
      Conversation talk,
      boolean toGateway) {
    this.connection = connection;
    this.own = own;
    this.other = (GuardedSocketChannel) other;
    this.bytes = bytes;
    this.talk = talk;
    this.toGateway = toGateway;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf buffer = (ByteBuf) message;
    try {
      if (connection.permitted()) {
        forward(buffer);
      } else {
        if (toGateway) {
          talk.cutOff(buffer::nioBuffer);
        }
        connection.reset();
      }
    } finally {
      buffer.release();
    }
  }

  private void forward(ByteBuf buffer) {
    woken = false;
    ByteBuffer read = buffer.nioBuffer();
    Passage passage = toGateway ? talk.toGateway(read) : talk.toClient(read);
    @SuppressWarnings("ReferenceEquality") // The tap's way to say "unchanged", which needs no copy.
    ByteBuf passed =
        passage.bytes() == read ? buffer.retain() : Unpooled.wrappedBuffer(passage.bytes());
    if (!passage.pause().equals(pause)) {
      pause = passage.pause();
      pause.ifPresent(until -> resumeAfter(until, Unpooled.copiedBuffer(read)));
    }
    int length = passed.readableBytes();
    writing++;
    (passage.mayTrade() ? other.writeTrading(passed) : other.writeAndFlush(passed))
        .addListener((ChannelFuture written) -> written(written, length));
  }

  private void resumeAfter(CompletableFuture<Void> until, ByteBuf rest) {
    var _ =
        until.thenRunAsync(
            () -> {
              // Bytes that were read ahead may have ended this pause already.
              if (pause.equals(Optional.of(until))) {
                pause = Optional.empty();
                resume(rest);
              }
            },
            own.eventLoop());
  }

  /** Asks the tap for bytes of its own, as soon as the last ones are in the socket. */
  void wake() {
    woken = true;
    if (writing == 0 && pause.isEmpty()) {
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
    if (written.isSuccess()) {
      bytes.addAndGet(length);
    } else if (connection.survivesFailureOf(other)) {
      talk.clientGone();
    } else {
      return;
    }
    // The socket also takes bytes for a gateway that has closed it.
    if (toGateway && writing == 0 && !other.isInputShutdown()) {
      talk.delivered();
    }
    if (woken) {
      wake();
    } else if (inputEnded) {
      passOnTheEnd();
    } else if (writing == 0 && (pause.isEmpty() || (toGateway && talk.readsAhead()))) {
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
    if (writing == 0 && pause.isEmpty() && !endPassedOn) {
      endPassedOn = true;
      if (toGateway && !other.isInputShutdown()) {
        talk.finished();
      }
      other
          .shutdownOutput()
          .addListener(ended -> {
            if (ended.isSuccess() || connection.survivesFailureOf(other)) {
              connection.directionEnded(toGateway);
            }
          });
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException && connection.survivesFailureOf(own)) {
      talk.clientGone();
      inputEnded = true;
      passOnTheEnd();
      return;
    }
    if (!(cause instanceof IOException || cause instanceof UncheckedIOException)) {
      log.error("Reset a trading client's connection because of a bug", cause);
    }
    connection.reset();
  }
}
