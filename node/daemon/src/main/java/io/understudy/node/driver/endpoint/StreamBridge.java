package io.understudy.node.driver.endpoint;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.understudy.node.spi.OrderIntake;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Joins a program's WebSocket with IBKR's. IBKR's bytes pass unparsed, and the program's frames
 * unchanged, pings and pongs too. A slow side slows down the other, and the end of one side ends
 * the other. Event loop only, except for {@link #connect}.
 */
final class StreamBridge extends SimpleChannelInboundHandler<WebSocketFrame> {
  private static final int MESSAGE_BYTES_MAX = 1 << 20;

  private final Channel program;
  private final Caller caller;
  private final Endpoint.Gate gate;
  private final FrameBoundaries boundaries = new FrameBoundaries();

  /** What IBKR has sent before the program had its answer. */
  private final List<ByteBuf> early = new ArrayList<>();

  private @Nullable Channel broker;
  private boolean accepted;

  /** A refusal waits for the end of IBKR's message. */
  private Optional<Response> refusal = Optional.empty();

  /**
   * @param caller its gate is checked for each frame
   */
  StreamBridge(Channel program, Caller caller, Endpoint.Gate gate) {
    this.gate = gate;
    this.program = program;
    this.caller = caller;
  }

  /** Whether a request for a WebSocket is complete, and in the one version that is in use. */
  static boolean canAccept(HttpRequest head) {
    return head.method().equals(HttpMethod.GET)
        && head.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_KEY)
        && head.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "13", true)
        && head.headers().containsValue(HttpHeaderNames.CONNECTION, "upgrade", true);
  }

  /** Blocks while it opens IBKR's side. Returns why that has failed, if it has. */
  Optional<Response> connect(Upstream.Stream stream, SSLContext trust) {
    return new StreamOpening(stream).open(program.eventLoop(), trust, new FromBroker());
  }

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
            begin();
          } else {
            var _ = program.close();
          }
        });
  }

  private void begin() {
    accepted = true;
    program.config().setAutoRead(true);
    early.forEach(this::toProgram);
    early.clear();
    broker().config().setAutoRead(program.isWritable());
    broker().closeFuture().addListener(_ -> closeProgram());
  }

  private Channel broker() {
    return Objects.requireNonNull(broker);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
    Optional<OrderIntake.Undelivered> refused =
        ReadsOnly.reason(gate)
            .filter(_ ->
                frame instanceof TextWebSocketFrame text
                    ? ReadsOnly.refuses(gate, text.text())
                    : frame instanceof BinaryWebSocketFrame);
    if (!caller.isAdmitted()) {
      var _ = program.close();
    } else if (refused.isPresent()) {
      refusal = refused.map(ReadsOnly::refusal);
      sendRefusal();
    } else {
      var _ = broker().writeAndFlush(frame.retain());
    }
  }

  /** A program that reads nothing gets no further refusals. */
  private void sendRefusal() {
    if (refusal.isPresent() && boundaries.isBetweenMessages() && program.isWritable()) {
      String text = refusal.get().text();
      refusal = Optional.empty();
      var _ = program.writeAndFlush(new TextWebSocketFrame(text));
    }
  }

  private void toProgram(ByteBuf bytes) {
    if (!caller.isAdmitted()) {
      var _ = program.close();
      return;
    }
    ByteBuf scanned = bytes.duplicate();
    while (scanned.isReadable()) {
      boundaries.advance(scanned);
      if (refusal.isPresent() || !scanned.isReadable()) {
        var _ =
            program.writeAndFlush(
                bytes.readRetainedSlice(scanned.readerIndex() - bytes.readerIndex()));
        sendRefusal();
      }
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    broker().config().setAutoRead(program.isWritable());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }

  /** After IBKR's last bytes, unless the program does not read them. */
  private void closeProgram() {
    var timeout =
        program
            .eventLoop()
            .schedule(
                () -> {
                  var _ = program.close();
                },
                ConnectionHandler.STALL_MAX.toMillis(),
                TimeUnit.MILLISECONDS);
    program.closeFuture().addListener(_ -> timeout.cancel(false));
    program.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  private final class FromBroker extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      broker = context.channel();
      program.closeFuture().addListener(_ -> endOutput());
    }

    /**
     * Closing with unread quotes would reset the connection, and discard what the program sent
     * last. So IBKR gets a moment to close first.
     */
    private void endOutput() {
      SocketChannel socket = (SocketChannel) broker();
      if (!caller.isAdmitted()) {
        var _ = socket.close();
        return;
      }
      socket.config().setAutoRead(true);
      socket
          .writeAndFlush(Unpooled.EMPTY_BUFFER)
          .addListener(_ -> {
            var _ = socket.shutdownOutput();
          });
      var _ =
          socket
              .eventLoop()
              .schedule(
                  () -> {
                    var _ = socket.close();
                  },
                  1,
                  TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
      if (accepted) {
        toProgram(bytes);
      } else if (program.isActive()) {
        early.add(Unpooled.copiedBuffer(bytes));
        context.channel().config().setAutoRead(false);
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      program.config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      var _ = context.close();
    }
  }
}
