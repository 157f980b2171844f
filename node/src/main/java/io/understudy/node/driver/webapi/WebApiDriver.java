package io.understudy.node.driver.webapi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.positions.Position;
import io.understudy.node.core.positions.WorkingOrder;
import io.understudy.node.driver.rest.Accounts;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Pace;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.SessionReading;
import io.understudy.node.driver.rest.ShutOut;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Cuts;
import io.understudy.node.program.LocalPort;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.settings.gateway.CountOrders;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A brokerage session by IBKR's Web API and the user's own keys.
 *
 * <p>There is no program: the "process" is the daemon's endpoint for trading programs. All of it
 * ends with the daemon. A login is one handshake for a token and one call that opens the brokerage
 * session, and that call alone displaces another session.
 */
public final class WebApiDriver implements GatewayDriver {
  private static final Logger LOG = LoggerFactory.getLogger(WebApiDriver.class);
  private static final String STATUS = "/v1/api/iserver/auth/status";
  private static final String TICKLE = "/v1/api/tickle";

  /** IBKR drops a session that is silent for about six minutes. */
  private static final Duration TICKLE_EVERY = Duration.ofSeconds(30);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration RENEWAL_EVERY = Duration.ofMinutes(1);

  private final WebApiSettings settings;
  private final InstantSource clock;
  private final IbkrLimits limits;
  private final LeaseGuard guard;
  private final LongSupplier opening;
  private final Reloaded<TlsMaterial> tls;
  private final Cuts cuts = new Cuts();
  private final Pace tickles = new Pace(TICKLE_EVERY);
  private final Pace renewals = new Pace(RENEWAL_EVERY);
  private final BrokerClock brokerClock;
  private final Accounts accounts;

  private final AtomicReference<@Nullable Running> running = new AtomicReference<>();
  private volatile Epoch epoch = Epoch.NONE;

  /** Whether the brokerage session still belongs to a token that another one has replaced. */
  private volatile boolean moving;

  /** Whether IBKR refused to renew the token: the next login shows why. */
  private volatile boolean renewalRefused;

  /** What stands for the gateway program. */
  private record Running(SignedCalls calls, SigningDoor door) {
    void end() {
      calls.sign(Optional.empty());
      calls.close();
      door.close();
    }

    boolean mayHoldSession() {
      return calls.token().isPresent();
    }
  }

  /**
   * @param limits shared by all gateways of this node
   * @param tradersCall whether trading programs may be calling IBKR through this gateway, too
   * @param opening the number of the relay's opening by which trading programs may reach IBKR
   *     through this node; 0 while they may not
   * @param tls what the endpoint for trading programs shows
   */
  public WebApiDriver(
      WebApiSettings settings,
      InstantSource clock,
      IbkrLimits limits,
      BooleanSupplier tradersCall,
      LeaseGuard guard,
      LongSupplier opening,
      Reloaded<TlsMaterial> tls) {
    this.settings = settings;
    this.clock = clock;
    this.limits = limits;
    this.guard = guard;
    this.opening = opening;
    this.tls = tls;
    this.brokerClock = new BrokerClock(clock);
    this.accounts =
        new Accounts(
            new Accounts.Settings(
                settings.mode(),
                settings.countOrders(),
                settings.timings().call(),
                settings.timings().ordersPause()),
            limits,
            tradersCall);
  }

  /** What the undertaker looks for: nothing outlives the daemon, and its port shows that. */
  public static GatewayTraces traces(WebApiSettings settings, Path state) {
    return new GatewayTraces(
        settings.gateway(),
        ImmutableList.of(),
        state.resolve("web-api").resolve(settings.gateway() + ".pid"),
        settings.port(),
        Optional.empty());
  }

  @Override
  public GatewayStatus start() throws DriverException {
    Cuts.Work work = cuts.begin();
    if (running.get() == null) {
      Running opened = open();
      running.set(opened);
      // Asked only now: a fence that came between has either seen it or is seen here.
      if (work.isCut()) {
        end(opened);
        throw DriverException.transientError("Opening the endpoint was cut short");
      }
      LOG.info("Opened the endpoint gateway={} port={}", settings.gateway(), settings.port());
    }
    return probe();
  }

  private Running open() throws DriverException {
    // A mistake in the keys must show before a login needs them.
    var _ = settings.keys().read();
    try {
      SignedCalls calls = new SignedCalls(settings, clock, limits);
      return new Running(calls, SigningDoor.open(settings, tls, calls, this::admit));
    } catch (UnknownHostException e) {
      throw DriverException.permanentError(
          "web-api.local-address: "
              + settings.localAddress().orElse("")
              + " is not an address (name one of this machine)",
          e);
    }
  }

