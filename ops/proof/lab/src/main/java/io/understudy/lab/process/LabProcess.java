package io.understudy.lab.process;

import com.google.common.collect.ImmutableList;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One program that the lab started: known by its pid, with a log file, without standard input. Ends
 * only processes that it started itself or that those started. Made by {@link LabProcesses}.
 * Thread-safe.
 */
public final class LabProcess {
  /** What a shell says of a process that SIGKILL has ended. */
  private static final int KILLED = 137;

  private static final Duration KILL_LIMIT = Duration.ofMinutes(1);
  private static final int LAST_LINES = 5;

  /** A query may slow down the starting program more than a passive check does. */
  private static final Duration READY_PAUSE = Duration.ofMillis(200);

  private final String name;
  private final Path log;
  private final Process process;
  // Children outlive a killed parent and can then no longer be found through it: they are
  // remembered whenever it is checked.
  private final Set<ProcessHandle> children = new LinkedHashSet<>();

  /**
   * How a stop went.
   *
   * @param exitCode 128 plus the signal when a signal ended it
   * @param killed true when it had not gone by itself within the limit
   * @param leftBehind children that it had left running, ended now
   */
  public record Stopped(int exitCode, boolean killed, ImmutableList<Long> leftBehind) {}

  private LabProcess(String name, Path log, Process process) {
    this.name = name;
    this.log = log;
    this.process = process;
  }

  static LabProcess start(String name, List<String> command, Path log) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    try {
      return new LabProcess(name, log, builder.start());
    } catch (IOException e) {
      throw new LabException("Cannot start " + name + ": " + e.getMessage(), e);
    }
  }

  public String name() {
    return name;
  }

  public long pid() {
    return process.pid();
  }

  public Path log() {
    return log;
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Waits until it is ready; it must not end before. */
  public void awaitReady(Duration limit, BooleanSupplier ready) {
    boolean done =
        Waiting.until(limit, READY_PAUSE, () -> !process.isAlive() || ready.getAsBoolean());
    if (!process.isAlive()) {
      throw new LabException(
          name
              + " ended with status "
              + process.exitValue()
              + " instead of getting ready"
              + last());
    }
    if (!done) {
      throw new LabException(name + " is not ready after " + limit.toSeconds() + " s" + last());
    }
  }

  /** Its exit status, when it ends within the limit. */
  public int awaitExit(Duration limit) {
    if (!ends(limit)) {
      throw new LabException(name + " still runs after " + limit.toSeconds() + " s" + last());
    }
    return process.exitValue();
  }

  /** Asks it to end (SIGTERM), after the limit kills it, and ends whatever it left behind. */
  public Stopped stop(Duration limit) {
    rememberChildren();
    process.destroy();
    boolean inTime = ends(limit);
    if (!inTime) {
      rememberChildren();
      destroyForcibly(process.toHandle());
    }
    // One that was killed may be a zombie still, without an exit status.
    int status = ends(KILL_LIMIT) ? process.exitValue() : KILLED;
    return new Stopped(status, !inTime, killChildren());
  }

  /** SIGTERM without waiting. */
  void askToStop() {
    rememberChildren();
    process.destroy();
  }

  /** SIGKILL to it, then to its children: none of it can act when this returns. */
  public void kill() {
    rememberChildren();
    destroyForcibly(process.toHandle());
    var _ = killChildren();
  }

  /** SIGKILL to it alone; what it started lives on. */
  public void killAlone() {
    rememberChildren();
    destroyForcibly(process.toHandle());
  }

  /** The processes that it started, and those that they started, as far as they are alive. */
  public ImmutableList<ProcessHandle> children() {
    rememberChildren();
    synchronized (children) {
      return children.stream()
          .filter(ProcessHandle::isAlive)
          .collect(ImmutableList.toImmutableList());
    }
  }

  /** How long it has used a processor so far, without what it started. */
  public Duration processorTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Resident memory in kilobytes, as the kernel counts it. */
  public long residentKilobytes() {
    return kilobytes("VmRSS:");
  }

  /** The part of the resident memory that no file backs, so that the kernel cannot drop it. */
  public long anonymousKilobytes() {
    return kilobytes("RssAnon:");
  }

  /** The most resident memory that it has had so far, in kilobytes. */
  public long residentKilobytesMax() {
    return kilobytes("VmHWM:");
  }

  private long kilobytes(String field) {
    Path status = Path.of("/proc", Long.toString(pid()), "status");
    try {
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith(field))
          .map(line -> line.replaceAll("[^0-9]", ""))
          .mapToLong(Long::parseLong)
          .findFirst()
          .orElse(0);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + status, e);
    }
  }

  /** Whether its log holds that text by now. */
  public boolean said(String text) {
    try {
      return Files.readString(log).contains(text);
    } catch (IOException _) {
      return false;
    }
  }

  /** The last lines of its log and where it is, as the end of a sentence. */
  public String last() {
    try {
      List<String> lines = Files.readAllLines(log);
      String tail =
          String.join(
              "\n    ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
      return "; its log " + log + (tail.isBlank() ? " is empty" : " ends with\n    " + tail);
    } catch (IOException _) {
      return "; it has no log";
    }
  }

  private void rememberChildren() {
    synchronized (children) {
      children.removeIf(child -> !acts(child));
      // Java would list the descendants of a stranger that has got its pid.
      if (process.isAlive()) {
        process.descendants().forEach(children::add);
      }
    }
  }

  private ImmutableList<Long> killChildren() {
    ImmutableList<ProcessHandle> alive = children();
    alive.forEach(LabProcess::destroyForcibly);
    return alive.stream().map(ProcessHandle::pid).collect(ImmutableList.toImmutableList());
  }

  private boolean ends(Duration limit) {
    try {
      return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("Interrupted while waiting for the end of " + name, e);
    }
  }

  private static void destroyForcibly(ProcessHandle handle) {
    var _ = handle.destroyForcibly();
    if (!Waiting.until(KILL_LIMIT, () -> !acts(handle))) {
      throw new LabException("Process " + handle.pid() + " does not end although it was killed");
    }
  }

  /**
   * False once the process is gone, or is a zombie: it has ended and only waits for its new parent
   * to take note, which in a container can last seconds.
   */
  public static boolean acts(ProcessHandle handle) {
    if (!handle.isAlive()) {
      return false;
    }
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(handle.pid()), "stat"));
      // PID (NAME) STATE …; the name may hold anything, also brackets.
      return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
    } catch (IOException _) {
      return handle.isAlive();
    }
  }
}
