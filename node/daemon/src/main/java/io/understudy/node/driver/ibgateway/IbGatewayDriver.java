package io.understudy.node.driver.ibgateway;

import com.google.common.base.Suppliers;
import com.google.common.io.BaseEncoding;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.gateway.RestartDetail;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.ibgateway.IbGatewayHost.Running;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.WebServer;
import io.understudy.node.driver.twsapi.ApiSession;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.TwsGateway;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Debouncer;
import io.understudy.node.program.StartInputs;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.ProgramRestart;
import io.understudy.node.spi.ProgramWindows;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A brokerage session by way of IBKR's desktop program IB Gateway.
 *
 * <p>The program logs in and out by its windows, which an agent inside it operates for us. On a
 * standby it waits at its login form, where it holds no session. It is closed as an operator would
 * close it whenever there is time for that: a program that is merely killed was reported to keep
 * the user's session occupied at IBKR for hours.
 */
public final class IbGatewayDriver extends TwsGateway {
  private static final Logger LOG = LoggerFactory.getLogger(IbGatewayDriver.class);
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** IBKR's resets last up to some minutes, and the program comes back by itself. */
  private static final Duration OUTAGE_MAX = Duration.ofMinutes(5);

  /** While its login server is out of order too, a new program could do no better. */
  private static final Duration WEEKEND_MAX = Duration.ofHours(5);

  /** The form is seen for a moment when the program begins to log in by itself. */
  private static final Duration FORM_SETTLE = Duration.ofSeconds(3);

  /** The program was reported to need more than 10 s to close. */
  private static final Duration CLOSING_MAX = Duration.ofSeconds(30);

  private static final Duration FAILED_CLOSING = Duration.ofSeconds(3);

  /** The time to kill the program and its display, and to verify that they are gone. */
  private static final Duration KILL_MAX = Duration.ofMillis(400);

  /** The core asks for the login server right after a login, and the gate waits for the answer. */
  private static final Duration LOGIN_PROVES_SERVER = Duration.ofSeconds(1);

  private final IbGatewaySettings settings;
  private final InstantSource clock;
  private final LeaseGuard guard;
  private final GatewayFolder folder;
  private final Announcements announcements;
  private final IbGatewayHost host;
  private final Diagnosis diagnosis;
  private final OperatorWindows windows;
  private final NodeAddresses nodes;
  private final CompetingSessions competitors;
  private final ClockCheck clockCheck;
  private final LoginServer server;
  private final Supplier<Boolean> serverAway;
  private final AbortSignal aborts = new AbortSignal();
  private final Debouncer outage = new Debouncer(OUTAGE_MAX);
  private final Debouncer weekend = new Debouncer(WEEKEND_MAX);
  private final Debouncer closingTooLong = new Debouncer(CLOSING_MAX);
  private final Debouncer formReturned = new Debouncer(FORM_SETTLE);

  /** The epoch of the last login. */
  private volatile Epoch epoch = Epoch.NONE;

  /** Whether credentials were submitted to the program that runs now. */
  private volatile boolean mayHoldSession;

  /**
   * Whether a login has gone wrong in the program that runs now: the next login needs a new
   * program.
   */
  private volatile boolean used;

  /** When credentials were last submitted; a restart does not change it. */
  private volatile Instant wholeLogin = Instant.EPOCH;

  private volatile boolean ending;

  /** During a login, the windows do not prove that a session was lost or taken. */
  private volatile boolean loggingIn;

  /** Guarded by this object's lock. */
  private @Nullable SettingsKeeper keeper;

  /** Set only by the lane that starts the program. */
  private volatile @Nullable PictureSocket pictures;