  /** Whether this node still leads under the epoch of its last login. */
  private boolean mayAct() {
    return guard.permits(settings.gateway(), epoch);
  }

  /**
   * Tells of a request that comes now, at any later time, whether it may go on to IBKR: only while
   * the gate stays open. The relay leads here also while that is shut, so that programs are told.
   */
  private BooleanSupplier admit() {
    long number = opening.getAsLong();
    return () -> number != 0 && number == opening.getAsLong() && mayAct();
  }

  @Override
  public GatewayStatus probe() {
    Running present = running.get();
    if (present == null) {
      return status(ProcessState.STOPPED, SessionState.LOGGED_OUT, "The endpoint is not open");
    }
    if (!present.mayHoldSession()) {
      return status(ProcessState.LISTENING, SessionState.LOGGED_OUT, listening());
    }
    SessionReading reading = askSession(present);
    moving =
        reading.state() == SessionState.ESTABLISHED
            ? renewedInTime(present)
            : moving && reading.state() != SessionState.COMPETING;
    if (moving) {
      // It takes the session from no one but the former token.
      reading = SessionReading.of(open(present, /* compete= */ true, () -> !mayAct()));
      // A new session refuses calls about orders before this one, and programs stay connected.
      Duration call = settings.timings().call();
      var _ = present.calls().bulk("GET", Forwarder.ACCOUNTS, call, call, () -> !mayAct());
    }
    return status(ProcessState.LISTENING, reading.state(), reading.sentence());
  }

  private SessionReading askSession(Running session) {
    boolean tickle = tickles.isDue();
    Instant before = clock.instant();
    Reply reply = session.calls().post(tickle ? TICKLE : STATUS, settings.timings().call());
    var _ = brokerClock.note(reply, before);
    return tickle ? SessionReading.ofTickle(reply) : SessionReading.of(reply);
  }

