package io.understudy.node.spi;

import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.Optional;

/**
 * Runs the trading engine of one gateway on this node. The core decides when; an implementation
 * only acts. What it starts must end when this process ends, however that happens.
 *
 * <p>Threads: {@link #start} and {@link #stop} are called by one thread, {@link #observe} by a
 * second one at any moment. Every method returns within its timeout.
 */
public interface EngineDriver extends AutoCloseable {
  /**
   * Begins the engine's start, and passes it the epoch, how the last instance ended, and the
   * address of this node's relay. Called only after it was seen stopped. Returns within seconds,
   * without waiting until it runs; from then on {@link #observe} says "stopped" only if it has
   * ended.
   *
   * @param clean the last instance was stopped as planned, and the state is as it left it
   * @param jobsRanUntil the newest {@link #jobsRanUntil} of any node
   * @param without what must stay stopped; if that cannot be ensured, nothing is started
   */
  void start(
      Epoch epoch, boolean clean, Optional<Instant> jobsRanUntil, Optional<StoppedServices> without)
      throws DriverException;

  /** Starts what its owner has stopped, and leaves the rest alone. By the thread that starts. */
  void resume() throws DriverException;

  /** Whether the owner's own commands may start it on this node. Any thread; never waits. */
  void leads(boolean leads);

  /**
   * Stops all of the engine's processes, by force if necessary, including those that this process
   * did not start. Idempotent. Its end counts only when {@link #observe} shows it.
   *
   * @throws DriverException if it could not be stopped in time; the caller tries again
   */
  void stop() throws DriverException;

  /** Lets no further job begin, and says whether one still runs. A {@link #stop} must follow. */
  boolean finishJobs();

  /** Once after a start, by the thread that observes: the jobs that were due while it was away. */
  Optional<String> skippedJobs();

  /**
   * As of the last {@link #observe}: until when its timers have run. Empty if its state says so.
   */
  Optional<Instant> jobsRanUntil();

  /** As of the last {@link #observe}. Of a gateway's project, only that it is busy. */
  Optional<ComposeAct> byOwner();

  /** As of the last {@link #observe}. Empty if only the holder's record can say. */
  Optional<StoppedServices.Report> stopped();

  /**
   * Called about once a second, and at once after a start or stop; returns within a second or two.
   * May answer from memory, but not with what was seen before the last start or stop returned. What
   * cannot be learnt is unknown; this never throws.
   */
  EngineStatus observe();

  /** Lets go of the engine, which then stops. Does not wait for that. */
  @Override
  void close();
}