  /**
   * @param guard tells the agent, too, how long this node may act
   * @param limits shared by all gateways of this node
   * @param orders counts those of the trading programs that pass the relay
   */
  public IbGatewayDriver(
      IbGatewaySettings settings,
      InstantSource clock,
      LeaseGuard guard,
      IbkrLimits limits,
      OrderWatch orders) {
    super(
        new ApiSession(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.port()),
            settings.timings().call()),
        orders,
        settings.readOnly(),
        "ib-gateway");
    this.settings = settings;
    this.clock = clock;
    this.guard = guard;
    this.folder = new GatewayFolder(settings.stateDirectory(), settings.gateway());
    this.announcements =
        new Announcements(folder, clock, () -> mayHoldSession && !loggingIn && !used);
    this.host = new IbGatewayHost(settings, folder, this::right, announcements);
    this.windows = new OperatorWindows(settings, folder, host, this::stage);
    this.diagnosis = new Diagnosis(folder.diagnosis());
    this.nodes = new NodeAddresses(settings.nodeAddresses());
    this.competitors = new CompetingSessions(settings.retakes(), nodes, folder::zone);
    this.server =
        new LoginServer(
            folder::loginServer,
            () ->
                settings
                    .clock()
                    .map(web -> new WebServer(settings.gateway(), web.source(), limits).apiReach())
                    .orElse(Reachability.UNKNOWN));
    // With a manual takeover the leader waits for its line: the program reconnects by itself.
    this.serverAway =
        Suppliers.memoizeWithExpiration(
            () -> settings.manualTakeover() ? server.fails() : server.disconnects(), REACH_EVERY);
    this.clockCheck = new ClockCheck(settings, clock, limits);
  }

  /** How to recognise the processes that a driver with these settings starts. */
  public static GatewayTraces traces(IbGatewaySettings settings) {
    GatewayFolder folder = new GatewayFolder(settings.stateDirectory(), settings.gateway());
    return new GatewayTraces(
        settings.gateway(),
        folder.markers().asList(),
        folder.pidFile(),
        settings.port(),
        Optional.of(folder.closing()));
  }

  /**
   * A picture of the windows of a gateway on this machine, from the daemon that runs it.
   *
   * @return a PNG, without the contents of fields
   */
  public static byte[] picture(Path stateDirectory, String gateway) throws DriverException {
    GatewayId id;
    try {
      id = new GatewayId(gateway);
    } catch (IllegalArgumentException e) {
      throw DriverException.permanentError(String.valueOf(e.getMessage()), e);
    }
    return PictureSocket.ask(new GatewayFolder(stateDirectory, id).pictures());
  }

  @Override
  public byte[] picture() throws DriverException {
    AgentLink.Reply reply =
        requireRunning()
            .agent()
            .ask(Countdown.of(settings.timings().call()), () -> false, "picture");
    if (!reply.done()) {
      throw DriverException.transientError("No picture could be taken: " + reply.text());
    }
    return BaseEncoding.base64().decode(reply.text());
  }

  @Override
  public Optional<ProgramWindows> windows() {
    return Optional.of(windows);
  }

  private InputRule.Stage stage() {
    if (!mayHoldSession || ending || used) {
      return InputRule.Stage.NO_SESSION;
    }
    return loggingIn && guard.permits(settings.gateway(), epoch)
        ? InputRule.Stage.PERMIT
        : InputRule.Stage.SESSION;
  }

  /** The program must be gone by the lease's end, so it closes as early as a fence begins. */
  private AgentLink.Right right() {
    Epoch current = epoch;
    Duration left = guard.left(settings.gateway());
    Duration act = left.minus(settings.timings().fence());
    return new AgentLink.Right(
        guard.permits(settings.gateway(), current) ? current.number() : 0,
        act.isNegative() ? Duration.ZERO : act,
        left);
  }

  /** A login follows, now or later, so a program that was logged in before is no use. */
  @Override
  public GatewayStatus start() throws DriverException {
    AbortSignal.Work work = aborts.begin();
    // A program that restarts logs in by itself, so that is for the login, which has a permit.
    if (restartToken(epoch).isEmpty()) {
      var _ = readyProgram(work);
    }
    return probe();
  }

  /**
   * Where a program that was logged in has left what it needs to go on after its daily restart;
   * empty if it ended otherwise, or if this node does not lead as it did then.
   */
  private Optional<String> restartToken(Epoch under) {
    boolean endedByItself =
        mayHoldSession
            && !ending
            && !used
            && host.running().filter(program -> !program.isAlive()).isPresent();
    return endedByItself && under.equals(epoch) && guard.permits(settings.gateway(), under)
        ? folder.restart()
        : Optional.empty();
  }

  @Override
  public Optional<ProgramRestart> restart() {
    return host.living()
        .map(program ->
            new EarlyRestart(program, keeper(program), folder.zone(), wholeLogin, clock));
  }

  private Running restarted(AbortSignal.Work work, String restart) throws DriverException {
    // Another login may have happened while the program was down.
    competitors.lost();
    api.close();
    nodes.refresh();
    var _ =
        host.end(
            Duration.ZERO,
            settings.timings().terminateGrace(),
            Countdown.of(settings.timings().start()));
    return host.restart(work, restart);
  }

  private Running startFresh(AbortSignal.Work work) throws DriverException {
    api.close();
    nodes.refresh();
    var _ =
        host.end(
            closing(settings.timings().reopen()),
            settings.timings().terminateGrace(),
            Countdown.of(settings.timings().start()));
    mayHoldSession = false;
    used = false;
    ending = false;
    Running started = host.start(work);
    if (pictures == null) {
      // Its directory is there only now.
      pictures = PictureSocket.open(folder.pictures(), settings.gateway(), this::picture);
    }
    return started;
  }

  /** How long the program may take to close by itself: without a session that is no use. */
  private Duration closing(Duration most) {
    return mayHoldSession ? most : Duration.ZERO;
  }

  /** A program that runs opens its port only after the login. */
  @Override
  public Optional<String> startInputs(boolean cold) throws DriverException {
    InstalledGateway installed =
        InstalledGateway.find(settings.program().directory(), settings.program().java());
    return Optional.of(
        installed.options()
            + StartInputs.stamp(
                /* withPort= */ true,
                settings.port(),
                installed.directory().resolve("jars"),
                installed.java(),
                settings.program().display()));
  }

  @Override
  public void trial() throws DriverException {
    BrokerClock.requireNone(clockCheck.objection());
  }

  // ---- probing

  @Override
  public GatewayStatus probe() {
    GatewayStatus seen = probeProgram();
    api.versionWarning().ifPresent(words -> announcements.warn(Deadline.VERSION, words));
    return withConnectionTrouble(seen)
        .withBrokerClockOffset(clockCheck.offset())
        .with(checkSettings(seen))
        .with(announcements.report())
        .withOpenWindow(windows.holdingOrders());
  }

  private SettingsCheck checkSettings(GatewayStatus seen) {
    Optional<SettingsKeeper> present = host.running().map(this::keeper);
    if (present.isEmpty() || seen.harmless()) {
      return SettingsCheck.AGREES;
    }
    if (seen.usable()) {
      present.get().retry(epoch);
    }
    return present.get().check();
  }

  private synchronized SettingsKeeper keeper(Running program) {
    if (keeper == null || !keeper.keeps(program.agent())) {
      keeper = new SettingsKeeper(settings, folder, program.agent(), api);
    }
    return keeper;
  }

  @Override
  public Reachability reach() {
    return server.reach();
  }

  private GatewayStatus probeProgram() {
    Optional<Running> present = host.running();
    if (present.isEmpty()) {
      return host.hasOrphan()
          ? GatewayStatus.of(
              ProcessState.UNKNOWN,
              SessionState.UNKNOWN,
              "An IB Gateway from the daemon's previous run is still running")
          : GatewayStatus.of(
              ProcessState.STOPPED, SessionState.LOGGED_OUT, "IB Gateway is not started");
    }
    Running program = present.get();
    if (!program.isAlive()) {
      return GatewayStatus.of(
          ProcessState.STOPPED,
          SessionState.LOGGED_OUT,
          restartToken(epoch).isPresent()
              ? RestartDetail.ENDED
              : "IB Gateway ended with "
                  + program.process().exitCode().orElse(-1)
                  + program.process().lastWords());
    }
    if (closesToRestart(program)) {
      return GatewayStatus.of(ProcessState.LISTENING, SessionState.UNKNOWN, RestartDetail.CLOSING);
    }
    if (!program.agent().isAlive()) {
      return starting("IB Gateway is running, but its windows do not respond");
    }
    if (!mayHoldSession && announcements.isRefused()) {
      // The next start ends it, and fails with the same words.
      return GatewayStatus.of(ProcessState.UNKNOWN, SessionState.LOGGED_OUT, Announcements.REFUSAL);
    }
    if (!mayHoldSession) {
      return program.agent().find(ShownWindow.Kind.LOGIN_FORM).isPresent()
          ? GatewayStatus.of(
              ProcessState.LISTENING, SessionState.LOGGED_OUT, "IB Gateway waits at its login form")
          : starting("IB Gateway shows no login form" + shows(program));
    }
    if (ending) {
      return GatewayStatus.of(
          ProcessState.LISTENING, SessionState.UNKNOWN, "The session is being ended");
    }
    if (loggingIn) {
      return GatewayStatus.of(
          ProcessState.LISTENING,
          SessionState.UNKNOWN,
          "IB Gateway is logging in" + shows(program));
    }
    return session(program);
  }

  /**
   * The API is silent while the program closes. Replacing it as if it hung would lose its token.
   */
  private boolean closesToRestart(Running program) {
    boolean closes =
        mayHoldSession
            && !ending
            && !loggingIn
            && (program.agent().find(ShownWindow.Kind.SHUTDOWN_PROGRESS).isPresent()
                || folder.restart().isPresent());
    return !closingTooLong.is(closes) && closes;
  }

  private GatewayStatus starting(String sentence) {
    return GatewayStatus.of(
        ProcessState.STARTING,
        mayHoldSession ? SessionState.UNKNOWN : SessionState.LOGGED_OUT,
        sentence);
  }

  private GatewayStatus session(Running program) {
    Optional<ShownWindow> rival = program.agent().find(ShownWindow.Kind.EXISTING_SESSION);
    if (rival.isPresent()) {
      return GatewayStatus.of(
          ProcessState.LISTENING,
          SessionState.COMPETING,
          "IBKR asks who keeps the session: "
              + competitors.sentence(competitors.read(rival.get())));
    }
    if (program.agent().find(ShownWindow.Kind.RELOGIN).isPresent()) {
      competitors.lost();
      return GatewayStatus.of(
          ProcessState.LISTENING,
          SessionState.NOT_ESTABLISHED,
          "IB Gateway has lost its session: the connection broke, or another login took it");
    }
    boolean atForm =
        program.agent().newest().filter(it -> it.kind() == ShownWindow.Kind.LOGIN_FORM).isPresent();
    if (formReturned.is(atForm)) {
      return GatewayStatus.of(
          ProcessState.LISTENING, SessionState.LOGGED_OUT, "IB Gateway is back at its login form");
    }
    ApiSession.Health health = api.probe();
    if (!health.answers()) {
      return starting(health.sentence() + shows(program));
    }
    boolean tooLong = weekend.is(!health.connected());
    if (outage.is(!health.connected() && (tooLong || !serverAway.get()))) {
      return GatewayStatus.of(
          ProcessState.LISTENING,
          SessionState.NOT_ESTABLISHED,
          "IB Gateway has had no connection to IBKR for " + OUTAGE_MAX.toMinutes() + " minutes");
    }
    return GatewayStatus.of(
        ProcessState.LISTENING,
        health.connected() ? SessionState.ESTABLISHED : SessionState.UNKNOWN,
        health.sentence()
            + (program.agent().find(ShownWindow.Kind.APP_LOCKED).isPresent()
                ? "; its windows are locked until the next login"
                : ""));
  }

  private static String shows(Running program) {
    return program
        .agent()
        .newest()
        .filter(window -> window.kind() != ShownWindow.Kind.MAIN)
        .map(window -> "; it shows " + window.words())
        .orElse("");
  }

  // ---- logging in

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    AbortSignal.Work work = aborts.begin();
    Optional<String> restart = restartToken(permit.epoch());
    epoch = permit.epoch();
    loggingIn = true;
    try {
      conversation.checkEntitled();
      // A program that continues its session needs no code.
      Optional<LoginResult> objection =
          restart.isPresent() ? server.objection() : serverOrClockObjection();
      if (objection.isPresent()) {
        return objection.get();
      }
      Running program = restart.isPresent() ? restarted(work, restart.get()) : readyProgram(work);
      return login(permit, program, restart.isPresent(), conversation, work);
    } catch (DriverException e) {
      return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, e.getMessage());
    } catch (LoginConversation.LoginAbandoned e) {
      return LoginResult.of(LoginResult.Kind.ABANDONED, String.valueOf(e.getMessage()));
    } finally {
      loggingIn = false;
    }
  }

  /** Each check waits for another server of IBKR, so they run side by side. */
  private Optional<LoginResult> serverOrClockObjection() {
    CompletableFuture<Optional<LoginResult>> clockChecked =
        CompletableFuture.supplyAsync(
            clockCheck::objection, Thread.ofVirtual().name("clock-" + settings.gateway())::start);
    Optional<LoginResult> serverObjection = server.objection();
    Optional<LoginResult> clockObjection = clockChecked.join();
    return serverObjection.or(() -> clockObjection);
  }

  private LoginResult login(
      LoginPermit permit,
      Running program,
      boolean restarted,
      LoginConversation conversation,
      AbortSignal.Work work) {
    LOG.info(
        "Began login gateway={} attempt={} epoch={}",
        settings.gateway(),
        permit.attemptId(),
        permit.epoch());
    api.close();
    api.forgetNotice();
    competitors.loggingIn(permit.epoch(), permit.yields());
    LoginResult result =
        new GatewayLogin(
                settings,
                program,
                api,
                keeper(program),
                conversation,
                work,
                permit.epoch(),
                clock,
                restarted,
                folder.hasPort(settings.port()),
                competitors,
                windows::isViewed,
                this::submitting)
            .run(clockCheck);
    if (result.reportsSuccess()) {
      // The login's connection has a limit that is too short for long lists.
      api.close();
      competitors.loggedIn(permit.epoch(), api.time(clock));
      keeper(program).confirm();
      folder.keepPort(settings.port());
      folder.forgetRestart();
      server.acceptedLogin(LOGIN_PROVES_SERVER);
      return result;
    }
    if (result.kind() == LoginResult.Kind.LOCKED_OUT) {
      announcements.lockedOut();
    }
    used = true;
    boolean crashed = result.cause() == LoginCause.UNKNOWN && !program.isAlive();
    LoginResult caused = crashed ? result.causedBy(LoginCause.NODE) : result;
    LoginResult described = work.isAborted() ? result : describe(program, caused);
    if (mayHoldSession) {
      endFailed();
    }
    return described;
  }

  private void submitting() {
    mayHoldSession = true;
    wholeLogin = clock.instant();
    announcements.submitting();
  }

  private LoginResult describe(Running program, LoginResult result) {
    return switch (result.kind()) {
      case NO_ANSWER, FORM_RETURNED, MESSAGES_UNREAD, PAGE_UNRECOGNISED, FACTOR_UNSUPPORTED ->
          result.withDetail(
              result.detail()
                  + api.lastNotice().orElse("")
                  + diagnosis
                      .keep(program.agent(), result.detail(), clock.instant())
                      .map(kept -> "; diagnostics saved to " + kept)
                      .orElse(""));
      default -> result;
    };
  }

  /**
   * A program that was refused was reported to go on by itself, which prolongs IBKR's lock. The
   * next start would replace it anyway.
   */
  private void endFailed() {
    api.close();
    try {
      var _ =
          host.end(
              FAILED_CLOSING,
              settings.timings().terminateGrace(),
              Countdown.of(FAILED_CLOSING.multipliedBy(2)));
      forget();
    } catch (DriverException e) {
      LOG.warn(
          "Could not end IB Gateway after a failed login gateway={} reason=\"{}\"",
          settings.gateway(),
          e.getMessage());
    }
  }

  /**
   * Each run of the program gets one login, because the remains of an earlier login could
   * interfere.
   */
  private Running readyProgram(AbortSignal.Work work) throws DriverException {
    Optional<Running> present =
        host.living()
            .filter(program ->
                program.agent().isAlive()
                    && !announcements.isRefused()
                    && program.agent().find(ShownWindow.Kind.LOGIN_FORM).isPresent());
    return present.isPresent() && !mayHoldSession && !used ? present.get() : startFresh(work);
  }

  @Override
  public GatewayStatus reopen(boolean compete) throws DriverException {
    AbortSignal.Work work = aborts.begin();
    Running program = requireRunning();
    Countdown deadline = Countdown.of(settings.timings().reopen());
    Optional<ShownWindow> answered = Optional.empty();
    while (!deadline.isOver() && !work.isAborted()) {
      Optional<ShownWindow> question =
          Stream.of(ShownWindow.Kind.RELOGIN, ShownWindow.Kind.EXISTING_SESSION)
              .flatMap(kind -> program.agent().find(kind).stream())
              .findFirst();
      if (question.isPresent()) {
        if (!compete && question.get().kind() == ShownWindow.Kind.RELOGIN) {
          throw DriverException.permanentError(
              "IB Gateway has lost its session, and only a login shows whether another one has it");
        }
        if (!compete) {
          return probe();
        }
        // It stays for a moment, and a second click would begin a second login.
        if (!question.equals(answered)) {
          choose(program, deadline, work, question.get().kind());
          answered = question;
        }
      } else if (ShownWindow.FACTORS.stream()
          .anyMatch(kind -> program.agent().find(kind).isPresent())) {
        throw DriverException.transientError(
            "IB Gateway wants the second factor again, so a login is needed");
      }
      GatewayStatus status = probe();
      if (status.usable()) {
        return status;
      }
      if (!deadline.pause(PAUSE)) {
        break;
      }
    }
    throw DriverException.transientError(
        "IB Gateway did not get its session back within "
            + settings.timings().reopen().toSeconds()
            + " s"
            + shows(program));
  }

  private void choose(
      Running program, Countdown deadline, AbortSignal.Work work, ShownWindow.Kind kind)
      throws DriverException {
    String choice = kind == ShownWindow.Kind.RELOGIN ? "relogin" : "continue";
    AgentLink.Reply reply =
        program
            .agent()
            .ask(deadline, work::isAborted, "choose", epoch.toString(), kind.word(), choice);
    if (!reply.done() && program.agent().find(kind).isPresent()) {
      throw DriverException.transientError(reply.text());
    }
  }

  // ---- stopping

  @Override
  public void logout(Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    ending = true;
    api.close();
    // The rest is for the signals, and for the display.
    Duration closing = timeout.minus(settings.timings().terminateGrace().multipliedBy(2));
    boolean held = mayHoldSession;
    boolean closed = host.end(closing(closing), settings.timings().terminateGrace(), deadline);
    forget();
    if (held && !closed) {
      throw DriverException.transientError(
          "IB Gateway did not close by itself within "
              + closing.toSeconds()
              + " s and was ended: IBKR may keep the session for a while (a login on IBKR Mobile"
              + " ends it)");
    }
    LOG.info("Logged out gateway={}", settings.gateway());
  }

  @Override
  public void fence(Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    ending = true;
    aborts.abort();
    api.close();
    if (mayHoldSession) {
      // All of the time but what a kill takes: only a program that closes ends its session.
      Duration third = timeout.dividedBy(3);
      Duration killing = third.compareTo(KILL_MAX) < 0 ? third : KILL_MAX;
      var _ = host.end(timeout.minus(killing), Duration.ZERO, deadline);
    } else {
      var _ = host.end(Duration.ZERO, settings.timings().terminateGrace(), deadline);
    }
    forget();
  }

  private void forget() {
    mayHoldSession = false;
    used = false;
    ending = false;
  }

  @Override
  public void kill() throws DriverException {
    requireRunning().process().kill();
  }

  @Override
  public void close() {
    aborts.abort();
    api.close();
    PictureSocket open = pictures;
    if (open != null) {
      open.close();
    }
  }

  private Running requireRunning() throws DriverException {
    return host.living()
        .orElseThrow(() -> DriverException.transientError("IB Gateway is not running"));
  }
}
