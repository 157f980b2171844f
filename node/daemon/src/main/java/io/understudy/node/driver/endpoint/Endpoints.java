package io.understudy.node.driver.endpoint;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.spi.ChoiceStore;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Creates the endpoints of a node. They share two threads, which are not that of the relays, and
 * the memory that the daemon can spare for large bodies. Close it after the endpoints.
 */
public final class Endpoints implements AutoCloseable {
  /** Small, because orders are parsed, which takes ten times their size. */
  private static final int REQUESTS_BYTES_MAX = 2 << 20;

  private static final int ANSWERS_BYTES_MAX = 8 << 20;
  private static final int CLOSE_MAX_MILLIS = 500;

  final MultiThreadIoEventLoopGroup events =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("endpoint", /* daemon= */ true), NioIoHandler.newFactory());

  /**
   * Computes TLS handshakes, at most one for each connection. On the event loop they would delay
   * the answers, so programs would open further connections, each with another handshake.
   */
  final ExecutorService handshakes =
      Executors.newSingleThreadExecutor(
          new DefaultThreadFactory("endpoint-handshakes", /* daemon= */ true));

  final ByteBudget requests = new ByteBudget(REQUESTS_BYTES_MAX);
  final ByteBudget answers = new ByteBudget(ANSWERS_BYTES_MAX);
  final IbkrLimits limits;
  final LongSupplier nanoTime;

  public Endpoints(IbkrLimits limits) {
    this(limits, System::nanoTime);
  }

  Endpoints(IbkrLimits limits, LongSupplier nanoTime) {
    this.limits = limits;
    this.nanoTime = nanoTime;
  }

  /** Creates an endpoint that does not listen yet. */
  public Endpoint endpoint(EndpointSettings settings, Endpoint.Gate gate, ChoiceStore choices) {
    return new Endpoint(settings, gate, choices, this);
  }

  @Override
  public void close() {
    events
        .shutdownGracefully(0, CLOSE_MAX_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_MAX_MILLIS);
    handshakes.shutdown();
  }
}
