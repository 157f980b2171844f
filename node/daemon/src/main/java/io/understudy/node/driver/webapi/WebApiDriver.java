package io.understudy.node.driver.webapi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.endpoint.Endpoint;
import io.understudy.node.driver.endpoint.Upstream;
import io.understudy.node.driver.rest.Accounts;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Pace;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.node.driver.rest.SessionReading;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.oauth.SessionToken;
import io.understudy.settings.gateway.CountOrders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A brokerage session by IBKR's Web API and the user's own keys.
 *
 * <p>There is no program: the "process" is the daemon's client for IBKR with its token. All of it
 * ends with the daemon. A login is one handshake for a token and one call that opens the brokerage
 * session, and that call alone displaces another session.
 */
public final class WebApiDriver implements GatewayDriver {
  private static final Logger LOG = LoggerFactory.getLogger(WebApiDriver.class);
  private static final String ACCOUNTS = "/v1/api/iserver/accounts";

  private static final Duration TICKLE_EVERY = Duration.ofSeconds(30);

  private static final String NOT_STARTED = "The driver is not started";
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration RENEWAL_EVERY = Duration.ofMinutes(1);

  private final WebApiSettings settings;
  private final InstantSource clock;
  private final IbkrLimits limits;
  private final LeaseGuard guard;
  private final Endpoint endpoint;
  private final AbortSignal aborts = new AbortSignal();
  private final Pace renewals = new Pace(RENEWAL_EVERY);
  private final RestSession session;

  private final AtomicReference<@Nullable Running> running = new AtomicReference<>();
  private volatile Epoch epoch = Epoch.NONE;

  /** Whether the brokerage session still belongs to a token that another one has replaced. */
  private volatile boolean moving;

  private volatile Instant renewal = Instant.MAX;

  /** Whether IBKR refused to renew the token: the next login shows why. */
  private volatile boolean renewalRefused;

  /** What stands for the gateway program. */
  private record Running(SignedCalls calls) {
    void end() {
      calls.sign(Optional.empty());
      calls.close();
    }

    boolean mayHoldSession() {
      return calls.token().isPresent();
    }
  }

  /**
   * @param limits shared by all gateways of this node
   * @param endpoint for trading programs; closed with this driver
   * @param tls what the endpoint for trading programs shows
   */
  public WebApiDriver(
      WebApiSettings settings,
      InstantSource clock,
      IbkrLimits limits,
      LeaseGuard guard,
      Endpoint endpoint,
      Reloaded<TlsMaterial> tls) {
    this.settings = settings;
    this.clock = clock;
    this.limits = limits;
    this.guard = guard;
    this.endpoint = endpoint;
    WebApiSettings.Timings timings = settings.timings();
    this.session =
        new RestSession(
            new RestSession.Timings(timings.call(), timings.reopen(), TICKLE_EVERY),
            new Accounts.Settings(
                settings.gateway(),
                settings.mode(),
                settings.countOrders(),
                timings.call(),
                timings.ordersPause()),
            clock,
            limits,
            endpoint.sessions(),
            endpoint::isInUse);
    endpoint.attach(
        () ->
            Optional.of(tls.current())
                .map(now -> new ProgramCertificate.Pair(now.key(), now.chain())),
        this::upstream);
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
    AbortSignal.Work work = aborts.begin();
    if (running.get() == null) {
      Running opened = open();
      running.set(opened);
      // Asked only now: a fence that came between has either seen it or is seen here.
      if (work.isAborted()) {
        end(opened);
        throw DriverException.transientError("Starting the driver was cut short");
      }
      LOG.info("Opened the endpoint gateway={} port={}", settings.gateway(), settings.port());
    }
    return probe();
  }

  private Running open() throws DriverException {
    // A mistake in the keys must show before a login needs them.
    var _ = settings.keys().read();
    endpoint.listen();
    try {
      return new Running(new SignedCalls(settings, clock, limits));
    } catch (UnknownHostException e) {
      throw DriverException.permanentError(
          "web-api.local-address: "
              + settings.localAddress().orElse("")
              + " is not an address (name one of this machine)",
          e);
    }
  }

