package io.understudy.node.driver.endpoint;

import io.understudy.node.spi.OrderIntake.Undelivered;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The trading program for which a request is sent. Any thread.
 *
 * @param gate whether the gate through which the request came is still open
 * @param waiting whether the program still waits for the answer
 * @param outlet takes an answer that is too large to hold; without one, such an answer fails
 * @param refusal present if orders were refused when the request arrived. It then stays refused
 */
public record Caller(
    BooleanSupplier gate,
    BooleanSupplier waiting,
    Optional<Outlet> outlet,
    Optional<Undelivered> refusal) {
  /** Writes an answer to the program while it arrives. */
  @FunctionalInterface
  public interface Outlet {
    /**
     * Returns when all of it is written.
     *
     * @param head status and headers
     * @throws IOException if either side broke off
     */
    void write(Response head, InputStream body) throws IOException;
  }

  public Caller(BooleanSupplier gate, BooleanSupplier waiting, Optional<Outlet> outlet) {
    this(gate, waiting, outlet, Optional.empty());
  }

  /** A caller that takes whole answers only. */
  public Caller(BooleanSupplier gate, BooleanSupplier waiting) {
    this(gate, waiting, Optional.empty());
  }

  /** Whether anything may still go to IBKR. Checks the lease; once false, it stays false. */
  public boolean isAdmitted() {
    return gate.getAsBoolean();
  }

  /** Whether the program's connection is still open. */
  public boolean isWaiting() {
    return waiting.getAsBoolean();
  }

  /**
   * Whether the request came while programs could only read, because the node compared positions.
   */
  boolean cameBeforeVerdict() {
    return refusal.equals(Optional.of(Undelivered.GATE_SHUT));
  }

  /** Whether it is worth waiting any longer. */
  public boolean isWanted() {
    return isAdmitted() && isWaiting();
  }

  /** For a stage's own request, whose answer must never reach the program. */
  public Caller forOwnRequest() {
    return new Caller(gate, waiting, Optional.empty(), refusal);
  }

  /** For a request whose answer others wait for too. */
  public Caller waitingWhile(BooleanSupplier anyWaits) {
    return new Caller(gate, anyWaits, outlet, refusal);
  }
}
