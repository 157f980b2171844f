package io.understudy.node;

import com.google.common.collect.Comparators;
import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers since when a node has had its machine and its public address. The cluster records
 * logins by the node's name, which a replacement keeps, but IBKR judges the address.
 */
final class AddressFile {
  private static final Logger log = LoggerFactory.getLogger(AddressFile.class);

  private AddressFile() {}

  /**
   * Reads and updates the file; the epoch if no change is known.
   *
   * @param ranHere whether a daemon has used this state directory before
   */
  static Instant since(Path file, Optional<String> address, boolean ranHere, Instant now) {
    Instant since = ranHere ? Instant.EPOCH : now;
    String former = "";
    try {
      List<String> lines = Files.readAllLines(file);
      if (lines.size() == 2) {
        since = Comparators.min(Instant.parse(lines.getFirst()), now);
        former = lines.getLast();
      }
    } catch (IOException | DateTimeParseException _) {
      // The first start, or the first of a version that keeps this file.
    }
    String present = address.orElse(former);
    if (!former.isEmpty() && !former.equals(present)) {
      since = now;
    }
    try {
      var _ = AtomicFile.ensure(file, since + "\n" + present + "\n", AtomicFile.PRIVATE);
    } catch (IOException e) {
      log.warn("Could not record the node's address file={} reason={}", file, e.getMessage());
    }
    return since;
  }
}
