package io.understudy.node.undertaker;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The state directory's lock, which a running daemon holds. Taking it proves that no daemon runs,
 * and keeps a new one from starting a gateway during the search for old ones.
 */
final class StateDirectoryLock implements AutoCloseable {
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);
  private static final long POLL_EVERY_NANOS = Duration.ofMillis(3).toNanos();

  private final FileChannel channel;

  private StateDirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /** Waits a short time for a daemon that is just ending. */
  static StateDirectoryLock take(Path stateDirectory, DaemonRecord.Life daemon)
      throws IOException, CloseRefusedException {
    FileChannel channel =
        FileChannel.open(
            stateDirectory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      long end = System.nanoTime() + WAIT_MAX.toNanos();
      while (!isFree(channel, daemon)) {
        if (System.nanoTime() > end) {
          throw new CloseRefusedException(
              "understudyd still runs with the state directory "
                  + stateDirectory
                  + ": nothing is closed while it lives, stop or kill it first");
        }
        LockSupport.parkNanos(POLL_EVERY_NANOS);
      }
      return new StateDirectoryLock(channel);
    } catch (IOException | CloseRefusedException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean isFree(FileChannel channel, DaemonRecord.Life daemon) throws IOException {
    boolean lives =
        daemon.boot().equals(Processes.boot()) && Processes.acts(daemon.pid(), daemon.started());
    if (lives) {
      return false;
    }
    FileLock lock = channel.tryLock();
    return lock != null;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
