package io.understudy.node.driver.endpoint;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the frames of a WebSocket on, in both directions, each when the one before has left: a
 * slow side slows down the other. The end of one side ends the other.
 */
final class StreamBridge extends SimpleChannelInboundHandler<WebSocketFrame>
    implements WebSocket.Listener {
  private static final int MESSAGE_BYTES_MAX = 1 << 20;

  private final Channel program;
  private final Caller caller;
  private final CompletableFuture<WebSocket> broker = new CompletableFuture<>();
  private final Endpoint.Gate gate;

  // Guarded by this: whether a message of IBKR is half passed on, and a refusal waits for its end.
  private boolean continues;
  private boolean owesRefusal;

  /** Ends when the last message of the trading program has left; event loop only. */
  private CompletableFuture<?> sending = broker;

  /**
   * @param caller its gate is checked for each frame
   */
  StreamBridge(Channel program, Caller caller, Endpoint.Gate gate) {
    this.gate = gate;
    this.program = program;
    this.caller = caller;
    program.closeFuture().addListener(_ -> abort());
  }

  /** Whether a request for a WebSocket is complete, and in the one version that is in use. */
  static boolean canAccept(HttpRequest head) {
    return head.method().equals(HttpMethod.GET)
        && head.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_KEY)
        && head.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "13", true)
        && head.headers().containsValue(HttpHeaderNames.CONNECTION, "upgrade", true);
  }

  // ---- from the trading program, on the event loop

  /** Answers the program's request, once IBKR's WebSocket is open. */
  void accept(HttpRequest head) {
    program.pipeline().addLast(new WebSocketFrameAggregator(MESSAGE_BYTES_MAX), this);
    FullHttpRequest whole =
        new DefaultFullHttpRequest(
            head.protocolVersion(), head.method(), head.uri(), Unpooled.EMPTY_BUFFER);
    whole.headers().set(head.headers());
    new WebSocketServerHandshaker13(head.uri(), null, true, MESSAGE_BYTES_MAX)
        .handshake(program, whole)
        .addListener(done -> {
          if (done.isSuccess()) {
            program.config().setAutoRead(true);
            var _ = broker.thenAccept(socket -> socket.request(1));
          } else {
            var _ = program.close();
          }
        });
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
    switch (frame) {
      case TextWebSocketFrame text -> {
        String message = text.text();
        send(
            socket -> ReadsOnly.refuses(gate, message) ? refuse() : socket.sendText(message, true));
      }
      case BinaryWebSocketFrame binary -> {
        ByteBuffer message = ByteBuffer.wrap(ByteBufUtil.getBytes(binary.content()));
        send(socket -> gate.refusesOrders() ? refuse() : socket.sendBinary(message, true));
      }
      case PingWebSocketFrame ping -> {
        // A program that reads nothing gets no further answers.
        if (program.isWritable()) {
          var _ = context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
        }
      }
      case CloseWebSocketFrame close -> {
        var _ = context.writeAndFlush(close.retain()).addListener(ChannelFutureListener.CLOSE);
      }
      default -> {}
    }
  }

  private void send(Function<WebSocket, CompletableFuture<WebSocket>> message) {
    program.config().setAutoRead(false);
    CompletableFuture<?> sent =
        sending.thenCompose(_ ->
            caller.isAdmitted()
                ? message.apply(broker.join())
                : CompletableFuture.<WebSocket>failedFuture(new IOException("the gate is shut")));
    sending = sent;
    var _ =
        sent.whenCompleteAsync(
            (_, failure) -> {
              if (failure != null) {
                var _ = program.close();
              } else if (sending.isDone()) {
                program.config().setAutoRead(true);
              }
            },
            program.eventLoop());
  }

  private synchronized CompletableFuture<WebSocket> refuse() {
    owesRefusal = true;
    sendRefusal();
    return broker;
  }

  /** As a task, so that it follows the frames that IBKR's thread has given to the event loop. */
  private void sendRefusal() {
    if (owesRefusal && !continues && program.isWritable()) {
      owesRefusal = false;
      program
          .eventLoop()
          .execute(() -> {
            var _ = program.writeAndFlush(new TextWebSocketFrame(ReadsOnly.REFUSAL.text()));
          });
    }
  }

  /** What the program sent before it closed still leaves, unless IBKR does not take it. */
  private void abort() {
    var _ =
        sending
            .copy()
            .orTimeout(1, TimeUnit.SECONDS)
            .whenComplete((_, _) -> {
              var _ = broker.thenAccept(WebSocket::abort);
            });
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }

  // ---- from IBKR, one call at a time

  @Override
  public void onOpen(WebSocket socket) {
    broker.complete(socket);
  }

  @Override
  public synchronized @Nullable CompletionStage<?> onText(
      WebSocket socket, CharSequence data, boolean last) {
    String text = data.toString();
    pass(
        socket,
        continues
            ? new ContinuationWebSocketFrame(last, 0, text)
            : new TextWebSocketFrame(last, 0, text));
    continues = !last;
    sendRefusal();
    return null;
  }

  /** IBKR sends some of its JSON this way. */
  @Override
  public synchronized @Nullable CompletionStage<?> onBinary(
      WebSocket socket, ByteBuffer data, boolean last) {
    var copy = Unpooled.copiedBuffer(data);
    pass(
        socket,
        continues
            ? new ContinuationWebSocketFrame(last, 0, copy)
            : new BinaryWebSocketFrame(last, 0, copy));
    continues = !last;
    sendRefusal();
    return null;
  }

  private void pass(WebSocket socket, WebSocketFrame frame) {
    if (!caller.isAdmitted()) {
      frame.release();
      var _ = program.close();
      return;
    }
    program
        .writeAndFlush(frame)
        .addListener(written -> {
          if (written.isSuccess()) {
            socket.request(1);
          } else {
            socket.abort();
          }
        });
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
    // Some only say how a connection ended, and may not be sent.
    int shown =
        WebSocketCloseStatus.isValidStatusCode(status)
            ? status
            : WebSocketCloseStatus.ENDPOINT_UNAVAILABLE.code();
    var _ =
        program
            .writeAndFlush(new CloseWebSocketFrame(shown, reason))
            .addListener(ChannelFutureListener.CLOSE);
    return null;
  }

  @Override
  public void onError(WebSocket socket, Throwable failure) {
    var _ = program.close();
  }
}
