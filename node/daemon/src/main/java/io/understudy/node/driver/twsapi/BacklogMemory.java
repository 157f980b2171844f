package io.understudy.node.driver.twsapi;

/**
 * The memory for the requests that wait in all relays of a node. Beyond it, a client's requests
 * stay in the sockets, and at last the client waits. Only for the thread that the relays share.
 */
public final class BacklogMemory {
  /** Some thousand orders, which a gateway takes in minutes. */
  private static final int SHARED_BYTES = 8 << 20;

  /** Each connection may use so much, whatever the others use. */
  private static final int OWN_BYTES = 256 << 10;

  /** The objects around each array. */
  private static final int OVERHEAD_BYTES = 200;

  private long used;

  /** What one connection uses. */
  final class Share {
    private long own;

    void take(int arrayBytes) {
      change(arrayBytes + OVERHEAD_BYTES);
    }

    void giveBack(int arrayBytes) {
      change(-arrayBytes - OVERHEAD_BYTES);
    }

    void giveBackAll() {
      change(-own);
    }

    boolean hasRoom() {
      return own < OWN_BYTES || used < SHARED_BYTES;
    }

    private void change(long bytes) {
      own += bytes;
      used += bytes;
    }
  }

  Share share() {
    return new Share();
  }
}