  @Override
  public void trial() throws DriverException {
    endpoint.listen();
    String address = settings.localAddress().orElse("0.0.0.0");
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(address, 0));
    } catch (IOException e) {
      throw DriverException.transientError(
          "web-api.local-address: no connection can begin at "
              + address
              + " (name an address of this machine)",
          e);
    }
  }

  /** Whether this node still leads under the epoch of its last login. */
  private boolean mayAct() {
    return guard.permits(settings.gateway(), epoch);
  }

  private Optional<Upstream> upstream() {
    return Optional.ofNullable(running.get())
        .filter(present -> present.mayHoldSession() && mayAct())
        .map(present -> new SignedUpstream(present.calls()));
  }

  @Override
  public GatewayStatus probe() {
    Running present = running.get();
    if (present == null) {
      return session.status(ProcessState.STOPPED, SessionState.LOGGED_OUT, NOT_STARTED);
    }
    if (!present.mayHoldSession()) {
      session.probeAddress(present.calls());
      return session.status(ProcessState.LISTENING, SessionState.LOGGED_OUT, listening());
    }
    SessionReading reading = session.ask(present.calls());
    moving =
        reading.state() == SessionState.ESTABLISHED
            ? renewedInTime(present)
            : moving && reading.state() != SessionState.COMPETING;
    if (moving) {
      // It takes the session from no one but the former token.
      reading = session.open(present.calls(), /* compete= */ true, () -> !mayAct());
      // A new session refuses calls about orders before this one, and programs stay connected.
      Duration call = settings.timings().call();
      var _ = present.calls().bulk("GET", ACCOUNTS, call, call, () -> !mayAct());
      if (reading.state() == SessionState.ESTABLISHED) {
        endpoint.closeStreams();
      }
    }
    return session.status(reading);
  }

  @Override
  public Reachability reach() {
    Running present = running.get();
    return present == null ? Reachability.UNKNOWN : session.reach(present.calls());
  }

  /** A token lives for a day, and another one needs no second factor. */
  private boolean renewedInTime(Running present) {
    boolean due = !renewalRefused && !clock.instant().isBefore(renewal);
    if (!due || !renewals.isDue() || !mayAct()) {
      return false;
    }
    TokenRequest.Outcome outcome = requestToken(present, () -> !mayAct());
    renewalRefused = outcome.result().kind() == LoginResult.Kind.CREDENTIALS_REFUSED;
    LOG.info(
        outcome.agreed()
            ? "Renewed the live session token gateway={} outcome=\"{}\""
            : "Could not renew the live session token gateway={} outcome=\"{}\"",
        settings.gateway(),
        outcome.result().detail());
    return outcome.agreed();
  }

  private TokenRequest.Outcome requestToken(Running present, BooleanSupplier isAborted) {
    TokenRequest.Outcome outcome = TokenRequest.run(settings, clock, present.calls(), isAborted);
    if (outcome.agreed()) {
      Instant latest = present.calls().token().map(SessionToken::renewal).orElse(Instant.MAX);
      renewal = new RenewalTime(settings.timings().resetZone()).of(clock.instant(), latest);
    }
    return outcome;
  }

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    AbortSignal.Work work = aborts.begin();
    Optional<LoginResult> obstacle = session.loginObstacle();
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    Running present = running.get();
    if (present == null) {
      return LoginResult.of(
          LoginResult.Kind.LOCAL_FAILURE, NOT_STARTED + ", so no login is possible");
    }
    session.beginLogin();
    LOG.info(
        "Began login gateway={} attempt={} epoch={}",
        settings.gateway(),
        permit.attemptId(),
        permit.epoch());
    epoch = permit.epoch();
    moving = false;
    renewalRefused = false;
    BooleanSupplier isAborted = () -> work.isAborted() || !mayAct();
    try {
      conversation.progress("Asking IBKR for a live session token");
      conversation.checkEntitled();
      TokenRequest.Outcome outcome = requestToken(present, isAborted);
      if (!outcome.agreed()) {
        // A request that this node has cut says nothing about IBKR.
        return outcome.result().kind() == LoginResult.Kind.PAGE_NOT_LOADED
                && isAborted.getAsBoolean()
            ? LoginResult.of(LoginResult.Kind.ABANDONED, "The request for a token was cut short")
            : outcome.result();
      }
      conversation.progress("Opening the brokerage session");
      SessionReading reading = openFirstSession(present, !permit.yields(), conversation, isAborted);
      // A probe during the login must not delay the one that confirms the session.
      limits.allowStatusSoon(settings.gateway());
      if (permit.yields() && reading.state() == SessionState.COMPETING) {
        return LoginResult.of(LoginResult.Kind.SESSION_LEFT, reading.sentence());
      }
      return switch (reading.state()) {
        case ESTABLISHED, COMPETING ->
            LoginResult.of(
                LoginResult.Kind.SUBMITTED, "IBKR accepted the keys: " + reading.sentence());
        case LOGGED_OUT, NOT_ESTABLISHED, UNKNOWN ->
            LoginResult.of(
                    LoginResult.Kind.SESSION_NOT_OPENED,
                    "IBKR accepted the keys but opened no brokerage session: " + reading.sentence())
                .causedBy(
                    reading.state() == SessionState.UNKNOWN ? LoginCause.UNKNOWN : LoginCause.IBKR);
      };
    } catch (LoginAbandoned e) {
      present.calls().sign(Optional.empty());
      return LoginResult.of(LoginResult.Kind.ABANDONED, String.valueOf(e.getMessage()));
    }
  }

  /** Asks again after growing pauses while IBKR gives no clear answer. */
  private SessionReading openFirstSession(
      Running present, boolean compete, LoginConversation conversation, BooleanSupplier isAborted)
      throws LoginAbandoned {
    Countdown deadline = Countdown.of(settings.timings().login());
    for (Duration pause = RETRY_PAUSE; ; pause = pause.multipliedBy(2)) {
      conversation.checkEntitled();
      SessionReading reading = session.open(present.calls(), compete, isAborted);
      reading = session.awaitUp(present.calls(), reading, deadline, isAborted);
      if (reading.state() != SessionState.UNKNOWN || deadline.left().compareTo(pause) < 0) {
        return reading;
      }
      conversation.progress("Opening the brokerage session: " + reading.sentence());
      for (Countdown wait = Countdown.of(pause); !wait.isOver(); ) {
        if (isAborted.getAsBoolean() || !wait.pause(POLL_INTERVAL)) {
          return reading;
        }
      }
    }
  }

  @Override
  public GatewayStatus reopen(boolean compete) throws DriverException {
    AbortSignal.Work work = aborts.begin();
    Running present = requireRunning();
    if (!present.mayHoldSession()) {
      throw DriverException.transientError("There is no live session token, so a login is needed");
    }
    if (compete && !mayAct()) {
      throw DriverException.transientError("The lease has ended");
    }
    return session.reopen(
        present.calls(), compete, () -> work.isAborted() || (compete && !mayAct()));
  }

  @Override
  public void logout(Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    Optional<String> doubt =
        Optional.ofNullable(running.get())
            .filter(Running::mayHoldSession)
            .flatMap(present -> session.logOut(present.calls(), timeout.dividedBy(2)));
    fence(timeout);
    limits.awaitRoomForNextLeader(settings.gateway(), deadline);
    if (doubt.isPresent()) {
      throw DriverException.transientError(
          "IBKR did not confirm the logout ("
              + doubt.get()
              + "); the token was forgotten, and an unused session ends by itself");
    }
    LOG.info("Logged out gateway={}", settings.gateway());
  }

  /** What could act is in this process: the token, and the connections to IBKR. */
  @Override
  public void fence(Duration timeout) {
    aborts.abort();
    Optional.ofNullable(running.get()).ifPresent(this::end);
  }

  private void end(Running ending) {
    ending.end();
    var _ = running.compareAndSet(ending, null);
  }

  @Override
  public void kill() throws DriverException {
    end(requireRunning());
  }

  @Override
  public ImmutableList<Position> positions(BooleanSupplier mayGoOn) throws DriverException {
    return session.accounts().positions(requireRunning().calls()::bulk, isAborted(mayGoOn));
  }

  @Override
  public Orders orders(ImmutableSet<String> followed, BooleanSupplier mayGoOn)
      throws DriverException {
    return session.accounts().orders(requireRunning().calls()::bulk, followed, isAborted(mayGoOn));
  }

  @Override
  public ImmutableMap<String, String> cancel(
      ImmutableList<WorkingOrder> orders, BooleanSupplier mayGoOn) throws DriverException {
    return session.accounts().cancel(requireRunning().calls()::bulk, orders, isAborted(mayGoOn));
  }

  @Override
  public Executions executions(Instant since, BooleanSupplier mayGoOn) throws DriverException {
    return session.executions(requireRunning().calls(), since, isAborted(mayGoOn));
  }

  /** For work that begins now. */
  private BooleanSupplier isAborted(BooleanSupplier mayGoOn) {
    AbortSignal.Work work = aborts.begin();
    return () -> work.isAborted() || !mayGoOn.getAsBoolean();
  }

  /** The endpoint makes trading programs take turns with the daemon. */
  @Override
  public boolean listsOrders() {
    return settings.countOrders() != CountOrders.FALSE;
  }

  @Override
  public boolean listsOrdersLater() {
    return listsOrders() && !endpoint.isServing();
  }

  @Override
  public AccountReading account(BooleanSupplier mayGoOn) throws DriverException {
    return session.account(requireRunning().calls(), aborts.begin(), mayGoOn);
  }

  @Override
  public byte[] picture() throws DriverException {
    throw DriverException.permanentError(
        "The driver web-api has neither a program nor a login page, so there is nothing to see");
  }

  @Override
  public void close() {
    fence(Duration.ZERO);
    endpoint.close();
  }

  private Running requireRunning() throws DriverException {
    Running present = running.get();
    if (present == null) {
      throw DriverException.transientError(NOT_STARTED);
    }
    return present;
  }

  private String listening() {
    return "The endpoint is open on port " + settings.port() + ", logged out";
  }
}
