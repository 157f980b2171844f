package io.understudy.node.driver.endpoint;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;

/**
 * The body of an answer, which is fetched only as fast as it is read. Unlike the JDK's own stream,
 * it lets the reader decide how long to wait. One thread reads.
 */
final class ArrivingBody extends InputStream implements Flow.Subscriber<List<ByteBuffer>> {
  /** Waits for a result, or gives up. */
  interface Waiter {
    <T> T await(Future<T> result) throws IOException;
  }

  private final Waiter waiter;
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

  /** Completes with false at the end of the body, which may come without being asked for. */
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  /** Completes with true when the parts that were asked for are there. */
  private volatile CompletableFuture<Boolean> arrival = new CompletableFuture<>();

  private volatile Iterator<ByteBuffer> parts = Collections.emptyIterator();
  private ByteBuffer part = ByteBuffer.allocate(0);

  ArrivingBody(Waiter waiter) {
    this.waiter = waiter;
  }

  @Override
  public int read() throws IOException {
    return fill() ? Byte.toUnsignedInt(part.get()) : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length > 0 && !fill()) {
      return -1;
    }
    int count = Math.min(length, part.remaining());
    part.get(into, offset, count);
    return count;
  }

  /** False at the end. */
  private boolean fill() throws IOException {
    while (!part.hasRemaining()) {
      if (parts.hasNext()) {
        part = parts.next();
        continue;
      }
      CompletableFuture<Boolean> next = new CompletableFuture<>();
      arrival = next;
      if (end.isDone()) {
        return waiter.await(end);
      }
      waiter.await(subscription).request(1);
      if (!waiter.await(next)) {
        return waiter.await(end);
      }
    }
    return true;
  }

  /** Drops the connection, unless the body was complete. */
  @Override
  public void close() {
    if (!end.isDone()) {
      var _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription.complete(given);
  }

  @Override
  public void onNext(List<ByteBuffer> next) {
    parts = next.iterator();
    arrival.complete(true);
  }

  @Override
  public void onError(Throwable failure) {
    end.completeExceptionally(failure);
    arrival.complete(false);
  }

  @Override
  public void onComplete() {
    end.complete(false);
    arrival.complete(false);
  }
}
