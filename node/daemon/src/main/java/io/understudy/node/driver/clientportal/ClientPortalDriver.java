package io.understudy.node.driver.clientportal;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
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
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.driver.clientportal.ClientPortalHost.Running;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Timings;
import io.understudy.node.driver.endpoint.Endpoint;
import io.understudy.node.driver.endpoint.Upstream;
import io.understudy.node.driver.rest.Accounts;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Pace;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.node.driver.rest.SessionReading;
import io.understudy.node.driver.rest.WebServer;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.program.StartInputs;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LoginConversation;
import io.understudy.settings.gateway.CountOrders;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a brokerage session through IBKR's Client Portal Gateway.
 *
 * <p>IBKR is called only while a login made by this driver may still be valid, except for the login
 * page that is kept open for the next one; probing a warm standby stays on the machine. A logout
 * alone is not a fence, since the program opens the brokerage session again by itself when one of
 * its own calls fails: its cookies are cleared and the process is ended each time.
 */
public final class ClientPortalDriver implements GatewayDriver {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPortalDriver.class);
  private static final Duration CLEAR_MAX = Duration.ofMillis(500);

  /** The program's {@code auth-delay} began up to this long before the login returned. */
  private static final Duration OPENING_EARLY = Duration.ofSeconds(1);

  /** For how long after the {@code auth-delay} the session is expected at any moment. */
  private static final Duration OPENING_LATE = Duration.ofSeconds(1);

  /**
   * The program's own request for the session always displaces another one. After a login that
   * yields it comes this late, so that there is time to ask first, and to end the program.
   */
  private static final Duration AUTH_DELAY_TO_YIELD = Duration.ofSeconds(30);

  /** The time in which the program is expected to open the brokerage session. */
  private record Opening(Countdown untilStart, Countdown untilEnd) {
    static Opening after(Duration delay) {
      return new Opening(
          Countdown.of(delay.minus(OPENING_EARLY)), Countdown.of(delay.plus(OPENING_LATE)));
    }

    boolean isNow() {
      return untilStart.isOver() && !untilEnd.isOver();
    }
  }

  private final ClientPortalSettings settings;
  private final Timings timings;
  private final Turns turns;
  private final IbkrLimits limits;
  private final ClientPortalHost host;
  private final AbortSignal aborts = new AbortSignal();
  private final BrowserLogin logins;
  private final Endpoint endpoint;
  private final Pace validations;
  private final RestSession session;

  /** Whether credentials were submitted to the present program. */
  private volatile boolean mayHoldSession;

  /** Whether the brokerage session was up since the last login. */
  private volatile boolean wasEstablished;

  /** Whether the last login was submitted and never answered: the program may be stuck. */
  private volatile boolean unanswered;

  /** Whether IBKR has ended the last login, or failed in it. */
  private volatile boolean signedOff;

  /** Whether the program did not answer its last local call. It then says nothing about IBKR. */
  private volatile boolean hangs;

  /** Present if the last login succeeded. */
  private volatile Optional<Opening> opening = Optional.empty();

  /** Whether the session is being ended, so that nothing may keep it alive. */
  private volatile boolean ending;

  /**
   * @param turns shared by all gateways of this node
   * @param limits shared by all gateways of this node
   * @param endpoint for trading programs; closed with this driver
   */
  public ClientPortalDriver(
      ClientPortalSettings settings,
      InstantSource clock,
      Turns turns,
      IbkrLimits limits,
      Endpoint endpoint) {
    this.settings = settings;
    this.turns = turns;
    this.limits = limits;
    this.endpoint = endpoint;
    this.timings = settings.timings();
    RunDirectory directory = new RunDirectory(settings);
    this.host = new ClientPortalHost(settings, directory, limits);
    this.session =
        new RestSession(
            new RestSession.Timings(timings.call(), timings.reopen(), timings.tickleEvery()),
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
    this.logins = new BrowserLogin(settings, directory, clock, session.brokerClock(), turns);
    this.validations = new Pace(timings.validateEvery());
    endpoint.attach(host::shownCertificate, this::upstream);
  }

  private Optional<Upstream> upstream() {
    return alive().filter(_ -> !ending).map(gateway -> new ProgramUpstream(gateway.calls()));
  }

  /** Describes how to recognise the processes that a driver with these settings starts. */
  public static GatewayTraces traces(ClientPortalSettings settings) {
    RunDirectory directory = new RunDirectory(settings);
    return new GatewayTraces(
        settings.gateway(),
        ImmutableList.of(
            OwnProcesses.marker(directory.base()), OwnProcesses.browserMarker(directory.base())),
        directory.pidFile(),
        settings.port(),
        Optional.empty());
  }

  /**
   * It includes the browser's start, and the pause after the typing. A login counts as failed if
   * its node is lost meanwhile, so the slow part comes before the permit.
   */
  @Override
  public GatewayStatus start() throws DriverException {
    AbortSignal.Work work = aborts.begin();
    Optional<Running> present = alive();
    if (present.isPresent()) {
      // With cookies that IBKR still takes, the page would open a session without a permit.
      boolean stale = mayHoldSession && signedOff;
      if (answers(present.get()) && (!stale || cleared(present.get(), timings.localCall()))) {
        if (!mayHoldSession || stale) {
          logins.keepReady(present.get(), work);
        }
        GatewayStatus status = probe();
        logins.awaitReady(work);
        return status;
      }
      LOG.warn(
          "Ending a gateway program that does not answer gateway={} pid={} port={}",
          settings.gateway(),
          present.get().process().pid(),
          settings.port());
    }
    restartProgram(work, settings.upstream().authDelay());
    logins.awaitReady(work);
    return session.status(ProcessState.LISTENING, SessionState.LOGGED_OUT, listeningSentence());
  }

  private void restartProgram(AbortSignal.Work work, Duration authDelay) throws DriverException {
    host.end(Countdown.of(timings.start()));
    mayHoldSession = false;
    ending = false;
    unanswered = false;
    hangs = false;
    logins.prepare();
    // Made before the turn, which other gateways wait for.
    var _ = host.certificate(work);
    try (Turns.Turn _ = turns.toStart(work, timings.start())) {
      logins.keepReady(host.start(work, authDelay), work);
    }
  }

  @Override
  public Optional<String> startInputs(boolean cold) {
    Path program = settings.program().directory();
    return Optional.of(
        StartInputs.stamp(
            cold,
            settings.port(),
            program.resolve("dist"),
            program.resolve("build/lib/runtime"),
            settings.program().java(),
            settings.browser().binary(),
            settings.browser().driver()));
  }

  @Override
  public void trial() throws DriverException {
    if (settings.secondFactor() == SecondFactorKind.TOTP) {
      BrokerClock.requireNone(session.brokerClock().objection(ibkr(), settings.clockSkewMax()));
    }
    if (logins.needsTrial()) {
      AbortSignal.Work work = aborts.begin();
      logins.tryBrowser(host.certificate(work), work);
    }
  }

  @Override
  public GatewayStatus probe() {
    return probeProgram().with(host.report());
  }

  private GatewayStatus probeProgram() {
    Optional<Running> present = host.running();
    if (present.isEmpty()) {
      return host.hasOrphan()
          ? session.status(
              ProcessState.UNKNOWN,
              SessionState.UNKNOWN,
              "A gateway program of the daemon's previous run still runs")
          : session.status(
              ProcessState.STOPPED, SessionState.LOGGED_OUT, "The gateway program is not started");
    }
    Running gateway = present.get();
    if (!gateway.process().isAlive()) {
      return session.status(
          ProcessState.STOPPED,
          SessionState.LOGGED_OUT,
          "The gateway program ended with "
              + gateway.process().exitCode().orElse(-1)
              + gateway.process().lastWords());
    }
    if (!answers(gateway)) {
      return session.status(
          ProcessState.STARTING,
          mayHoldSession ? SessionState.UNKNOWN : SessionState.LOGGED_OUT,
          "The gateway program runs and does not answer on port " + settings.port());
    }
    if (!mayHoldSession) {
      session.probeAddress(gateway.calls());
      return session.status(ProcessState.LISTENING, SessionState.LOGGED_OUT, listeningSentence());
    }
    if (ending) {
      return session.status(
          ProcessState.LISTENING, SessionState.UNKNOWN, "The session is being ended");
    }
    return askSession(gateway);
  }

  private boolean answers(Running gateway) {
    boolean answered = gateway.calls().get("/", timings.localCall()) instanceof Reply.Answered;
    hangs = !answered;
    return answered;
  }

  @Override
  public Reachability reach() {
    return alive()
        .filter(_ -> !ending && !hangs)
        .map(this::reachThrough)
        .orElse(Reachability.UNKNOWN);
  }

  /** The login page is a second sign: other servers than the API's may fail. */
  private Reachability reachThrough(Running gateway) {
    GatewayCalls calls = gateway.calls();
    Reachability api = session.reach(calls);
    // The program may have begun to hang since the last probe.
    if (api == Reachability.UNREACHABLE && !answers(gateway)) {
      return Reachability.UNKNOWN;
    }
    boolean pageFails =
        api == Reachability.UP
            && calls.awaitTurn(LoginPageLoader.PATH, () -> ending).isEmpty()
            && ibkr().fails(LoginPageLoader.PATH);
    return pageFails ? Reachability.OUTAGE : api;
  }

  private WebServer ibkr() {
    return new WebServer(settings.gateway(), URI.create(settings.upstream().host()), limits);
  }

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    AbortSignal.Work work = aborts.begin();
    Optional<LoginResult> obstacle = session.loginObstacle();
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    Duration authDelay = permit.yields() ? AUTH_DELAY_TO_YIELD : settings.upstream().authDelay();
    if (unanswered) {
      LOG.warn(
          "Restarting the gateway program after a login without an answer gateway={}",
          settings.gateway());
    }
    if (unanswered || permit.yields()) {
      try {
        restartProgram(work, authDelay);
      } catch (DriverException e) {
        return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, String.valueOf(e.getMessage()));
      }
    }
    Optional<Running> present = alive();
    if (present.isEmpty()) {
      return LoginResult.of(
          LoginResult.Kind.LOCAL_FAILURE,
          "The gateway program is not running, so no login is possible");
    }
    wasEstablished = false;
    session.beginLogin();
    LOG.info(
        "Began login gateway={} attempt={} epoch={}",
        settings.gateway(),
        permit.attemptId(),
        permit.epoch());
    LoginResult result =
        logins.run(
            present.get(),
            conversation,
            work,
            () -> {
              mayHoldSession = true;
              // The gateway program makes its own calls as soon as the page is done.
              limits.loginGoesOn(settings.gateway());
            });
    opening = Optional.of(Opening.after(authDelay)).filter(_ -> result.reportsSuccess());
    signedOff = result.kind() == LoginResult.Kind.SERVER_FAULT;
    unanswered =
        result.kind() == LoginResult.Kind.NO_ANSWER
            || result.kind() == LoginResult.Kind.FORM_RETURNED;
    if (!result.reportsSuccess()) {
      return work.isAborted() || present.get().process().isAlive() ? result : afterExit(result);
    }
    return permit.yields() ? askFirst(present.get(), work, result) : result;
  }

  /** The page reaches IBKR through the program, so it takes the program's end for an outage. */
  private static LoginResult afterExit(LoginResult result) {
    return result.cause() == LoginCause.OWNER
        ? result
        : result.withDetail("The gateway program ended during the login").causedBy(LoginCause.NODE);
  }

  /** Without a clear answer the program ends too, or it would take the session by itself. */
  private LoginResult askFirst(Running gateway, AbortSignal.Work work, LoginResult success) {
    // A call that leaves later could outlast the program's patience.
    Countdown inTime = Countdown.of(AUTH_DELAY_TO_YIELD.minus(timings.call()).minusSeconds(3));
    SessionReading reading = session.open(gateway.calls(), /* compete= */ false, work::isAborted);
    if (reading.state() == SessionState.UNKNOWN && !inTime.isOver()) {
      // If only the answer was lost, the session is ours, and must not be left behind.
      reading =
          session.open(
              gateway.calls(), /* compete= */ false, () -> work.isAborted() || inTime.isOver());
    }
    if (reading.state() != SessionState.COMPETING && reading.state() != SessionState.UNKNOWN) {
      return success;
    }
    // The core ends it only after a write, which may take longer than the program waits.
    gateway.process().kill();
    String doubt = reading.state() == SessionState.UNKNOWN ? "as far as is known; " : "";
    return LoginResult.of(LoginResult.Kind.SESSION_LEFT, doubt + reading.sentence());
  }

  @Override
  public GatewayStatus reopen(boolean compete) throws DriverException {
    AbortSignal.Work work = aborts.begin();
    return session.reopen(requireRunning().calls(), compete, work::isAborted);
  }

  @Override
  public void logout(Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    ending = true;
    logins.cutShort();
    Optional<String> doubt =
        alive()
            .flatMap(gateway -> {
              gateway.calls().cutWaiting();
              // Half of the time is left for ending the program.
              Duration timeLimit =
                  Comparators.min(deadline.left().dividedBy(2), timings.logoutCall());
              Optional<String> unconfirmed =
                  mayHoldSession ? session.logOut(gateway.calls(), timeLimit) : Optional.empty();
              clear(gateway, deadline);
              if (mayHoldSession && unconfirmed.isEmpty()) {
                // It has nothing left to save, and the next leader waits for its end.
                gateway.process().kill();
              }
              return unconfirmed;
            });
    host.end(deadline);
    mayHoldSession = false;
    ending = false;
    limits.awaitRoomForNextLeader(settings.gateway(), deadline);
    if (doubt.isPresent()) {
      throw DriverException.transientError(
          "IBKR did not confirm the logout ("
              + doubt.get()
              + "); the gateway program was cleared and ended");
    }
    LOG.info("Logged out gateway={}", settings.gateway());
  }

  @Override
  public void fence(Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    ending = true;
    aborts.abort();
    logins.cutShort();
    alive()
        .ifPresent(gateway -> {
          gateway.calls().cutWaiting();
          // The process is ended next anyway; its cookies go first in case that takes long.
          clear(gateway, deadline);
        });
    host.end(deadline);
    mayHoldSession = false;
    ending = false;
  }

  @Override
  public void kill() throws DriverException {
    requireRunning().process().kill();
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

  /** Not behind a shut gate, which would wait five to ten seconds for a new session's list. */
  @Override
  public boolean listsOrders() {
    return settings.countOrders() != CountOrders.FALSE && endpoint.isServing();
  }

  @Override
  public AccountReading account(BooleanSupplier mayGoOn) throws DriverException {
    return session.account(
        requireRunning().calls(), aborts.begin(), () -> !ending && mayGoOn.getAsBoolean());
  }

  @Override
  public byte[] picture() throws DriverException {
    return logins.picture();
  }

  @Override
  public void close() {
    aborts.abort();
    host.running().ifPresent(gateway -> gateway.calls().close());
    logins.close();
    endpoint.close();
  }

  private GatewayStatus askSession(Running gateway) {
    SessionReading reading = session.ask(gateway.calls());
    while (reading.state() == SessionState.NOT_ESTABLISHED && expectsSession()) {
      // The gate waits for this session, and the next probe would notice it up to a second late.
      limits.allowStatusSoon(settings.gateway());
      reading = session.ask(gateway.calls());
    }
    if (reading.state() == SessionState.ESTABLISHED) {
      wasEstablished = true;
      unanswered = false;
      if (!endpoint.isInUse() && validations.isDue()) {
        // Keeps the single sign-on alive. IBKR allows it once a minute, and programs go first.
        endpoint.validated(gateway.calls().get(RestSession.VALIDATE, timings.call()));
      }
    } else if (reading.mayBeLoggedOut() && wasEstablished) {
      reading = reading.with(gateway.calls().get(RestSession.VALIDATE, timings.call()));
    }
    if (reading.state() != SessionState.UNKNOWN) {
      signedOff = reading.state() == SessionState.LOGGED_OUT;
    }
    return session.status(reading);
  }

  private boolean expectsSession() {
    return !wasEstablished && !ending && opening.filter(Opening::isNow).isPresent();
  }

  /** Clears the program's cookies: a local call, answered in milliseconds by a healthy program. */
  private static void clear(Running gateway, Countdown deadline) {
    Duration third = deadline.left().dividedBy(3);
    var _ = cleared(gateway, Comparators.min(third, CLEAR_MAX));
  }

  private static boolean cleared(Running gateway, Duration timeout) {
    return gateway.calls().get("/clear", timeout) instanceof Reply.Answered;
  }

  private Optional<Running> alive() {
    return host.running().filter(gateway -> gateway.process().isAlive());
  }

  private Running requireRunning() throws DriverException {
    return alive()
        .orElseThrow(() -> DriverException.transientError("The gateway program is not running"));
  }

  private String listeningSentence() {
    return "The gateway program listens on port " + settings.port() + ", logged out";
  }
}
