package io.understudy.node.driver.rest;

import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What both REST drivers do with a brokerage session once they have logged in: watch it, keep it
 * alive, open it again, read its accounts and end it.
 */
public final class RestSession {
  public static final String INIT = "/v1/api/iserver/auth/ssodh/init";
  public static final String TICKLE = "/v1/api/tickle";
  public static final String VALIDATE = "/v1/api/sso/validate";
  static final String STATUS = "/v1/api/iserver/auth/status";
  private static final Duration REACH_MAX = Duration.ofSeconds(4);
  private static final Duration ADDRESS_PROBE_MAX = Duration.ofSeconds(2);

  /** The daemon's own calls, authorised as the driver does it. Each waits for its turn. */
  public interface Calls {
    /** For the session itself. */
    Reply post(String path, Duration timeout);

    /**
     * For the session itself.
     *
     * @param isAborted asked until the request leaves
     */
    Reply post(String path, String json, Duration timeout, BooleanSupplier isAborted);

    /** For what is not urgent; see {@link Accounts.Calls}. */
    Reply bulk(
        String method, String path, Duration timeout, Duration waitMax, BooleanSupplier isAborted);
  }

  /**
   * How long things may take, and how often they are done.
   *
   * @param call one request
   * @param reopen until the brokerage session is up again
   * @param tickleEvery IBKR drops a session that is silent for about six minutes
   */
  public record Timings(Duration call, Duration reopen, Duration tickleEvery) {}

  private final GatewayId gateway;
  private final Timings timings;
  private final InstantSource clock;
  private final IbkrLimits limits;
  private final Accounts accounts;
  private final Sessions sessions;
  private final BooleanSupplier programsCall;
  private final BrokerClock brokerClock;
  private final Pace tickles;

  /** Whether the session that is up, if any, has its number. */
  private volatile boolean numbered;

  /**
   * @param limits shared by all gateways of this node
   * @param programsCall whether trading programs have sent requests lately
   */
  public RestSession(
      Timings timings,
      Accounts.Settings accounts,
      InstantSource clock,
      IbkrLimits limits,
      Sessions sessions,
      BooleanSupplier programsCall) {
    this.gateway = accounts.gateway();
    this.timings = timings;
    this.clock = clock;
    this.limits = limits;
    this.accounts = new Accounts(accounts, limits, sessions);
    this.sessions = sessions;
    this.programsCall = programsCall;
    this.brokerClock = new BrokerClock(clock);
    this.tickles = new Pace(timings.tickleEvery());
  }

  /**
   * The body of a request to {@link #INIT}.
   *
   * @param compete whether another session of the user ends
   */
  public static String opening(boolean compete) {
    return "{\"publish\":true,\"compete\":" + compete + "}";
  }

  public BrokerClock brokerClock() {
    return brokerClock;
  }

  /** The result of a login that cannot begin, because IBKR refuses this machine's address. */
  public Optional<LoginResult> loginObstacle() {
    return limits
        .shutOut()
        .map(spell -> LoginResult.of(LoginResult.Kind.SHUT_OUT, spell.sentence()));
  }

  /** A login begins, possibly with other accounts. */
  public void beginLogin() {
    numbered = false;
    sessions.beginLogin();
    accounts.beginSession();
  }

  /** Asks IBKR about the session, and keeps it alive where trading programs do not. */
  public SessionReading ask(Calls calls) {
    boolean tickle = !programsCall.getAsBoolean() && tickles.isDue();
    Instant before = clock.instant();
    Reply reply = calls.post(tickle ? TICKLE : STATUS, timings.call());
    var _ = brokerClock.note(reply, before);
    return noted(tickle ? SessionReading.ofTickle(reply) : SessionReading.of(reply));
  }

  /** For a driver without a session: the answer shows whether IBKR refuses this address. */
  public void probeAddress(Calls calls) {
    if (limits.wantsProbe()) {
      var _ = calls.post(STATUS, ADDRESS_PROBE_MAX);
    }
  }

  /** IBKR answers this call without a login too, with 401, if its servers are up. */
  public Reachability reach(Calls calls) {
    return reach(calls.post(STATUS, REACH_MAX));
  }

