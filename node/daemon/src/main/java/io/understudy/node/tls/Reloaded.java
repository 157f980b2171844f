package io.understudy.node.tls;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The value of a group of files, as of their last valid state. A change counts once two checks in a
 * row have seen the same, so that a certificate is not read before its key has been replaced, too.
 * Invalid files leave the previous value in effect, and one WARN for each change says why.
 *
 * <p>Any thread may read {@link #current}; one thread at a time checks the files.
 */
public final class Reloaded<T> implements Watched {
  private static final Logger LOG = LoggerFactory.getLogger(Reloaded.class);

  /**
   * Identifies the state of a file. The change time covers owner and mode, and the file key a
   * replacement.
   */
  private static final String STAMP = "unix:ino,size,lastModifiedTime,ctime";

  private final String name;
  private final ImmutableList<Path> files;
  private final Reading<T> reading;
  private final List<Taking<T>> takers = new CopyOnWriteArrayList<>();
  private volatile T current;
  private ImmutableMap<Path, Map<String, Object>> judged;
  private ImmutableMap<Path, Map<String, Object>> seen;

  /** Reads all files and checks that they fit together. */
  @FunctionalInterface
  public interface Reading<T> {
    /**
     * Reads the files.
     *
     * @throws DriverException with one sentence that names the file and the remedy
     */
    T read() throws DriverException;
  }

  /** Uses a new value before it takes effect. */
  @FunctionalInterface
  public interface Taking<T> {
    /**
     * Accepts the value.
     *
     * @throws DriverException if the value must not take effect
     */
    void take(T value) throws DriverException;
  }

  private Reloaded(
      String name,
      ImmutableList<Path> files,
      Reading<T> reading,
      T current,
      ImmutableMap<Path, Map<String, Object>> judged) {
    this.name = name;
    this.files = files;
    this.reading = reading;
    this.current = current;
    this.judged = judged;
    this.seen = judged;
  }

  /**
   * Reads the files for the first time.
   *
   * @param name in the log
   */
  public static <T> Reloaded<T> of(String name, ImmutableList<Path> files, Reading<T> reading)
      throws DriverException {
    ImmutableMap<Path, Map<String, Object>> stamps = stamps(files);
    return new Reloaded<>(name, files, reading, reading.read(), stamps);
  }

  /** The value in effect. */
  public T current() {
    return current;
  }

  /** Passes on the value in effect at once, and each later one on the checking thread. */
  public void follow(Taking<T> taker) throws DriverException {
    taker.take(current);
    takers.add(taker);
  }

  /**
   * Makes the next check read the files, although they have not changed. On the checking thread.
   */
  public void readAgain() {
    judged = ImmutableMap.of();
  }

  @Override
  public ImmutableList<Path> files() {
    return files;
  }

  @Override
  public void check(Instant now) {
    ImmutableMap<Path, Map<String, Object>> before = seen;
    seen = stamps(files);
    if (seen.equals(judged) || !seen.equals(before)) {
      return;
    }
    judged = seen; // Once for each change, also if a reader or a user of the value has a bug.
    try {
      T read = reading.read();
      if (!stamps(files).equals(seen)) {
        return; // Changed while it was read: check again.
      }
      for (Taking<T> taker : takers) {
        taker.take(read);
      }
      current = read;
      LOG.info("Reloaded files name={} files={}", name, files);
    } catch (DriverException e) {
      LOG.warn(
          "Kept the previous files name={}, because the new ones cannot be used: {}",
          name,
          e.getMessage());
    }
  }

  /** A missing file has an empty stamp. */
  private static ImmutableMap<Path, Map<String, Object>> stamps(ImmutableList<Path> files) {
    ImmutableMap.Builder<Path, Map<String, Object>> stamps = ImmutableMap.builder();
    for (Path file : files) {
      Map<String, Object> stamp;
      try {
        stamp = Files.readAttributes(file, STAMP);
      } catch (IOException _) {
        stamp = ImmutableMap.of();
      }
      stamps.put(file, stamp);
    }
    return stamps.buildKeepingLast();
  }
}
