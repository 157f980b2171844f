package io.understudy.node.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * NoSilentLoss: a relay accounts here for each order and cancellation, from its arrival until the
 * gateway has answered it or it was reported as undelivered. Any thread; never blocks.
 */
public interface OrderIntake {
  /** Takes everything, and keeps no account. */
  OrderIntake NONE = new OrderIntake() {};

  /** Ends the name of a request that had left before it was cut off. */
  String MAY_HAVE_ARRIVED = " outcome=unknown";

  /** So many requests get a line in the log, for each reason and minute. Enough for a basket. */
  int NAMED_MAX = 100;

  /** The slowest recorded answer of IB Gateway to an order took 723 ms. */
  Duration ANSWER_TIME = Duration.ofMillis(800);

  /** Why an order or a cancellation has not reached the gateway, or may not have. */
  enum Undelivered {
    /** Refused for good, during a halt. */
    HALT,
    /** Refused for good, while positions differ. */
    DIFFERENCE,
    /** It came after a switchover had begun, or outlasted its wait. */
    SWITCHOVER,
    /** The gate was shut, or the lease ended. */
    GATE_SHUT,
    /** The connection to the gateway broke, or was reset. */
    CONNECTION_LOST,
    /** The program closed its connection before the order was sent. */
    PROGRAM_GONE,
    /** The REST endpoint answered with an error of its own, such as for IBKR's limits. */
    REJECTED;

    /** What programs are told of {@link #HALT} or {@link #DIFFERENCE}. */
    public String refusal() {
      return "Understudy refuses orders while "
          + (this == HALT ? "an operator has halted trading." : "positions differ from the books.");
    }
  }

  /** Why requests of the TWS API wait in the relay. */
  enum Delay {
    /** Programs send more than IBKR's limit allows. */
    PACE,
    /** Too many orders of the connection have no answer. */
    NO_ANSWERS
  }

  /** An order or cancellation for which a switchover waits until this is closed. */
  interface Taken extends AutoCloseable {
    @Override
    void close();
  }

  /** Whether the relay was last opened for reads alone: in a halt, or until a verdict. */
  default boolean readsOnly() {
    return false;
  }

  /** Empty for an order that comes after a switchover has begun. */
  default Optional<Taken> take(boolean cancels) {
    return Optional.of(() -> {});
  }

  /** Holds a drain up like an order, but is neither part of a backlog nor counted as cut off. */
  default Taken awaitAnswers() {
    return () -> {};
  }

  /** A request that came too late for a switchover gets no refusal, so the reset cuts it off. */
  default void keptBack() {}

  /** Whether a switchover's wait ends too soon for the gateway to send and answer an order. */
  default boolean isAboutToShut() {
    return false;
  }

  /** An order has reached the gateway. */
  default void passed() {}

  /** When the last one did. */
  default Optional<Instant> lastPassed() {
    return Optional.empty();
  }

  /** An order has waited so long for the copy of the engine's state. */
  default void waited(Duration time) {}

  /** An order or cancellation has waited for a long time. Only for the relay's thread. */
  default void delayed(Delay cause, Duration time) {}

  /**
   * Logs and counts a request.
   *
   * @param request names it for the log, as {@code key=value} pairs
   */
  default void undelivered(Undelivered reason, String request) {}

  /** Counts requests that follow {@link #NAMED_MAX} others for this reason. */
  default void undeliveredUnnamed(Undelivered reason, int requests) {}

  /** The reason for a request that is cut off at this instant. */
  default Undelivered cutOff() {
    return Undelivered.CONNECTION_LOST;
  }
}
