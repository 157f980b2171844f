package io.understudy.node.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayTraces;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts the program of one gateway, at most one at a time. It ends the orphans of the daemon's
 * previous run, checks the port, and waits for the start. A subclass knows how its program is
 * launched and stopped.
 *
 * <p>One thread at a time starts a program. Any thread may end it or ask about it.
 *
 * @param <P> a started program, with what the driver needs to talk to it
 */
public abstract class ProgramHost<P extends ProgramHost.Program> {
  private static final Logger LOG = LoggerFactory.getLogger(ProgramHost.class);
  private static final Duration PORT_TIME_MAX = Duration.ofSeconds(1);

  protected static final Duration PAUSE = Duration.ofMillis(20);

  /** The time to end an orphan, or a program whose start has failed. */
  protected static final Duration CLEANUP_TIME_MAX = Duration.ofSeconds(5);

  /** A program that was started, whether it still runs or not. */
  public interface Program {
    ChildProgram process();

    default boolean isAlive() {
      return process().isAlive();
    }
  }

  /**
   * What a host must know about its program.
   *
   * @param name begins a sentence about the program
   * @param portKey the configuration key of its port, as the operator spells it
   * @param terminateGrace the time between SIGTERM and SIGKILL for an orphan
   */
  public record Settings(
      String name,
      GatewayTraces traces,
      String portKey,
      Duration startTimeout,
      Duration terminateGrace) {}

  /** Returns when a launched program counts as started. */
  protected interface Startup {
    void await() throws DriverException;
  }

  /** Checks once whether a launched program is ready. */
  protected interface Readiness {
    boolean isReady(Countdown deadline) throws DriverException;
  }

  private final Settings settings;
  private final GatewayTraces traces;
  private final AtomicReference<@Nullable P> running = new AtomicReference<>();
  private volatile boolean searchedOrphans;

  protected ProgramHost(Settings settings) {
    this.settings = settings;
    this.traces = settings.traces();
  }

  /** The program that this run of the daemon has started and not yet ended. It may have died. */
  public final Optional<P> running() {
    return Optional.ofNullable(running.get());
  }

  /** The program, if its process is alive. */
  public final Optional<P> living() {
    return running().filter(Program::isAlive);
  }

  /** Whether a program of the daemon's previous run still runs. */
  public final boolean hasOrphan() {
    return !searchedOrphans && !orphans().isEmpty();
  }

  // ---- starting

  /** Ends the orphans, and checks that the port is free. */
  protected final void prepareStart() throws DriverException {
    endOrphans(Countdown.of(CLEANUP_TIME_MAX));
    if (!LocalPort.isFree(traces.port())) {
      throw portInUse();
    }
  }

  /** Makes a launched program the running one, and stops it if its start fails. */
  protected final void adopt(P launched, Startup startup) throws DriverException {
    running.set(launched);
    try {
      // Only now: a concurrent fence has either seen the process, or the startup sees the fence.
      startup.await();
    } catch (DriverException e) {
      // The program is of no use, and may hold the port or a display.
      if (discard(launched, Countdown.of(CLEANUP_TIME_MAX))) {
        var _ = release(launched);
      }
      throw e;
    }
  }

  /** Stops a program whose start has failed. Returns whether it is gone. */
  protected abstract boolean discard(P failed, Countdown deadline);

  /**
   * Polls until the program is ready.
   *
   * @param expected completes "The program did not …"
   * @param seenInstead ends that sentence, after the timeout
   */
  protected final void awaitReady(
      P launched,
      AbortSignal.Work work,
      Readiness readiness,
      String expected,
      Supplier<String> seenInstead)
      throws DriverException {
    Countdown deadline = Countdown.of(settings.startTimeout());
    ChildProgram process = launched.process();
    while (true) {
      requireNoFence(work);
      if (!process.isAlive()) {
        throw DriverException.transientError(
            "%s ended with %s right after its start%s"
                .formatted(settings.name(), process.exitCode().orElse(-1), process.lastWords()));
      }
      if (readiness.isReady(deadline)) {
        return;
      }
      if (deadline.isOver()) {
        throw DriverException.transientError(
            "%s did not %s within %s s%s"
                .formatted(
                    settings.name(),
                    expected,
                    settings.startTimeout().toSeconds(),
                    seenInstead.get()));
      }
      if (!deadline.pause(PAUSE)) {
        throw DriverException.transientError("The gateway's start was interrupted");
      }
    }
  }

  protected static void requireNoFence(AbortSignal.Work work) throws DriverException {
    if (work.isAborted()) {
      throw DriverException.transientError("The gateway's start was cut short by a fence");
    }
  }

  protected final DriverException portInUse() {
    return DriverException.transientError(
        "Port %s of gateway '%s' is in use by another program: end that program or choose another %s"
            .formatted(traces.port(), traces.gateway(), settings.portKey()));
  }

  // ---- ending

  /** Ends the programs of the daemon's previous run. Does nothing once that has succeeded. */
  protected final void endOrphans(Countdown deadline) throws DriverException {
    if (searchedOrphans) {
      return;
    }
    for (ProcessHandle orphan : orphans()) {
      LOG.warn(
          "Ending a gateway program of a previous run gateway={} pid={}",
          traces.gateway(),
          orphan.pid());
      if (!OwnProcesses.end(orphan, settings.terminateGrace(), deadline)) {
        throw DriverException.transientError(
            "The gateway process "
                + orphan.pid()
                + " of a previous run does not end, even after SIGKILL");
      }
    }
    searchedOrphans = true;
  }

  private ImmutableList<ProcessHandle> orphans() {
    return OwnProcesses.find(ImmutableSet.copyOf(traces.markers()), traces.pidFile());
  }

  protected static DriverException survivedKill(Program program) {
    return DriverException.transientError(
        "The gateway process " + program.process().pid() + " does not end, even after SIGKILL");
  }

  /** Waits briefly for the port to close. Returns false if it stays open. */
  protected final boolean awaitClosedPort(Countdown deadline) {
    Countdown wait = Countdown.of(deadline.left(PORT_TIME_MAX));
    while (LocalPort.isOpen(traces.port())) {
      if (wait.isOver() || !wait.pause(PAUSE)) {
        return false;
      }
    }
    return true;
  }

  /** Forgets a program that is gone. Returns false if another thread has done so already. */
  protected final boolean release(P ended) {
    return running.compareAndSet(ended, null);
  }
}
