package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.LoginPermit;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs one gateway program on this node, and the brokerage session behind it. The core decides when
 * to log in; an implementation only acts. {@code GatewayContract} among the tests checks it.
 * Callers that only read the account depend on {@link AccountSource}.
 *
 * <ul>
 *   <li>Credentials are submitted by {@link #login} alone, once per permit. A program that logs in,
 *       opens a session or repeats a submission by itself must be kept from it, or be ended.
 *   <li>{@link #logout} and {@link #fence} leave nothing that could log in again: no process, no
 *       open port.
 *   <li>A crash loses all state of an implementation. What it starts must be found again by {@link
 *       GatewayTraces}, also by the undertaker: the first {@link #start} or {@link #fence} of a run
 *       ends what the previous run left behind.
 *   <li>Messages name no secret, and say what an operator can do.
 * </ul>
 *
 * <p>Threads: {@link #probe} is called by one thread, {@link #fence} by a second one at any moment,
 * {@link #kill} by a third one, and everything else by a fourth one, one call at a time. A fence
 * cuts short what the fourth one is doing. Every method returns within its timeout.
 */
public interface GatewayDriver extends AccountSource, AutoCloseable {
  /**
   * Starts the program unless it runs, and returns when it answers on its port and is ready for a
   * login. Never logs in.
   *
   * @throws DriverException permanent where the same call cannot succeed before an operator has
   *     changed something; the message names the setting
   */
  GatewayStatus start() throws DriverException;

  /**
   * Checks process, port and session, and keeps the session alive where that needs a call. What
   * cannot be learnt is {@code UNKNOWN}; this never throws.
   */
  GatewayStatus probe();

  /**
   * A stamp of the files and ports that {@link #start} depends on. A standby starts the program
   * again when it has changed. Cheap; empty if a start runs nothing.
   *
   * @param cold whether the program rests, so that another one could take its port
   */
  default Optional<String> startInputs(boolean cold) throws DriverException {
    return Optional.empty();
  }

  /**
   * On a standby, each minute: tries what a login needs besides a {@link #start}. It submits
   * nothing, and repeats a costly step only after a start or a failure.
   *
   * @throws DriverException with the cause for which a login would fail
   */
  default void trial() throws DriverException {}

  /** {@link #reach} is asked at most this often. */
  Duration REACH_EVERY = Duration.ofSeconds(10);

  /**
   * Asks whether IBKR takes logins, without submitting a secret, within a few seconds. Called on a
   * standby, and on a leader in trouble; this never throws.
   */
  default Reachability reach() {
    return Reachability.UNKNOWN;
  }

  /**
   * Submits the credentials once, answers the second factor through the conversation, and returns
   * the outcome. Calls {@link LoginConversation#checkEntitled} immediately before each submission.
   * Success is what {@link #probe} says later, not what this returns. A permit that yields leaves a
   * session of another program alone, and the result is {@code SESSION_LEFT}.
   */
  LoginResult login(LoginPermit permit, LoginConversation conversation);

  /**
   * Opens the brokerage session again where the last login still allows it; submits no credentials.
   *
   * @param compete whether to take the session from another login of the same username
   * @throws DriverException if the session cannot be opened without a login. It is permanent only
   *     if the last login is known to have had a session: the core then records it as successful
   */
  GatewayStatus reopen(boolean compete) throws DriverException;

  /**
   * Logs out at the broker and ends the program. Returns when the port is closed.
   *
   * @throws DriverException if any part could not be confirmed; the caller fences next
   */
  void logout(Duration timeout) throws DriverException;

  /**
   * Makes the gateway harmless by local means alone: forgets the session, ends or kills the
   * program, and verifies that the process is gone and the port closed. Also without a program.
   *
   * @throws DriverException if it could not be confirmed; the caller tries again
   */
  void fence(Duration timeout) throws DriverException;

  /**
   * Kills the program as if it had crashed, for drills. The next {@link #probe} sees the result.
   *
   * @throws DriverException if no program runs
   */
  void kill() throws DriverException;

  /**
   * Asks the broker to cancel these orders. It may cancel all others, too. Only {@link #orders}
   * shows what came of it.
   *
   * @param orders none stands for all orders of all accounts, listed or not
   * @param mayGoOn asked by the calling thread immediately before each request
   * @return by id: why the request for an order was not accepted, in the broker's words if any
   * @throws DriverException if no request was accepted, or that for all orders of an account was
   *     not; permanent if none can be
   */
  ImmutableMap<String, String> cancel(ImmutableList<WorkingOrder> orders, BooleanSupplier mayGoOn)
      throws DriverException;

  /**
   * A picture of the program's windows, or of the page on which the program logs in, without the
   * contents of fields. Any thread; takes a few seconds at most.
   *
   * @return a PNG
   * @throws DriverException if there is nothing to see; the message says why
   */
  byte[] picture() throws DriverException;

  /** Empty unless the program has windows that an operator can answer. Any thread. */
  default Optional<ProgramWindows> windows() {
    return Optional.empty();
  }

  /** Empty unless a program runs that can restart without a whole login. Any thread. */
  default Optional<ProgramRestart> restart() {
    return Optional.empty();
  }

  /**
   * Whether the owner's own commands may start the program on this node. Any thread; never waits.
   */
  default void leads(boolean leads) {}

  /** Releases what the driver holds in this process. The program was fenced before. */
  @Override
  void close();
}
