package io.understudy.controller.client;

import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One channel for each endpoint, opened at the first use. For one thread. */
final class Connections implements AutoCloseable {
  private static final Duration END_MAX = Duration.ofMillis(100);

  private final Channels channels;
  private final Map<Endpoint, ManagedChannel> open = new HashMap<>();

  Connections(Channels channels) {
    this.channels = channels;
  }

  ManagedChannel to(Endpoint endpoint) {
    return open.computeIfAbsent(endpoint, channels::open);
  }

  /** Closes the channel, so that the next use dials again at once. */
  void drop(Endpoint endpoint) {
    ManagedChannel channel = open.remove(endpoint);
    if (channel != null) {
      channel.shutdownNow();
    }
  }

  /** The same error with its cause, if the transport did not report it. */
  RpcError explained(RpcError error, Endpoint endpoint) {
    if (!error.broken()) {
      return error;
    }
    return channels.examine(endpoint).map(error::because).orElse(error);
  }

  /**
   * Closes all channels and waits a moment for their sockets. A JVM that exits while a thread reads
   * from a socket waits 300 ms for it.
   */
  @Override
  public void close() {
    open.values().forEach(ManagedChannel::shutdownNow);
    long end = System.nanoTime() + END_MAX.toNanos();
    try {
      for (ManagedChannel channel : open.values()) {
        var _ = channel.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    open.clear();
  }
}
