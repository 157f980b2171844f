package io.understudy.node.driver.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.Optional;

/**
 * Reads a connection until its client has sent something, takes off the {@link ProxyHeader} of
 * another relay, and leaves the pipeline. Closes a connection that ends before that, such as the
 * check of a load balancer. Event loop only.
 *
 * <p>The clients of all drivers speak first, so waiting for them cannot block a conversation.
 */
final class Beginning extends ChannelInboundHandlerAdapter {
  private final Reader reader;
  private ByteBuf held = Unpooled.EMPTY_BUFFER;

  /** Receives the beginning, once. */
  @FunctionalInterface
  interface Reader {
    /**
     * Nothing more is read from the connection until the reader asks for it.
     *
     * @param first what the client has sent so far, at least one byte
     */
    void begun(Optional<ProxyHeader> header, byte[] first);
  }

  Beginning(Reader reader) {
    this.reader = reader;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf read = (ByteBuf) message;
    held = held.isReadable() ? Unpooled.wrappedBuffer(held, read) : read;
    if (ProxyHeader.mayBeAllOf(held)) {
      context.read();
      return;
    }
    Optional<ProxyHeader> header = ProxyHeader.of(held);
    byte[] first = ByteBufUtil.getBytes(held.skipBytes(header.map(ProxyHeader::length).orElse(0)));
    context.pipeline().remove(this);
    reader.begun(header, first);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      Connection.close(context.channel());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Connection.close(context.channel());
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    held.release();
  }
}