  /** A token lives for a day, and another one needs no second factor. */
  private boolean renewedInTime(Running session) {
    boolean due =
        !renewalRefused
            && session
                .calls()
                .token()
                .filter(token -> !clock.instant().isBefore(token.renewal()))
                .isPresent();
    if (!due || !renewals.isDue() || !mayAct()) {
      return false;
    }
    TokenRequest.Outcome outcome =
        TokenRequest.run(settings, clock, session.calls(), () -> !mayAct());
    renewalRefused = outcome.result().kind() == LoginResult.Kind.CREDENTIALS_REFUSED;
    LOG.info(
        outcome.agreed()
            ? "Renewed the live session token gateway={} outcome=\"{}\""
            : "Could not renew the live session token gateway={} outcome=\"{}\"",
        settings.gateway(),
        outcome.result().detail());
    return outcome.agreed();
  }

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    Cuts.Work work = cuts.begin();
    Optional<ShutOut.Spell> shutOut = limits.shutOut();
    if (shutOut.isPresent()) {
      return LoginResult.of(LoginResult.Kind.SHUT_OUT, shutOut.get().sentence());
    }
    Running present = running.get();
    if (present == null) {
      return LoginResult.of(
          LoginResult.Kind.LOCAL_FAILURE, "The endpoint is not open, so no login is possible");
    }
    accounts.beginSession();
    LOG.info(
        "Began login gateway={} attempt={} epoch={}",
        settings.gateway(),
        permit.attemptId(),
        permit.epoch());
    epoch = permit.epoch();
    moving = false;
    renewalRefused = false;
    BooleanSupplier isCut = () -> work.isCut() || !mayAct();
    try {
      conversation.progress("Asking IBKR for a live session token");
      conversation.checkEntitled();
      TokenRequest.Outcome outcome = TokenRequest.run(settings, clock, present.calls(), isCut);
      if (!outcome.agreed()) {
        return outcome.result();
      }
      conversation.progress("Opening the brokerage session");
      conversation.checkEntitled();
      Countdown patience = Countdown.of(settings.timings().reopen());
      SessionReading reading = SessionReading.of(open(present, /* compete= */ true, isCut));
      while (reading.state() == SessionState.UNKNOWN
          && !isCut.getAsBoolean()
          && !patience.isOver()
          && patience.pause(RETRY_PAUSE)) {
        conversation.checkEntitled();
        reading = SessionReading.of(open(present, /* compete= */ true, isCut));
      }
      return reading.state() == SessionState.UNKNOWN
          ? LoginResult.of(
              LoginResult.Kind.NO_ANSWER,
              "IBKR accepted the keys and opened no brokerage session: " + reading.sentence())
          : LoginResult.of(
              LoginResult.Kind.SUBMITTED, "IBKR accepted the keys: " + reading.sentence());
    } catch (LoginAbandoned e) {
      present.calls().sign(Optional.empty());
      return LoginResult.of(LoginResult.Kind.ABANDONED, String.valueOf(e.getMessage()));
    }
  }

  /**
   * @param compete whether another session of the user ends
   * @param isCut asked until the request leaves
   */
  private Reply open(Running session, boolean compete, BooleanSupplier isCut) {
    return session
        .calls()
        .post(
            "/v1/api/iserver/auth/ssodh/init",
            "{\"publish\":true,\"compete\":" + compete + "}",
            settings.timings().call(),
            isCut);
  }

  @Override
  public GatewayStatus reopen(boolean compete) throws DriverException {
    Cuts.Work work = cuts.begin();
    Running session = demandRunning();
    if (!session.mayHoldSession()) {
      throw DriverException.transientError("There is no live session token, so a login is needed");
    }
    if (compete && !mayAct()) {
      throw DriverException.transientError("The lease has ended");
    }
    Countdown deadline = Countdown.of(settings.timings().reopen());
    SessionReading reading =
        SessionReading.of(open(session, compete, () -> work.isCut() || (compete && !mayAct())));
    if (reading.state() == SessionState.UNKNOWN) {
      throw DriverException.transientError(
          "The brokerage session could not be opened again: " + reading.sentence());
    }
    // Each call waits until IBKR's limits allow it.
    while (reading.state() == SessionState.NOT_ESTABLISHED && !deadline.isOver()) {
      if (work.isCut()) {
        throw DriverException.transientError("Opening the brokerage session again was cut short");
      }
      reading =
          SessionReading.of(session.calls().post(STATUS, deadline.left(settings.timings().call())));
    }
    return status(ProcessState.LISTENING, reading.state(), reading.sentence());
  }

  @Override
  public void logout(Duration timeout) throws DriverException {
    boolean doubtful =
        Optional.ofNullable(running.get())
            .filter(Running::mayHoldSession)
            .filter(session -> {
              session.door().close();
              Reply reply = session.calls().post(IbkrLimits.LOGOUT, timeout.dividedBy(2));
              return !isConfirmed(reply);
            })
            .isPresent();
    fence(timeout);
    if (doubtful) {
      throw DriverException.transientError(
          "IBKR did not confirm the logout; the token was forgotten, and a session that nobody uses"
              + " ends by itself");
    }
    LOG.info("Logged out gateway={}", settings.gateway());
  }

  private static boolean isConfirmed(Reply reply) {
    return reply instanceof Reply.Answered answered
        && (answered.status() == 401
            || (answered.ok() && answered.json().path("status").asBoolean(false)));
  }

  /** What could act is in this process: the token, and the door of the trading programs. */
  @Override
  public void fence(Duration timeout) throws DriverException {
    cuts.cut();
    Running ending = running.get();
    if (ending != null) {
      end(ending);
    }
  }

  private void end(Running ending) throws DriverException {
    ending.end();
    if (LocalPort.isOpen(settings.port())) {
      throw DriverException.transientError(
          "Port " + settings.port() + " of the endpoint is still open");
    }
    var _ = running.compareAndSet(ending, null);
  }

  @Override
  public void kill() throws DriverException {
    end(demandRunning());
  }

  @Override
  public ImmutableList<Position> positions() throws DriverException {
    return accounts.positions(demandRunning().calls()::bulk, cuts.begin());
  }

  @Override
  public ImmutableList<WorkingOrder> openOrders(BooleanSupplier mayGoOn) throws DriverException {
    return accounts.openOrders(demandRunning().calls()::bulk, cuts.begin(), mayGoOn);
  }

  /** The endpoint makes trading programs take turns with the daemon. */
  @Override
  public boolean listsOrders() {
    return settings.countOrders() != CountOrders.FALSE;
  }

  /** The endpoint holds back the single requests that IBKR would refuse. */
  @Override
  public void leaveRoom(BooleanSupplier mayGoOn) {}

  @Override
  public AccountReading account(BooleanSupplier mayGoOn) throws DriverException {
    Cuts.Work work = cuts.begin();
    return accounts.value(
        demandRunning().calls()::bulk, () -> !work.isCut() && mayGoOn.getAsBoolean());
  }

  @Override
  public byte[] picture() throws DriverException {
    throw DriverException.permanentError(
        "The driver web-api has neither a program nor a login page, so there is nothing to see");
  }

  @Override
  public void close() {
    cuts.cut();
    Running left = running.get();
    if (left != null) {
      left.end();
    }
  }

  private Running demandRunning() throws DriverException {
    Running present = running.get();
    if (present == null) {
      throw DriverException.transientError("The endpoint for trading programs is not open");
    }
    return present;
  }

  private String listening() {
    return "The endpoint is open on port " + settings.port() + ", logged out";
  }

  private GatewayStatus status(ProcessState process, SessionState session, String sentence) {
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
}
