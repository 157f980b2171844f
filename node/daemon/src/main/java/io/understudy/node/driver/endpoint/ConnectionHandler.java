package io.understudy.node.driver.endpoint;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a trading program. Its requests are answered one after the other, and a virtual
 * thread waits for IBKR. It goes on reading meanwhile, and so notices when the program gives up.
 * Event loop only, except for {@link #isAdmitted}.
 */
final class ConnectionHandler extends ChannelInboundHandlerAdapter {
  /** How long a program may pause in the middle of sending a request or reading an answer. */
  static final Duration STALL_MAX = Duration.ofSeconds(60);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  /** Stands for a request whose head could not be read. */
  private static final HttpRequest UNREAD =
      new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");

  /** Reading goes on up to this size of the backlog, so that the program's end is noticed. */
  private static final int BACKLOG_BYTES_MAX = 64 << 10;

  /** What each part and each header takes besides its text. */
  private static final int OVERHEAD_BYTES = 64;

  /**
   * @param refusal present if orders were refused at its arrival
   */
  private record Arrival(HttpObject part, int bytes, Optional<Undelivered> refusal) {}

  private enum State {
    /** TLS has its own time limit. */
    HANDSHAKING,
    IDLE,
    READING,
    /** For IBKR, or for good once the connection is a WebSocket. */
    WAITING,
    WRITING
  }

  private final Channel channel;
  private final Forwarder forwarder;
  private final AccountedOrders orders;
  private final Endpoint.Gate gate;
  private final Endpoints shared;
  private final Connections all;

  /** What was read before its turn. */
  private final Deque<Arrival> backlog = new ArrayDeque<>();

  private int backlogBytes;

  /** Completes when the last request that may trade has had its answer. */
  private CompletableFuture<Void> traded = CompletableFuture.completedFuture(null);

  /** The relay's opening through which this connection came; 0 if it is never admitted. */
  private volatile long opening;

  private State state = State.HANDSHAKING;
  private long lastActive;
  private @Nullable RequestReader reader;

  ConnectionHandler(
      Channel channel, Forwarder forwarder, Endpoint.Gate gate, Endpoints shared, Connections all) {
    this.all = all;
    this.channel = channel;
    this.forwarder = forwarder;
    this.gate = gate;
    this.orders = new AccountedOrders(gate, forwarder::pass);
    this.shared = shared;
    this.opening = gate.opening();
    this.lastActive = shared.nanoTime.getAsLong();
  }

  /** The connection came while the gate was shut. */
  void turnAway() {
    opening = 0;
  }

  /** Whether the gate has stayed open since this connection came. */
  boolean isAdmitted() {
    long own = opening;
    return own != 0 && own == gate.opening();
  }

  long lastActive() {
    return lastActive;
  }

  boolean isIdleFor(Duration time) {
    return state == State.IDLE && isQuietFor(time);
  }

  boolean hasStalled() {
    return (state == State.READING || state == State.WRITING) && isQuietFor(STALL_MAX);
  }

  /** After a normal close, the relay would keep the place until the program closes too. */
  void reset() {
    if (channel.isOpen()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      var _ = channel.pipeline().firstContext().close();
    }
  }

  private boolean isQuietFor(Duration time) {
    return shared.nanoTime.getAsLong() - lastActive >= time.toNanos();
  }

  private void enter(State next) {
    state = next;
    lastActive = shared.nanoTime.getAsLong();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent && state == State.HANDSHAKING) {
      enter(State.IDLE);
      readBacklog();
    }
    context.fireUserEventTriggered(event);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpObject part) {
      backlog.add(new Arrival(part, size(part), ReadsOnly.reason(gate)));
      backlogBytes += backlog.getLast().bytes();
      readBacklog();
    } else {
      ReferenceCountUtil.release(message);
    }
  }

  private static int size(HttpObject part) {
    return OVERHEAD_BYTES
        + switch (part) {
          case HttpRequest head ->
              head.uri().length()
                  + head.headers().entries().stream()
                      .mapToInt(header ->
                          OVERHEAD_BYTES + header.getKey().length() + header.getValue().length())
                      .sum();
          case HttpContent content -> content.content().readableBytes();
          default -> 0;
        };
  }

  private void readBacklog() {
    while (!backlog.isEmpty() && (state == State.IDLE || state == State.READING)) {
      Arrival next = backlog.remove();
      backlogBytes -= next.bytes();
      try {
        read(next);
      } finally {
        ReferenceCountUtil.release(next.part());
      }
    }
    channel.config().setAutoRead(backlogBytes < BACKLOG_BYTES_MAX);
  }

  private void read(Arrival arrival) {
    HttpObject part = arrival.part();
    enter(State.READING);
    if (part.decoderResult().isFailure()) {
      answerLast(UNREAD, RequestReader.unreadable(part.decoderResult().cause()));
    } else if (part instanceof HttpRequest head) {
      begin(head);
    } else if (part instanceof HttpContent content && reader != null) {
      RequestReader current = reader;
      current.add(content.content());
      if (part instanceof LastHttpContent) {
        reader = null;
        dispatch(current, arrival.refusal());
      }
    }
  }

  private void begin(HttpRequest head) {
    RequestReader next = new RequestReader(head, shared.requests);
    reader = next;
    if (HttpUtil.is100ContinueExpected(head)) {
      next.refusal()
          .ifPresentOrElse(
              refusal ->
                  answerLast(head, orders.refuse(named(head), refusal, Undelivered.REJECTED)),
              () -> {
                var _ =
                    channel.writeAndFlush(
                        new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
              });
    }
  }

  private void dispatch(RequestReader read, Optional<Undelivered> refusal) {
    HttpRequest head = read.head();
    ResponseWriter writer = new ResponseWriter(channel, head);
    Optional<Request> request = read.finish();
    if (request.isEmpty()) {
      answer(
          writer, orders.refuse(named(head), read.refusal().orElseThrow(), Undelivered.REJECTED));
    } else if (head.headers().containsValue(HttpHeaderNames.UPGRADE, "websocket", true)) {
      read.close();
      openStream(head, request.get());
    } else {
      Caller caller = new Caller(this::isAdmitted, channel::isActive, Optional.of(writer), refusal);
      // The cancellations of a program that has gone are dispatched together, and keep their order.
      CompletableFuture<Void> before = traded;
      CompletableFuture<Void> answered = new CompletableFuture<>();
      traded = OrderPages.trades(request.get()) ? answered : before;
      await(
          () -> {
            try (read) {
              before.join();
              return orders.send(request.get(), caller);
            } finally {
              answered.complete(null);
            }
          },
          response -> answer(writer, response));
    }
  }

  private static Request named(HttpRequest head) {
    return Request.of(head.method().name(), Targets.escaped(head.uri()));
  }

  /** IBKR is asked first, so that a refusal is an answer and not a stream that ends at once. */
  private void openStream(HttpRequest head, Request request) {
    if (!StreamBridge.canAccept(head)) {
      answerLast(head, Response.problem(400, "Only version 13 of WebSocket is supported."));
      return;
    }
    Caller caller = new Caller(this::isAdmitted, channel::isActive);
    StreamBridge bridge = new StreamBridge(channel, caller, gate);
    await(
        () -> forwarder.openStream(request, bridge, caller),
        refusal ->
            refusal.ifPresentOrElse(
                response -> answerLast(head, response),
                () -> {
                  channel.pipeline().remove(this);
                  bridge.accept(head);
                }));
  }

  /** Does blocking work on a thread of its own, and continues on the event loop. */
  private <T> void await(Supplier<T> work, Consumer<T> then) {
    enter(State.WAITING);
    Thread.ofVirtual()
        .name("endpoint-request")
        .uncaughtExceptionHandler((_, bug) -> {
          LOG.error("Failed to pass on a request", bug);
          var _ = channel.close();
        })
        .start(() -> {
          T result = work.get();
          if (channel.isActive()) {
            channel
                .eventLoop()
                .execute(() -> {
                  if (channel.isActive()) {
                    then.accept(result);
                  }
                });
          }
        });
  }

  private void answerLast(HttpRequest head, Response response) {
    ResponseWriter writer = new ResponseWriter(channel, head);
    writer.makeLast();
    answer(writer, response);
  }

  private void answer(ResponseWriter writer, Response response) {
    enter(State.WRITING);
    // A streamed answer has already told the program that the connection stays open.
    boolean makesRoom = backlog.isEmpty() && response.isWhole() && all.wantsRoom();
    // Another connection may be admitted, this one never again.
    if (!isAdmitted() || makesRoom) {
      writer.makeLast();
    }
    ByteBudget.Share memory = shared.answers.share();
    memory.hold(response.body().length);
    writer
        .finish(
            response.source() == Response.Source.NOT_SERVING
                ? Response.problem(503, "Not passed on: " + gate.reason() + ".")
                : response)
        .addListener(written -> {
          memory.close();
          if (written.isSuccess() && writer.staysOpen()) {
            enter(State.IDLE);
            // Later, because this may be called while the backlog is being read.
            channel.eventLoop().execute(this::readBacklog);
          } else {
            var _ = channel.close();
          }
        });
  }

  /**
   * Cancellations that were read whole are still sent. Orders are not: their program may repeat
   * them.
   */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    boolean deletes = false;
    for (Arrival arrival : backlog) {
      if (arrival.part() instanceof HttpRequest head) {
        deletes = head.method().equals(HttpMethod.DELETE);
        if (!deletes) {
          orders.report(
              named(head), isAdmitted() ? Undelivered.PROGRAM_GONE : Undelivered.GATE_SHUT);
        }
      }
      if (deletes) {
        read(arrival);
      }
    }
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    backlog.forEach(arrival -> ReferenceCountUtil.release(arrival.part()));
    backlog.clear();
    if (reader != null) {
      reader.close();
    }
  }

  /** A program that is gone, or does not speak TLS. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
