package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Reads the beginning of a connection, and leaves the pipeline when TLS follows. Takes off the mark
 * that the relay puts on a connection that came while the gate was shut, and answers a program that
 * speaks plain HTTP.
 */
final class FirstBytes extends ByteToMessageDecoder {
  /** An empty header of the PROXY protocol, version 2. TLS never begins like that. */
  private static final int MARK_BEGIN = '\r';

  private static final int MARK_LENGTH = 16;
  private static final String PLAIN =
      "{\"error\":\"This port speaks HTTPS: use https:// or wss:// in the address.\"}";

  private final Runnable onMark;
  private final BooleanSupplier serving;
  private boolean answered;

  FirstBytes(Runnable onMark, BooleanSupplier serving) {
    this.onMark = onMark;
    this.serving = serving;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    byte first = in.getByte(in.readerIndex());
    if (answered || (first >= 'A' && first <= 'Z')) {
      in.skipBytes(in.readableBytes());
      answerPlain(context);
    } else if (first != MARK_BEGIN) {
      context.pipeline().remove(this);
    } else if (in.readableBytes() >= MARK_LENGTH) {
      in.skipBytes(MARK_LENGTH);
      onMark.run();
    }
  }

  private void answerPlain(ChannelHandlerContext context) {
    if (answered) {
      return;
    }
    answered = true;
    // A drill takes every status below 500 for a node that serves.
    String status = serving.getAsBoolean() ? "400 Bad Request" : "503 Service Unavailable";
    String text =
        String.join(
            "\r\n",
            "HTTP/1.1 " + status,
            "Content-Type: " + Response.JSON,
            "Content-Length: " + PLAIN.length(),
            "Connection: close",
            "",
            PLAIN);
    var _ =
        context
            .writeAndFlush(Unpooled.copiedBuffer(text, UTF_8))
            .addListener(ChannelFutureListener.CLOSE);
  }
}
