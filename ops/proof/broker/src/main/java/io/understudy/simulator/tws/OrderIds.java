package io.understudy.simulator.tws;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Properties;

/**
 * The next order id of each client. Like the real program, the stand-in keeps it in its own
 * settings, so another installation knows nothing of it. Safe for threads.
 */
public final class OrderIds {
  private final Optional<Path> file;
  private final Properties next = new Properties();

  private OrderIds(Optional<Path> file) {
    this.file = file;
  }

  /** Ids that last as long as this object. */
  public static OrderIds inMemory() {
    return new OrderIds(Optional.empty());
  }

  /** Ids that last as long as the file. */
  public static OrderIds in(Path file) throws IOException {
    OrderIds ids = new OrderIds(Optional.of(file));
    if (Files.exists(file)) {
      try (Reader reader = Files.newBufferedReader(file)) {
        ids.next.load(reader);
      }
    }
    return ids;
  }

  synchronized int next(int clientId) {
    return Integer.parseInt(next.getProperty(Integer.toString(clientId), "1"));
  }

  synchronized void used(int clientId, int orderId) throws IOException {
    if (orderId < next(clientId)) {
      return;
    }
    next.setProperty(Integer.toString(clientId), Integer.toString(orderId + 1));
    if (file.isPresent()) {
      Path draft = Path.of(file.get() + ".new");
      try (Writer writer = Files.newBufferedWriter(draft)) {
        next.store(writer, null);
      }
      Files.move(draft, file.get(), StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
