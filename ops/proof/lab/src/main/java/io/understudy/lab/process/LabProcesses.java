package io.understudy.lab.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All programs that the lab has started. Whatever ends the lab, its own end, an exception, Ctrl-C
 * or SIGTERM, ends them too: {@link #close} stops them, and a shutdown hook calls it. Thread-safe.
 */
public final class LabProcesses implements AutoCloseable {
  /** Time for those that write an archive of their classes when they end. */
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

  private final List<LabProcess> started = new ArrayList<>();
  private final Set<Path> logs = new LinkedHashSet<>();
  private final Thread hook;
  private volatile boolean interrupted;
  private boolean ended;

  public LabProcesses() {
    this(() -> {});
  }

  /** With something to do after the processes when the JVM is interrupted. */
  public LabProcesses(Runnable whenInterrupted) {
    hook =
        new Thread(
            () -> {
              interrupted = true;
              end();
              whenInterrupted.run();
            },
            "lab-shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** True once the JVM is going down: whatever fails now fails because of that. */
  public boolean interrupted() {
    return interrupted;
  }

  public synchronized LabProcess start(String name, List<String> command, Path log) {
    if (ended) {
      throw new LabException("The lab is being stopped, " + name + " is not started");
    }
    LabProcess process = LabProcess.start(name, command, log);
    started.add(process);
    logs.add(log);
    return process;
  }

  /** The same on a machine of the lab. */
  public LabProcess start(String name, Host host, ImmutableList<String> command, Path log) {
    return start(name, host.command(command), log);
  }

  /** Describes a bug that a daemon has survived, also one that has ended since. */
  public synchronized Optional<String> readingBug() {
    List<String> command = new ArrayList<>();
    command.add(Installation.find().root().resolve("ops/lib/reading-bugs.sh").toString());
    logs.stream().filter(Files::isRegularFile).map(Path::toString).forEach(command::add);
    return Optional.of(Finished.run(Waiting.PATIENCE, "the search for bugs in the logs", command))
        .filter(search -> search.exitCode() != 0)
        .map(search -> search.output().strip());
  }

  /** Fails if there is a {@link #readingBug}. */
  public void expectNoReadingBug() {
    readingBug()
        .ifPresent(bug -> {
          throw new LabException(bug);
        });
  }

  /** The pids of those that it started and that are alive. */
  public synchronized ImmutableSet<Long> pids() {
    return started.stream()
        .filter(LabProcess::isAlive)
        .map(LabProcess::pid)
        .collect(ImmutableSet.toImmutableSet());
  }

  /** Stops all at once, the latest first: SIGTERM, and SIGKILL for what has not gone in time. */
  @Override
  public void close() {
    end();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is going down already: the hook has run or finds nothing to do.
    }
  }

  private synchronized void end() {
    ended = true;
    stopAll();
  }

  /** Stops those that run now. Others may be started afterwards. */
  public synchronized void stopAll() {
    List<LabProcess> alive = started.reversed().stream().filter(LabProcess::isAlive).toList();
    alive.forEach(LabProcess::askToStop);
    long end = System.nanoTime() + STOP_LIMIT.toNanos();
    for (LabProcess process : started.reversed()) {
      Duration left = Duration.ofNanos(Math.max(1, end - System.nanoTime()));
      var _ = process.stop(left);
    }
    started.clear();
  }
}
