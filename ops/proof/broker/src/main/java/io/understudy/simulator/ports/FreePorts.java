package io.understudy.simulator.ports;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hands out TCP ports for programs that a test or a lab starts later. Thread-safe.
 *
 * <p>A port stays free until then. It lies below the range from which Linux takes ports by itself.
 * No other process that uses this class gets it either: each takes whole blocks of ports, and
 * listens on the first port of a block for as long as it lives.
 */
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int BLOCKS = 120;
  private static final int BLOCK_SIZE = 100;

  /** A socket that nothing refers to would be closed. */
  private static final List<ServerSocket> claims = new ArrayList<>();

  private static int next;
  private static int end;

  private FreePorts() {}

  /** A port that this process has not handed out before. */
  public static synchronized int next() {
    while (true) {
      if (next == end) {
        claimBlock();
      }
      int port = next++;
      // Both: a gateway program listens on all addresses, everything else on loopback.
      if (binds(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
          && binds(new InetSocketAddress(port))) {
        return port;
      }
    }
  }

  private static void claimBlock() {
    int start = ThreadLocalRandom.current().nextInt(BLOCKS);
    for (int i = 0; i < BLOCKS; i++) {
      int first = FIRST + (start + i) % BLOCKS * BLOCK_SIZE;
      try {
        claims.add(new ServerSocket(first, 1, InetAddress.getLoopbackAddress()));
        next = first + 1;
        end = first + BLOCK_SIZE;
        return;
      } catch (IOException _) {
        // The block is taken.
      }
    }
    throw new IllegalStateException(
        "No port from %d to %d is free: end the tests and labs that still run"
            .formatted(FIRST, FIRST + BLOCKS * BLOCK_SIZE - 1));
  }

  private static boolean binds(InetSocketAddress address) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(address, 1);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
