package io.understudy.node.driver.relay;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * The clients that have found all places taken, in the order of their arrival. A REST endpoint
 * makes room within moments, and the newcomer may bring a cancellation. Event loop only.
 */
final class PlaceQueue {
  private final Limits limits;
  private final SequencedMap<Channel, Entry> entries = new LinkedHashMap<>();

  private record Entry(Runnable admit, Future<?> timer) {}

  PlaceQueue(Limits limits) {
    this.limits = limits;
  }

  /**
   * @param refuse run if the queue is full, or no place becomes free in time
   */
  void add(Channel channel, Runnable admit, Runnable refuse) {
    if (entries.size() >= limits.waitingMax()) {
      refuse.run();
      return;
    }
    Future<?> timer =
        channel
            .eventLoop()
            .schedule(refuse, limits.firstByteMax().toMillis(), TimeUnit.MILLISECONDS);
    entries.put(channel, new Entry(admit, timer));
    channel
        .closeFuture()
        .addListener(_ -> {
          entries.remove(channel);
          timer.cancel(false);
        });
  }

  /** Gives a free place to the client that has waited longest. */
  void admitNext() {
    if (!entries.isEmpty()) {
      Entry next = entries.pollFirstEntry().getValue();
      next.timer().cancel(false);
      next.admit().run();
    }
  }

  /** Closes all connections, which does not count as a refusal. */
  void clear() {
    List.copyOf(entries.keySet()).forEach(Connection::close);
  }
}
