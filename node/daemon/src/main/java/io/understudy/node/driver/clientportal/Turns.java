package io.understudy.node.driver.clientportal;

import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits how many gateways of a node start, log in or keep a browser at once. The loss of a machine
 * must not start fifty programs together, and the requests of two logins must not fall into the
 * same second, since IBKR counts them by address. Any thread.
 */
public final class Turns {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int STARTS_AT_ONCE = 4;

  /** Logins run one after the other, which leaves time to start a browser for the third. */
  private static final int READY_BROWSERS_MAX = 2;

  private final Semaphore starts = new Semaphore(STARTS_AT_ONCE, true);
  private final Semaphore logins = new Semaphore(1, true);
  private final Semaphore readyBrowsers = new Semaphore(1, true);
  private final Semaphore readyPlaces = new Semaphore(READY_BROWSERS_MAX);

  /** A turn; over when closed. */
  static final class Turn implements AutoCloseable {
    private final Semaphore free;

    private Turn(Semaphore free) {
      this.free = free;
    }

    @Override
    public void close() {
      free.release();
    }
  }

  /**
   * Waits for a turn to start a gateway program.
   *
   * @throws DriverException (transient) when the deadline comes first, or the work is cut short
   */
  Turn toStart(AbortSignal.Work work, Duration timeout) throws DriverException {
    return take(starts, work::isAborted, Countdown.of(timeout));
  }

  /**
   * Waits for the turn to log in, with a browser; one at a time.
   *
   * @throws DriverException (transient) when the deadline comes first, or the work is cut short
   */
  Turn toLogIn(AbortSignal.Work work, Duration timeout) throws DriverException {
    return take(logins, work::isAborted, Countdown.of(timeout));
  }

  /**
   * Waits for the turn to start a browser that no login needs yet; one at a time, because each is
   * only started where memory is left.
   *
   * @throws DriverException (transient) when the deadline comes first, or it is no longer wanted
   */
  Turn toStartReadyBrowser(BooleanSupplier isAborted, Duration timeout) throws DriverException {
    return take(readyBrowsers, isAborted, Countdown.of(timeout));
  }

  /** Returns a place for a waiting browser, or empty if this node keeps enough; does not wait. */
  Optional<Turn> placeOfReadyBrowser() {
    return readyPlaces.tryAcquire() ? Optional.of(new Turn(readyPlaces)) : Optional.empty();
  }

  /**
   * Waits until no gateway logs in or waits to; none begins until the turn is over.
   *
   * @throws DriverException (transient) when the deadline comes first, or it is no longer wanted
   */
  Turn betweenLogins(BooleanSupplier isAborted, Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    while (!isAborted.getAsBoolean() && !deadline.isOver()) {
      if (!logins.hasQueuedThreads() && logins.tryAcquire()) {
        return new Turn(logins);
      }
      if (!deadline.pause(POLL_INTERVAL)) {
        break;
      }
    }
    throw noTurn(deadline);
  }

  private static Turn take(Semaphore free, BooleanSupplier isAborted, Countdown deadline)
      throws DriverException {
    try {
      while (!isAborted.getAsBoolean() && !deadline.isOver()) {
        if (free.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
          return new Turn(free);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw noTurn(deadline);
  }

  private static DriverException noTurn(Countdown deadline) {
    return DriverException.transientError(
        deadline.isOver()
            ? "Timed out waiting for other gateways of this node; nothing was started"
            : "The node cancelled this step; nothing was started");
  }
}
