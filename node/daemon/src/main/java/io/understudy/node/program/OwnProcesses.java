package io.understudy.node.program;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds and ends gateway and browser processes that this or a previous run of the daemon started.
 *
 * <p>A process is ours when its command line carries the marker with our directory, or when the pid
 * file names its pid and its start time and its command line cannot be read. Nothing else is ever
 * signalled: pids are used again.
 */
public final class OwnProcesses {
  private static final String MARKER = "-Dunderstudy.gateway=";
  private static final String BROWSER_MARKER = "--understudy-gateway=";

  /** Java counts from the time of the boot, which moves when the clock is adjusted. */
  private static final long START_TIME_ERROR_MAX_MILLIS = 2_000;

  private OwnProcesses() {}

  /** An argument that identifies a process, also when the pid file was never written. */
  public static String marker(Path base) {
    return MARKER + base;
  }

  /** The same for the browser, which ignores unknown arguments. */
  public static String browserMarker(Path base) {
    return BROWSER_MARKER + base;
  }

  /** Writes pid and start time of the process. */
  public static void record(ProcessHandle process, Path pidFile) throws IOException {
    long started = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    PrivateFiles.write(pidFile, process.pid() + " " + started + "\n");
  }

  /**
   * All running processes that the pid file names or that have one of the arguments.
   *
   * @param markers arguments that only processes of ours have
   */
  public static ImmutableList<ProcessHandle> find(ImmutableSet<String> markers, Path pidFile) {
    Optional<ProcessHandle> recorded = recorded(pidFile);
    ImmutableList.Builder<ProcessHandle> found = ImmutableList.builder();
    ProcessHandle.allProcesses()
        .filter(process -> isOurs(process, markers, recorded))
        .forEach(found::add);
    return found.build();
  }

  /** None once it has ended: Java would list those of a later process with its pid. */
  public static ImmutableList<ProcessHandle> descendantsOf(Process process) {
    return process.isAlive()
        ? process.descendants().collect(ImmutableList.toImmutableList())
        : ImmutableList.of();
  }

  /** SIGTERM, and after the grace SIGKILL; true when the process is gone before the deadline. */
  public static boolean end(ProcessHandle process, Duration grace, Countdown deadline) {
    if (!process.isAlive()) {
      return true;
    }
    CompletableFuture<ProcessHandle> exit = process.onExit();
    var _ = process.destroy();
    Duration graceMax = deadline.left().multipliedBy(2).dividedBy(3);
    // Some time is left for the kill, however short the deadline.
    if (!isOver(exit, graceMax.compareTo(grace) < 0 ? graceMax : grace)) {
      var _ = process.destroyForcibly();
    }
    return isOver(exit, deadline.left());
  }

  private static boolean isOurs(
      ProcessHandle process, ImmutableSet<String> markers, Optional<ProcessHandle> recorded) {
    Optional<String[]> arguments = process.info().arguments();
    if (arguments.isPresent()) {
      return Arrays.stream(arguments.get()).anyMatch(markers::contains);
    }
    Optional<String> line = process.info().commandLine();
    if (line.isPresent()) {
      // Longer than a page of memory: Java has its beginning, and does not divide that.
      return markers.stream().anyMatch(marker -> line.get().contains(" " + marker + " "));
    }
    return recorded.filter(process::equals).isPresent();
  }

  private static Optional<ProcessHandle> recorded(Path pidFile) {
    try {
      List<String> words = Splitter.on(' ').splitToList(Files.readString(pidFile).strip());
      long started = Long.parseLong(words.getLast());
      return ProcessHandle.of(Long.parseLong(words.getFirst()))
          .filter(process -> !isZombie(process))
          .filter(process ->
              process
                  .info()
                  .startInstant()
                  .filter(instant ->
                      Math.abs(instant.toEpochMilli() - started) <= START_TIME_ERROR_MAX_MILLIS)
                  .isPresent());
    } catch (IOException | NumberFormatException _) {
      // No pid file, or not one of ours: only the marker counts.
      return Optional.empty();
    }
  }

  /** Unlike {@link ProcessHandle#isAlive}, this does not wait until an orphan has been reaped. */
  public static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && !isZombie(process);
  }

  /** It has ended, and only its parent has not asked for its exit status yet. */
  private static boolean isZombie(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      return stat.startsWith(") Z", stat.lastIndexOf(')'));
    } catch (IOException _) {
      // It is gone altogether, which the caller sees for itself.
      return false;
    }
  }

  private static boolean isOver(CompletableFuture<ProcessHandle> exit, Duration wait) {
    try {
      var _ = exit.get(Math.max(1, wait.toMillis()), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return exit.isDone();
    } catch (ExecutionException e) {
      throw new IllegalStateException("waiting for an exit cannot fail", e);
    }
  }
}
