package io.understudy.node.driver.relay;

import com.google.common.base.Splitter;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What Linux says about the TCP connections in this process's network. */
final class SocketTable {
  static final Path FOLDER = Path.of("/proc/self/net");

  private static final Splitter COLUMNS = Splitter.on(' ').omitEmptyStrings();
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int RETRANSMISSIONS = 6;
  private static final int PROBES = 8;
  private static final int HEX = 16;
  private static final int WORD_DIGITS = 8;

  record Ends(SocketAddress local, SocketAddress remote) {}

  private SocketTable() {}

  /**
   * How many retransmissions and probes in a row each peer has left unanswered; without the peers
   * that have answered the last one.
   */
  static Map<Ends, Integer> unanswered(Path folder) throws IOException {
    Map<Ends, Integer> unanswered = new HashMap<>();
    read(folder.resolve("tcp"), unanswered);
    // Java's sockets for IPv4 are listed here too, unless the kernel has no IPv6.
    if (Files.exists(folder.resolve("tcp6"))) {
      read(folder.resolve("tcp6"), unanswered);
    }
    return unanswered;
  }

  private static void read(Path file, Map<Ends, Integer> unanswered) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      var _ = lines.readLine(); // The heading.
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        List<String> columns = COLUMNS.splitToList(line);
        int count =
            Integer.parseInt(columns.get(RETRANSMISSIONS), HEX)
                + Integer.parseInt(columns.get(PROBES));
        if (count > 0) {
          unanswered.put(
              new Ends(address(columns.get(LOCAL)), address(columns.get(REMOTE))), count);
        }
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(file + " has an unknown form", e);
    }
  }

  /** Words of 32 bits in the machine's byte order, a colon, and the port. */
  private static SocketAddress address(String text) throws IOException {
    int colon = text.indexOf(':');
    ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at + WORD_DIGITS <= colon; at += WORD_DIGITS) {
      bytes.putInt(Integer.parseUnsignedInt(text, at, at + WORD_DIGITS, HEX));
    }
    return new InetSocketAddress(
        InetAddress.getByAddress(bytes.array()), Integer.parseInt(text.substring(colon + 1), HEX));
  }
}
