package io.understudy.node.driver.endpoint;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory that large bodies take together. Small ones always fit. Any thread. */
final class ByteBudget {
  /** An order, or its answer, is never refused for what other programs have sent or asked for. */
  private static final int SMALL_BYTES = 64 << 10;

  private final long max;
  private final AtomicLong taken = new AtomicLong();

  ByteBudget(long max) {
    this.max = max;
  }

  Share share() {
    return new Share();
  }

  /** The memory of one body. One thread at a time. */
  final class Share implements AutoCloseable {
    private long counted;

    /** Makes room for a body of that size; false, and unchanged, if it does not fit. */
    boolean growTo(long size) {
      long more = Math.max(0, size - SMALL_BYTES - counted);
      if (more > 0 && taken.getAndUpdate(now -> now + more > max ? now : now + more) + more > max) {
        return false;
      }
      counted += more;
      return true;
    }

    /** Counts a body that exists already, whether it fits or not. */
    void hold(long size) {
      long more = Math.max(0, size - SMALL_BYTES - counted);
      taken.addAndGet(more);
      counted += more;
    }

    /** Idempotent. */
    @Override
    public void close() {
      taken.addAndGet(-counted);
      counted = 0;
    }
  }
}
