package io.understudy.node.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * The service manager that started this process and watches it. Any thread; no call blocks or
 * fails: what cannot be delivered is dropped, since the service must not depend on the delivery.
 *
 * <p>An implementation must not send anything by itself: a sign of life that does not come from the
 * control loop would hide that the loop is stuck.
 */
public interface Supervisor {
  /** How long it waits for a sign of life before it kills this process; empty: without limit. */
  Optional<Duration> watchdogTimeout();

  /**
   * The service is still starting and makes progress: it must not be ended within {@code timeout}.
   */
  void starting(Duration timeout);

  /** The service does its work from now on. */
  void ready();

  /** A sign of life. */
  void alive();

  /** The service has begun to stop. */
  void stopping();

  /** One sentence for operators about the current state; holds no secret. */
  void status(String sentence);

  /** A process without a service manager. */
  static Supervisor none() {
    return new Supervisor() {
      @Override
      public Optional<Duration> watchdogTimeout() {
        return Optional.empty();
      }

      @Override
      public void starting(Duration timeout) {}

      @Override
      public void ready() {}

      @Override
      public void alive() {}

      @Override
      public void stopping() {}

      @Override
      public void status(String sentence) {}
    };
  }
}
