package io.understudy.node.driver.twsapi;

import io.understudy.node.spi.DriverException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the API on this host, and the thread that reads it.
 *
 * <p>A request that fails ends the connection: a late answer would be mistaken for the answer to
 * the next one. Once ended, for whatever reason, every request fails at once with that reason. Any
 * thread.
 */
final class TwsConnection implements AutoCloseable {
  /** Takes messages until it has the whole answer to a request. Called by the reader only. */
  interface ResponseCollector<T> {
    /**
     * Takes the next message, of whatever kind.
     *
     * @return the answer, once it is complete
     * @throws DriverException if there will be none
     */
    Optional<T> take(TwsResponse answer) throws DriverException;
  }

  /** Takes every message. Called by the reader only; an exception ends the connection. */
  interface Listener {
    void accept(TwsResponse answer) throws DriverException;
  }

  private record Waiting<T>(ResponseCollector<T> collector, CompletableFuture<T> result) {
    void take(TwsResponse answer) {
      try {
        collector.take(answer).ifPresent(result::complete);
      } catch (DriverException e) {
        result.completeExceptionally(e);
      }
    }
  }

  private final int port;
  private final Duration limit;
  private final Listener listener;
  private final Runnable onRequest;
  private final SocketChannel channel;
  private final Selector selector;
  private final List<Waiting<?>> waiting = new CopyOnWriteArrayList<>();
  private final AtomicReference<@Nullable DriverException> end = new AtomicReference<>();
  private volatile Runnable onLoss = () -> {};

  private TwsConnection(
      int port,
      Duration limit,
      Listener listener,
      Runnable onRequest,
      SocketChannel channel,
      Selector selector) {
    this.port = port;
    this.limit = limit;
    this.listener = listener;
    this.onRequest = onRequest;
    this.channel = channel;
    this.selector = selector;
  }

