package io.understudy.node.driver.endpoint;

import com.google.common.base.Ascii;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/** Writes the answer to one request, whole or while it arrives. One thread at a time. */
final class ResponseWriter implements Caller.Outlet {
  private static final int PART_BYTES = 16 << 10;
  private static final Pattern INITIAL = Pattern.compile("(?<=^|-)[a-z]");

  private final Channel channel;
  private final HttpRequest request;
  private boolean staysOpen;
  private boolean streamed;

  ResponseWriter(Channel channel, HttpRequest request) {
    this.channel = channel;
    this.request = request;
    this.staysOpen = HttpUtil.isKeepAlive(request);
  }

  /** The connection ends after this answer. */
  void makeLast() {
    staysOpen = false;
  }

  /** Whether another request may follow. */
  boolean staysOpen() {
    return staysOpen;
  }

  /** Writes the answer, unless it was streamed. */
  ChannelFuture finish(Response response) {
    if (streamed) {
      return channel.newSucceededFuture();
    }
    HttpResponse start = startOf(response);
    if (!(request.method().equals(HttpMethod.HEAD) && response.isFromIbkr())) {
      start.headers().set("Content-Length", response.body().length);
    }
    var _ = channel.write(start);
    ChannelPromise done = channel.newPromise();
    writeFrom(response.body(), 0, done);
    return done;
  }

  /** Each part when the one before has left: TLS copies it, and many programs may share a body. */
  private void writeFrom(byte[] body, int from, ChannelPromise done) {
    int to = Math.min(body.length, from + PART_BYTES);
    ByteBuf part = Unpooled.wrappedBuffer(body, from, to - from);
    if (to == body.length) {
      var _ = channel.writeAndFlush(new DefaultLastHttpContent(part), done);
      return;
    }
    channel
        .writeAndFlush(new DefaultHttpContent(part))
        .addListener(written -> {
          if (written.isSuccess()) {
            channel.eventLoop().execute(() -> writeFrom(body, to, done));
          } else {
            var _ = done.setFailure(written.cause());
          }
        });
  }

  /** Not on the event loop: waits for each part, so a slow program slows down the sender. */
  @Override
  public void write(Response head, InputStream body) throws IOException {
    streamed = true;
    boolean chunked = head.header("Content-Length").isEmpty();
    if (chunked && request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
      chunked = false;
      makeLast();
    }
    HttpResponse start = startOf(head);
    HttpUtil.setTransferEncodingChunked(start, chunked);
    try {
      send(start);
      for (byte[] part = body.readNBytes(PART_BYTES);
          part.length > 0;
          part = body.readNBytes(PART_BYTES)) {
        send(new DefaultHttpContent(Unpooled.wrappedBuffer(part)));
      }
      send(LastHttpContent.EMPTY_LAST_CONTENT);
    } catch (IOException e) {
      // The end of the connection is the only way left to say that the answer is not complete.
      makeLast();
      throw e;
    }
  }

  private void send(Object part) throws IOException {
    ChannelFuture written = channel.writeAndFlush(part);
    if (!written.awaitUninterruptibly(ConnectionHandler.STALL_MAX.toMillis())
        || !written.isSuccess()) {
      var _ = channel.close();
      throw new IOException("the program does not read its answer");
    }
  }

  private HttpResponse startOf(Response from) {
    HttpResponse to =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(from.status()));
    from.headers().map().forEach((name, values) -> to.headers().add(capitalised(name), values));
    if (!staysOpen || !request.protocolVersion().isKeepAliveDefault()) {
      to.headers().set(HttpHeaderNames.CONNECTION, staysOpen ? "keep-alive" : "close");
    }
    return to;
  }

  /** The JDK's client turns names into lower case, and some programs compare them exactly. */
  private static String capitalised(String name) {
    return INITIAL.matcher(name).replaceAll(letter -> Ascii.toUpperCase(letter.group()));
  }
}
