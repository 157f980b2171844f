package io.understudy.node.tls;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that watches the files which may be replaced while the daemon runs. It checks their
 * time stamps when the kernel reports a change in their folders, and reads a file only after a
 * change. A slow poll finds what the kernel does not report: a file behind a symbolic link, or a
 * replaced folder.
 */
public final class FileWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileWatch.class);

  /** A change takes effect with the second check that sees it. */
  private static final Duration AGAIN = Duration.ofMillis(500);

  private static final Duration POLL_EVERY = Duration.ofSeconds(5);

  private final ImmutableList<Watched> all;
  private final Duration pollEvery;
  private final Thread thread =
      Thread.ofPlatform().name("file-watch").daemon().unstarted(this::run);

  private FileWatch(ImmutableList<Watched> all, Duration pollEvery) {
    this.all = all;
    this.pollEvery = pollEvery;
  }

  /** Checks at once, and then until {@link #close}. */
  public static FileWatch start(ImmutableList<Watched> all) {
    return start(all, POLL_EVERY);
  }

  static FileWatch start(ImmutableList<Watched> all, Duration pollEvery) {
    FileWatch watch = new FileWatch(all, pollEvery);
    watch.thread.start();
    return watch;
  }

  private void run() {
    try {
      try (WatchService kernel = FileSystems.getDefault().newWatchService()) {
        follow(kernel);
      } catch (IOException e) {
        LOG.info("Began to poll the certificates' files reason=\"{}\"", e.getMessage());
      }
      while (true) {
        check();
        Thread.sleep(AGAIN);
      }
    } catch (InterruptedException _) {
      // Closed.
    }
  }

  private void follow(WatchService kernel) throws IOException, InterruptedException {
    for (Path file : all.stream().flatMap(each -> each.files().stream()).toList()) {
      file.toAbsolutePath()
          .resolveSibling(".")
          .register(
              kernel,
              StandardWatchEventKinds.ENTRY_CREATE,
              StandardWatchEventKinds.ENTRY_MODIFY,
              StandardWatchEventKinds.ENTRY_DELETE);
    }
    while (true) {
      check();
      Thread.sleep(AGAIN);
      check();
      WatchKey key = kernel.poll(pollEvery.toNanos(), TimeUnit.NANOSECONDS);
      if (key != null) {
        var _ = key.pollEvents();
        key.reset();
      }
    }
  }

  private void check() {
    for (Watched watched : all) {
      try {
        watched.check(Instant.now());
      } catch (RuntimeException e) {
        LOG.error("Failed to check files because of a bug", e);
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