  /**
   * Connects, and sends nothing yet.
   *
   * @param limit of each wait
   * @param listener gets every message, from the reader, before any waiting caller; never blocks
   * @param onBug gets a bug of the reader, before the connection ends
   */
  @SuppressWarnings("resource") // The reader closes channel and selector.
  static TwsConnection open(
      InetSocketAddress address,
      Duration limit,
      Listener listener,
      Runnable onRequest,
      Consumer<Throwable> onBug)
      throws DriverException {
    int port = address.getPort();
    SocketChannel channel = null;
    Selector selector = null;
    try {
      channel = SocketChannel.open();
      channel.socket().connect(address, Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE));
      channel.configureBlocking(false);
      selector = Selector.open();
      var _ = channel.register(selector, SelectionKey.OP_READ);
    } catch (IOException e) {
      closeQuietly(selector);
      closeQuietly(channel);
      throw DriverException.transientError(
          "IB Gateway's API cannot be reached on port "
              + port
              + " of this host ("
              + Objects.requireNonNullElse(e.getMessage(), "interrupted")
              + "): the gateway is not logged in, or its API has another port",
          e);
    }
    TwsConnection connection =
        new TwsConnection(port, limit, listener, onRequest, channel, selector);
    var _ =
        Thread.ofPlatform().daemon().name("tws-api-" + port).start(() -> connection.read(onBug));
    return connection;
  }

  /**
   * Sends a request and waits for its answer.
   *
   * @param what completes "the gateway did not report", e.g. "the time"
   */
  <T> T ask(String what, byte[] request, ResponseCollector<T> collector) throws DriverException {
    return ask(what, request, limit, collector);
  }

  /** The same for a request that the gateway may ignore: it is sent again after each pause. */
  <T> T ask(String what, byte[] request, Duration pause, ResponseCollector<T> collector)
      throws DriverException {
    Waiting<T> answer = new Waiting<>(collector, new CompletableFuture<>());
    waiting.add(answer);
    try {
      for (long left = limit.toNanos(); ; left -= pause.toNanos()) {
        send(request);
        try {
          return answer.result.get(Math.min(left, pause.toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (left <= pause.toNanos()) {
            throw e;
          }
        }
      }
    } catch (ExecutionException e) {
      throw ended(e.getCause() instanceof DriverException reason ? reason : lost(e));
    } catch (TimeoutException _) {
      throw ended(
          DriverException.unanswered(
              "IB Gateway's API on port "
                  + port
                  + " did not report "
                  + what
                  + " within "
                  + limit.toSeconds()
                  + " s: the gateway may still be starting, or one of its windows waits for an"
                  + " answer"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ended(
          DriverException.transientError(
              "Interrupted while asking IB Gateway's API for " + what, e));
    } finally {
      waiting.remove(answer);
    }
  }

  /**
   * Never waits. Requests are short, so a full buffer means that the gateway has left thousands of
   * them unread.
   */
  void send(byte[] request) throws DriverException {
    checkOpen();
    onRequest.run();
    try {
      if (channel.write(ByteBuffer.wrap(request)) == request.length) {
        return;
      }
    } catch (IOException e) {
      end(lost(e));
      throw again(Objects.requireNonNull(end.get()));
    }
    throw ended(
        DriverException.transientError(
            "IB Gateway's API on port " + port + " no longer reads requests: restart the gateway"));
  }

  /** Throws the reason for which the connection has ended, if it has. */
  void checkOpen() throws DriverException {
    DriverException reason = end.get();
    if (reason != null) {
      throw again(reason);
    }
  }

  @Override
  public void close() {
    end(DriverException.transientError("The connection to IB Gateway's API was closed"));
  }

  /** The reader calls it when the gateway has ended the connection. */
  void onLoss(Runnable value) {
    onLoss = value;
  }

  private void noteLoss() {
    if (end.get() == null) {
      onLoss.run();
    }
  }

  private void read(Consumer<Throwable> onBug) {
    try {
      FrameBuffer frames = new FrameBuffer();
      Optional<Dialect> dialect = Optional.empty();
      do {
        for (Optional<byte[]> next = frames.next(); next.isPresent(); next = frames.next()) {
          TwsResponse answer =
              dialect.isPresent() ? dialect.get().read(next.get()) : Dialect.greeting(next.get());
          if (answer instanceof TwsResponse.Greeting greeting) {
            dialect = Optional.of(new Dialect(greeting.serverVersion()));
          }
          listener.accept(answer);
          waiting.forEach(one -> one.take(answer));
        }
        var _ = selector.select();
        selector.selectedKeys().clear();
      } while (frames.fill(channel));
      noteLoss();
      end(
          DriverException.transientError(
              "IB Gateway closed the API connection on port "
                  + port
                  + ": it ended, or does not accept this client (its id is in use, or this address"
                  + " is not trusted)"));
    } catch (DriverException e) {
      end(e);
    } catch (IOException e) {
      noteLoss();
      end(lost(e));
    } catch (RuntimeException | StackOverflowError bug) {
      onBug.accept(bug);
    } finally {
      // Changes nothing after an end by one of the above.
      end(DriverException.transientError("The reader of IB Gateway's API failed unexpectedly"));
      closeQuietly(selector);
      closeQuietly(channel);
    }
  }

  /** The first reason stays. Wakes the reader, which then frees what the connection holds. */
  private void end(DriverException reason) {
    if (end.compareAndSet(null, reason)) {
      closeQuietly(channel);
      selector.wakeup();
      waiting.forEach(one -> one.result.completeExceptionally(reason));
    }
  }

  /** Ends the connection, and returns the reason for the caller to throw. */
  private DriverException ended(DriverException reason) {
    end(reason);
    return again(reason);
  }

  /** The same reason for another call, with the stack of that one. */
  private static DriverException again(DriverException reason) {
    return switch (reason.kind()) {
      case TRANSIENT -> DriverException.transientError(reason.getMessage(), reason);
      case UNANSWERED -> DriverException.unanswered(reason.getMessage());
      case PERMANENT -> DriverException.permanentError(reason.getMessage(), reason);
    };
  }

  private DriverException lost(Exception cause) {
    return DriverException.transientError(
        "The connection to IB Gateway's API on port " + port + " broke: connect again", cause);
  }

  private static void closeQuietly(@Nullable Closeable resource) {
    try {
      if (resource != null) {
        resource.close();
      }
    } catch (IOException _) {
      // It is gone either way.
    }
  }
}