  static Reachability reach(Reply reply) {
    return switch (reply) {
      case Reply.Answered answered when answered.status() >= 500 -> Reachability.OUTAGE;
      case Reply.Answered answered when answered.status() == 403 -> Reachability.UNREACHABLE;
      case Reply.Answered answered ->
          answered.ok() || answered.status() == 401 ? Reachability.UP : Reachability.UNKNOWN;
      case Reply.Failed failed ->
          failed.kind() == Reply.Failure.SHUT_OUT ? Reachability.UNKNOWN : Reachability.UNREACHABLE;
    };
  }

  /**
   * Asks once for a brokerage session.
   *
   * @param compete whether another session of the user ends
   * @param isAborted asked until the request leaves
   */
  public SessionReading open(Calls calls, boolean compete, BooleanSupplier isAborted) {
    numbered = false;
    return noted(SessionReading.of(calls.post(INIT, opening(compete), timings.call(), isAborted)));
  }

  /** Opens the brokerage session again, and waits until it is up or the time is over. */
  public GatewayStatus reopen(Calls calls, boolean compete, BooleanSupplier isAborted)
      throws DriverException {
    Countdown deadline = Countdown.of(timings.reopen());
    SessionReading reading = open(calls, compete, isAborted);
    if (reading.state() == SessionState.UNKNOWN) {
      throw DriverException.transientError(
          "The brokerage session could not be opened again: " + reading.sentence());
    }
    reading = awaitUp(calls, reading, deadline, isAborted);
    if (reading.state() == SessionState.NOT_ESTABLISHED && isAborted.getAsBoolean()) {
      throw DriverException.transientError("Opening the brokerage session again was cut short");
    }
    return status(reading);
  }

  /** Watches a session that was asked for, for as long as it is on its way. */
  public SessionReading awaitUp(
      Calls calls, SessionReading first, Countdown deadline, BooleanSupplier isAborted) {
    SessionReading reading = first;
    // Each call waits until IBKR's limits allow it.
    while (reading.state() == SessionState.NOT_ESTABLISHED
        && !deadline.isOver()
        && !isAborted.getAsBoolean()) {
      reading = noted(SessionReading.of(calls.post(STATUS, timings.call())));
    }
    return reading;
  }

  /** Ends the brokerage session at IBKR; returns why that is not certain. */
  public Optional<String> logOut(Calls calls, Duration timeout) {
    return switch (calls.post(IbkrLimits.LOGOUT, timeout)) {
      case Reply.Failed failed -> Optional.of(failed.sentence());
      case Reply.Answered answered when answered.status() == 401 -> Optional.empty();
      case Reply.Answered answered when !answered.ok() ->
          Optional.of("status " + answered.status());
      case Reply.Answered answered ->
          answered.json().path("status").asBoolean(false)
              ? Optional.empty()
              : Optional.of("an unknown answer");
    };
  }

  public Accounts accounts() {
    return accounts;
  }

  public Executions executions(Calls calls, Instant since, BooleanSupplier isAborted)
      throws DriverException {
    return accounts.executions(calls::bulk, since, clock.instant(), isAborted);
  }

  public AccountReading account(Calls calls, AbortSignal.Work work, BooleanSupplier mayGoOn)
      throws DriverException {
    return accounts.value(calls::bulk, () -> !work.isAborted() && mayGoOn.getAsBoolean());
  }

  /** The status of a driver that runs. */
  public GatewayStatus status(SessionReading reading) {
    return status(ProcessState.LISTENING, reading.state(), reading.sentence());
  }

  /** Adds what is known of IBKR's clock, and that IBKR refuses this machine's address. */
  public GatewayStatus status(ProcessState process, SessionState session, String sentence) {
    Optional<ShutOut.Spell> shutOut = limits.shutOut();
    String detail =
        shutOut
            .map(ShutOut.Spell::sentence)
            .filter(refusal -> !sentence.contains(refusal))
            .map(refusal -> sentence + "; " + refusal)
            .orElse(sentence);
    return new GatewayStatus(
        process, session, detail, brokerClock.offset(), shutOut.map(ShutOut.Spell::until));
  }

  /** Every reading passes here, so a session that has come up gets its number. */
  private SessionReading noted(SessionReading reading) {
    switch (reading.state()) {
      case ESTABLISHED -> {
        if (!numbered) {
          numbered = true;
          limits.sessionOpened(gateway);
          sessions.begin();
        }
      }
      case LOGGED_OUT, NOT_ESTABLISHED, COMPETING -> numbered = false;
      case UNKNOWN -> {}
    }
    return reading;
  }
}
