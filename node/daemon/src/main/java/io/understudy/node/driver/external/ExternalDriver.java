package io.understudy.node.driver.external;

import static io.understudy.settings.gateway.GatewayKeys.EXTERNAL_INSTALL_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.LOGIN_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.START_TIMEOUT;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.gateway.RestartDetail;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.driver.engine.OwnerActions;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.WebServer;
import io.understudy.node.driver.twsapi.ApiSession;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.driver.twsapi.TwsClient;
import io.understudy.node.driver.twsapi.TwsGateway;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.LocalPort;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.api.RunStatus.Activity;
import io.understudy.node.supervisor.api.RunStatus.Condition;
import io.understudy.settings.gateway.Key;
import io.understudy.settings.gateway.Tool;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A brokerage session by way of the user's own IB Gateway. Its tool logs in whenever it runs, so a
 * start of the gateway is the login, and a standby runs nothing.
 *
 * <p>The tool may try again by itself, and a refused password cannot be seen from here. So a
 * gateway without a session is stopped after a fixed time, and the core counts all that it could
 * submit.
 */
public final class ExternalDriver extends TwsGateway {
  private static final Logger LOG = LoggerFactory.getLogger(ExternalDriver.class);
  private static final String DRIVER = "external";
  private static final String ENDED = "The gateway has ended without a session";
  private static final Duration CALL = Duration.ofSeconds(5);
  private static final Duration LOGIN_CALL = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration HOLD_EVERY = Duration.ofMillis(500);
  private static final Duration HOLD_PAUSE_MIN = Duration.ofMillis(10);
  private static final Duration PROJECT_EVERY = Duration.ofSeconds(15);

  private static final Duration CLOSING_MAX = Duration.ofSeconds(20);

  private static final Duration SETTLING = Duration.ofMinutes(1);

  /** In the quickest real log, IB Gateway needed 4 s from its start to a submission. */
  private static final Duration TOO_SHORT_TO_SUBMIT = Duration.ofSeconds(3);

  /** A tool that ends sooner has not waited for a person. */
  private static final Duration WAIT_FOR_A_TAP_MIN = Duration.ofMinutes(1);

  /** For a gateway that has no session to end. */
  private static final Duration SHORT_STOP = Duration.ofSeconds(4);

  /** The core asks for IBKR right after a login, and the gate waits for the answer. */
  private static final Duration LOGIN_PROVES_IBKR = Duration.ofSeconds(1);

  /** Long enough for a probe to find the gateway ended, which shuts the relay. */
  private static final Duration PORT_LENT = Duration.ofSeconds(3);

  private enum Run {
    NONE,
    /** Nothing runs, and a start could succeed. */
    READY,
    LOGGING_IN,
    LOGGED_IN
  }

  private final ExternalSettings settings;
  private final LeaseGuard guard;
  private final Duration closingMax;
  private final WebServer ibkr;
  private final SupervisorClient supervisor;
  private final AbortSignal aborts = new AbortSignal();
  private final AtomicReference<Run> run = new AtomicReference<>(Run.NONE);
  private final AtomicInteger logouts = new AtomicInteger();
  private final Thread holder;
  private final Thread projectReader;

  /** A fence must come after a start that is on its way. */
  private final Object starting = new Object();

  /** The probe has delayed a login since IBKR was last seen. It may be wrong, so once is enough. */
  private final AtomicBoolean objected = new AtomicBoolean();

  /** How the tool failed to get its session back, until a login was charged for that. */
  private final AtomicReference<@Nullable LoginResult> failedByItself = new AtomicReference<>();

  private volatile Countdown proven = Countdown.of(Duration.ZERO);

  /** Runs while the API of a gateway that was logged in does not answer. */
  private volatile @Nullable Countdown silence;

  /** How long that silence had lasted when a command of the owner's was first seen. */
  private volatile @Nullable Duration silentBeforeOwner;

  private volatile boolean readOnlyAgrees;
  private volatile Optional<String> project = Optional.empty();

  /** Runs while the tool may still change the gateway's settings. */
  private volatile Countdown settling = Countdown.of(Duration.ZERO);

  /**
   * @param guard tells the supervisor, too, how long the gateway may run
   * @param limits shared by all gateways of this node
   * @param orders counts those of the trading programs that pass the relay
   */
  public ExternalDriver(
      ExternalSettings settings, LeaseGuard guard, IbkrLimits limits, OrderWatch orders) {
    this(settings, guard, limits, orders, CLOSING_MAX);
  }

  ExternalDriver(
      ExternalSettings settings,
      LeaseGuard guard,
      IbkrLimits limits,
      OrderWatch orders,
      Duration closingMax) {
    super(new ApiSession(settings.api(), CALL), orders, settings.readOnly(), DRIVER);
    this.settings = settings;
    this.guard = guard;
    this.closingMax = closingMax;
    this.ibkr = new WebServer(settings.gateway(), settings.upstream(), limits);
    this.supervisor = new SupervisorClient(settings.socket());
    this.holder = Thread.ofPlatform().daemon().name("hold-" + settings.gateway()).start(this::hold);
    this.projectReader =
        Thread.ofVirtual().name("project-" + settings.gateway()).start(this::readProject);
  }

  /** The daemon starts no process, so only the supervisor's word shows the gateway's end. */
  public static GatewayTraces traces(ExternalSettings settings, Path stateDirectory) {
    return new GatewayTraces(
        settings.gateway(),
        ImmutableList.of(),
        stateDirectory.resolve("external-" + settings.gateway() + ".pid"),
        settings.api().getPort(),
        Optional.empty(),
        Optional.of(settings.marker()));
  }

  /**
   * Before the first call. The owner's `docker compose up` starts a new gateway right after the
   * former one's end, sooner than a probe notices that. It fails if the relay still has the port
   * that the owner's file publishes.
   */
  public ExternalDriver lendingPortOf(TradingRelay relay) {
    api.onLoss(() -> relay.lendPort(PORT_LENT));
    return this;
  }

  /** Passes the lease on, so that the gateway stops in time even if this process freezes. */
  private void hold() {
    Duration pause = HOLD_EVERY;
    Optional<Countdown> held = Optional.empty();
    while (Countdown.of(pause).pause(pause)) {
      pause = HOLD_EVERY;
      // A start waits for a hold, so only that of a session stays known.
      boolean hasSession = run.get() == Run.LOGGED_IN;
      Optional<Countdown> known = held.filter(_ -> hasSession);
      held = Optional.empty();
      Countdown silent = silence;
      try {
        if (silent != null && silent.isOver() && run.compareAndSet(Run.LOGGED_IN, Run.NONE)) {
          String why = stoppedAfter("its API was silent for", settings.restart(), START_TIMEOUT);
          failedByItself.set(unanswered(why));
          LOG.warn("Stopped the gateway gateway={} reason=\"{}\"", settings.gateway(), why);
          var _ = supervisor.stop(SHORT_STOP);
        } else if (run.get() == Run.LOGGING_IN || run.get() == Run.LOGGED_IN || logouts.get() > 0) {
          Duration hold = holdNow();
          if (known.filter(last -> isSameHold(last, hold)).isEmpty()) {
            known = Optional.of(Countdown.of(hold));
            supervisor.hold(hold);
          }
          // A hold that has arrived late ends too late, so it is sent again.
          held = known.filter(last -> hasSession && isSameHold(last, hold));
          pause = pauseAfter(hold);
        }
      } catch (DriverException e) {
        LOG.warn(
            "Lost the gateway's agent gateway={} reason=\"{}\"",
            settings.gateway(),
            e.getMessage());
      }
    }
  }

  private Duration holdNow() {
    return guard.left(settings.gateway()).minus(settings.fence());
  }

  /** Spares the start its wait for the next renewal. */
  private void holdAtOnce() {
    try {
      supervisor.hold(holdNow());
    } catch (DriverException _) {
      // The next renewal reports it.
    }
  }

  /** Between two renewals of the lease, each hold would name the same moment, within 1 %. */
  private static boolean isSameHold(Countdown last, Duration hold) {
    return last.left().minus(hold).abs().compareTo(hold.dividedBy(100)) < 0;
  }

  /** A renewal that comes just in time for the core must also reach the supervisor in time. */
  static Duration pauseAfter(Duration hold) {
    return hold.isPositive()
        ? Comparators.min(HOLD_EVERY, Comparators.max(HOLD_PAUSE_MIN, hold.dividedBy(4)))
        : HOLD_EVERY;
  }

  /** On a thread of its own, because the probes of a session must not wait for the supervisor. */
  private void readProject() {
    if (settings.reportsProject()) {
      do {
        project = supervisor.project();
      } while (Countdown.of(PROJECT_EVERY).pause(PROJECT_EVERY));
    }
  }

  /** Starts nothing. It ends what is left of an earlier login, and checks that one could begin. */
  @Override
  public GatewayStatus start() throws DriverException {
    if (run.get() != Run.READY) {
      AbortSignal.Work work = aborts.begin();
      end();
      var _ = supervisor.stop(SHORT_STOP);
      var _ = supervisor.check();
      if (!work.isAborted()) {
        run.set(Run.READY);
      }
    }
    return probe();
  }

  // ---- probing

  @Override
  public GatewayStatus probe() {
    GatewayStatus status = status();
    ProgramReport program = status.program().orElse(ProgramReport.NONE);
    return status.with(new ProgramReport(program.version(), program.deadlines(), project));
  }

  private GatewayStatus status() {
    Run before = run.get();
    if (before == Run.LOGGING_IN) {
      return loggingIn();
    }
    if (before == Run.LOGGED_IN) {
      return withConnectionTrouble(session());
    }
    RunStatus status = supervisor.status();
    if (run.get() == Run.LOGGING_IN || run.get() == Run.LOGGED_IN) {
      return loggingIn();
    }
    return withoutSession(before, status).withByOwner(byOwner(status));
  }

  /** A restart orders one login, which must not be the one that is only charged for the tool's. */
  private Optional<ComposeAct> byOwner(RunStatus status) {
    return OwnerActions.byOwner(status)
        .filter(act -> act.kind() != ComposeAct.Kind.RESTARTED || failure().isEmpty());
  }

  /** Whether a command of its owner's is ending the gateway, or has ended it. */
  private static boolean isEndedByOwner(RunStatus status) {
    return status.byOwner().filter(action -> action.kind() != OwnerAction.Kind.UP).isPresent();
  }

  @Override
  public void leads(boolean leads) {
    supervisor.leads(leads);
  }

  private GatewayStatus withoutSession(Run before, RunStatus status) {
    if (status.activity() == Activity.STOPPED && before == Run.READY) {
      return GatewayStatus.of(
          ProcessState.LISTENING,
          SessionState.LOGGED_OUT,
          "The gateway is stopped, and could start");
    }
    if (before == Run.READY) {
      run.compareAndSet(Run.READY, Run.NONE);
    }
    return switch (status.activity()) {
      case STOPPED, FAILED -> stopped(failure().orElse("The gateway is stopped"));
      case STARTING, RUNNING ->
          GatewayStatus.of(
              ProcessState.LISTENING,
              SessionState.NOT_ESTABLISHED,
              "The gateway runs, although this node has not started it");
      case STOPPING ->
          GatewayStatus.of(ProcessState.UNKNOWN, SessionState.UNKNOWN, "The gateway is stopping");
      case UNKNOWN -> GatewayStatus.of(ProcessState.UNKNOWN, SessionState.UNKNOWN, status.detail());
    };
  }

  /** The image may be pruned and the ports taken, since nothing uses them. */
  @Override
  public void trial() throws DriverException {
    for (InetSocketAddress port : supervisor.trial()) {
      if (Files.notExists(settings.unadopted())
          && LocalPort.isTaken(port)
          && supervisor.status().activity() == Activity.STOPPED) {
        throw DriverException.transientError(
            "the gateway's port %s:%d is in use by another program: end that program"
                .formatted(port.getHostString(), port.getPort()));
      }
    }
  }

  private static GatewayStatus loggingIn() {
    return GatewayStatus.of(
        ProcessState.LISTENING, SessionState.UNKNOWN, "The gateway is logging in");
  }

  private static GatewayStatus stopped(String sentence) {
    return GatewayStatus.of(ProcessState.STOPPED, SessionState.LOGGED_OUT, sentence);
  }

  /** An open port proves nothing, because the images have a proxy in front of the API. */
  private GatewayStatus session() {
    ApiSession.Health health = api.probe();
    if (health.answers()) {
      if (silence != null) {
        settling = Countdown.of(SETTLING);
      }
      silence = null;
      silentBeforeOwner = null;
      SessionState session = health.connected() ? SessionState.ESTABLISHED : SessionState.UNKNOWN;
      return GatewayStatus.of(ProcessState.LISTENING, session, health.sentence())
          .with(checkReadOnly())
          .with(
              new ProgramReport(
                  "",
                  api.versionWarning().stream()
                      .map(words -> new Deadline(Deadline.VERSION, words, Optional.empty()))
                      .collect(ImmutableList.toImmutableList())));
    }
    RunStatus status = supervisor.status();
    Countdown silent = silence;
    Duration tried = silent == null ? Duration.ZERO : settings.restart().minus(silent.left());
    Duration unprompted = Objects.requireNonNullElse(silentBeforeOwner, tried);
    if (isEndedByOwner(status)) {
      silentBeforeOwner = unprompted;
    }
    if (status.activity() == Activity.STOPPED || status.activity() == Activity.FAILED) {
      // A tool that gives up has tried for a while; one that closes for the day or for its owner
      // has not.
      if (unprompted.compareTo(closingMax) > 0 && run.get() == Run.LOGGED_IN) {
        failedByItself.set(
            gaveUp("The gateway has ended, and did not get its session back", unprompted));
      }
      String ended = silentBeforeOwner == null ? "The gateway has ended" : RestartDetail.BY_OWNER;
      return stopped(failure().orElse(ended)).withByOwner(byOwner(status));
    }
    if (!isEndedByOwner(status) && status.activity() == Activity.RUNNING) {
      silentBeforeOwner = null;
    }
    if (silent == null) {
      silence = Countdown.of(settings.restart());
    }
    String detail = isEndedByOwner(status) ? RestartDetail.BY_OWNER : RestartDetail.SILENT;
    return GatewayStatus.of(ProcessState.LISTENING, SessionState.UNKNOWN, detail)
        .with(readOnlyAgrees ? SettingsCheck.AGREES : objection("is not known yet"))
        .withRestarts(true)
        .withTap(tried.compareTo(settings.usualRestart()) > 0 ? tap() : Tap.NONE);
  }

  /** While the tool logs in. */
  private Tap tap() {
    return expectsTap() ? Tap.POSSIBLE : Tap.NONE;
  }

  /** In its weekly window, IBKR's absence is the likely reason for a login that takes long. */
  private boolean expectsTap() {
    return !settings.unattended()
        && MaintenanceWindow.weeklyEnd(settings.maintenance(), Instant.now()).isEmpty();
  }

  private Optional<String> failure() {
    return Optional.ofNullable(failedByItself.get()).map(LoginResult::detail);
  }

  /**
   * A tool sets this only some seconds after the login, so it is asked until it agrees. Read-only
   * is IB Gateway's default, which the tool may still take away.
   */
  private SettingsCheck checkReadOnly() {
    try {
      if (!readOnlyAgrees || (settings.readOnly() && !settling.isOver())) {
        readOnlyAgrees = api.use(TwsClient::isReadOnly) == settings.readOnly();
      }
      return readOnlyAgrees ? SettingsCheck.AGREES : objection("is " + !settings.readOnly());
    } catch (DriverException _) {
      return objection("is not known yet");
    }
  }

  private SettingsCheck objection(String found) {
    String sentence =
        "external.read-only is %s, and the gateway's own setting %s: make them agree"
            .formatted(settings.readOnly(), found);
    return new SettingsCheck(sentence, "", sentence);
  }

  /** Only the gateway knows its login server, so IBKR's Web API stands in for that. */
  @Override
  public Reachability reach() {
    Reachability now = proven.isOver() ? ibkr.apiReach() : Reachability.UP;
    if (now == Reachability.UP) {
      objected.set(false);
    }
    return now;
  }

  // ---- logging in

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    AbortSignal.Work work = aborts.begin();
    LoginResult uncharged = failedByItself.getAndSet(null);
    if (uncharged != null) {
      return explained(uncharged);
    }
    if (reach().failed() && !objected.getAndSet(true)) {
      return LoginResult.of(Kind.IBKR_AWAY, "IBKR's Web API cannot be reached, or reports a fault");
    }
    try {
      if (!Files.notExists(settings.unadopted())) {
        conversation.checkEntitled();
        conversation.progress("Stopping the containers that you have started");
        supervisor.adopt();
      }
      synchronized (starting) {
        conversation.checkEntitled();
        if (work.isAborted()) {
          return LoginResult.of(Kind.ABANDONED, "the gateway is being stopped");
        }
        silence = null;
        silentBeforeOwner = null;
        readOnlyAgrees = false;
        api.forgetNotice();
        run.set(Run.LOGGING_IN);
        supervisor.start(permit.epoch());
      }
      holdAtOnce();
    } catch (LoginConversation.LoginAbandoned e) {
      return LoginResult.of(Kind.ABANDONED, String.valueOf(e.getMessage()));
    } catch (DriverException e) {
      return failed(work, LoginResult.of(Kind.LOCAL_FAILURE, e.getMessage()));
    }
    LOG.info(
        "Began login gateway={} attempt={} epoch={}",
        settings.gateway(),
        permit.attemptId(),
        permit.epoch());

    LoginResult result = awaitSession(work, conversation);
    conversation.awaits(Tap.NONE);
    // The login's connection has a limit that is too short for long lists.
    api.close();
    if (!result.reportsSuccess()) {
      LoginResult failure = failed(work, result);
      // Only after the stop, because Docker may be slow to answer.
      return work.isAborted() || result.kind() == Kind.WRONG_MODE ? failure : explained(failure);
    }
    proven = Countdown.of(LOGIN_PROVES_IBKR);
    settling = Countdown.of(SETTLING);
    run.compareAndSet(Run.LOGGING_IN, Run.LOGGED_IN);
    return result;
  }

  /**
   * The time counts from when IB Gateway may run: Docker may be slow, and the tool may install it
   * first.
   */
  private LoginResult awaitSession(AbortSignal.Work work, LoginConversation conversation) {
    Countdown deadline = Countdown.of(settings.restart());
    Countdown installation = Countdown.of(settings.install());
    Countdown nothingSubmitted = Countdown.of(Duration.ZERO);
    boolean runs = false;
    while (!deadline.isOver() && !work.isAborted()) {
      RunStatus status = supervisor.status();
      if (status.activity() == Activity.FAILED || status.activity() == Activity.STOPPED) {
        return status.condition() == Condition.NOT_STARTED
            ? LoginResult.of(Kind.LOCAL_FAILURE, "The gateway: " + status.detail())
            : nothingSubmitted.isOver()
                ? gaveUp(ENDED, runs ? settings.login().minus(deadline.left()) : Duration.ZERO)
                : LoginResult.of(Kind.LOCAL_FAILURE, ENDED);
      }
      if (!runs && status.condition() == Condition.PREPARING) {
        if (nothingSubmitted.isOver()) {
          conversation.progress("Waiting for the container to install or start IB Gateway");
        }
        deadline = installation;
        nothingSubmitted = Countdown.of(TOO_SHORT_TO_SUBMIT);
      } else if (!runs && status.activity() != Activity.STARTING) {
        runs = true;
        conversation.progress(
            "Waiting for the gateway's own login"
                + (expectsTap() ? ", and for your second factor" : ""));
        conversation.awaits(tap());
        deadline = Countdown.of(settings.login());
        nothingSubmitted = Countdown.of(Duration.ZERO);
      }
      Optional<LoginResult> result =
          status.activity() == Activity.STARTING ? Optional.empty() : askForAccounts();
      if (result.isPresent()) {
        return result.get();
      }
      if (!deadline.pause(POLL)) {
        break;
      }
    }
    boolean installs = !nothingSubmitted.isOver();
    if (!deadline.isOver()) {
      return LoginResult.of(
          installs ? Kind.LOCAL_FAILURE : Kind.NO_ANSWER,
          "This node stopped the gateway before its login had ended");
    }
    if (runs) {
      return unanswered(stoppedAfter("it had no session after", settings.login(), LOGIN_TIMEOUT));
    }
    return LoginResult.of(
            installs ? Kind.LOCAL_FAILURE : Kind.NO_ANSWER,
            stoppedAfter(
                "IB Gateway did not run after",
                installs ? settings.install() : settings.restart(),
                installs ? EXTERNAL_INSTALL_TIMEOUT : START_TIMEOUT))
        .causedBy(LoginCause.NODE);
  }

  private String stoppedAfter(String cause, Duration limit, Key<Duration> key) {
    boolean mayGetMore = settings.tool() == Tool.OTHER && !key.equals(EXTERNAL_INSTALL_TIMEOUT);
    return "This node stopped the gateway, because %s %d s (%s%s)"
        .formatted(
            cause,
            limit.toSeconds(),
            key.path(),
            mayGetMore ? "; a known external.tool gets more time" : "");
  }

  /** A login that has had all its time. Where it needs a person, that is the likely cause. */
  private LoginResult unanswered(String sentence) {
    return LoginResult.of(expectsTap() ? Kind.SECOND_FACTOR_MISSED : Kind.NO_ANSWER, sentence);
  }

  private LoginResult gaveUp(String sentence, Duration after) {
    return after.compareTo(WAIT_FOR_A_TAP_MIN) < 0
        ? LoginResult.of(Kind.NO_ANSWER, sentence)
        : unanswered(sentence);
  }

  private LoginResult explained(LoginResult failure) {
    String cause =
        failure.kind() == Kind.SECOND_FACTOR_MISSED
            ? ". Probably nobody confirmed the second factor"
            : "";
    return failure.withDetail(
        failure.detail() + api.lastNotice().orElse(cause) + ": see " + supervisor.log());
  }

  private Optional<LoginResult> askForAccounts() {
    try {
      return Optional.of(
          ApiSession.objection(
                  api.client(LOGIN_CALL).accounts(), settings.mode(), settings.account(), DRIVER)
              .map(objection -> LoginResult.of(Kind.WRONG_MODE, objection))
              .orElseGet(() -> LoginResult.of(Kind.SUBMITTED, "The login succeeded")));
    } catch (DriverException _) {
      return Optional.empty();
    }
  }

  /** If the stop fails, the supervisor repeats it: nothing holds the gateway now. */
  private LoginResult failed(AbortSignal.Work work, LoginResult result) {
    end();
    try {
      var _ = work.isAborted() || supervisor.stop(SHORT_STOP);
    } catch (DriverException e) {
      LOG.warn(
          "Could not end the gateway after a failed login gateway={} reason=\"{}\"",
          settings.gateway(),
          e.getMessage());
    }
    return result;
  }

  @Override
  public GatewayStatus reopen(boolean compete) throws DriverException {
    throw DriverException.transientError("Only the gateway's own tool can open its session again");
  }

  // ---- stopping

  @Override
  public void logout(Duration timeout) throws DriverException {
    if (!stopWhileHeld(timeout)) {
      throw DriverException.transientError(
          "The gateway did not stop within %d s and was killed: IBKR may keep the session for a while (a login on IBKR Mobile ends it)"
              .formatted(timeout.toSeconds()));
    }
    LOG.info("Logged out gateway={}", settings.gateway());
  }

  /** The hold goes on meanwhile, so a slow logout keeps its time as long as the lease lasts. */
  private boolean stopWhileHeld(Duration timeout) throws DriverException {
    logouts.incrementAndGet();
    try {
      end();
      return supervisor.stop(timeout);
    } finally {
      logouts.decrementAndGet();
    }
  }

  @Override
  public void fence(Duration timeout) throws DriverException {
    aborts.abort();
    synchronized (starting) {
      end();
    }
    supervisor.fence(timeout);
  }

  private void end() {
    run.set(Run.NONE);
    api.close();
  }

  @Override
  public void kill() throws DriverException {
    if (run.get() != Run.LOGGED_IN) {
      throw DriverException.transientError("The gateway is not running");
    }
    supervisor.kill();
  }

  @Override
  public byte[] picture() throws DriverException {
    throw DriverException.permanentError(
        "The driver external does not see the gateway's windows: use your tool's own VNC");
  }

  @Override
  public void close() {
    aborts.abort();
    holder.interrupt();
    projectReader.interrupt();
    api.close();
    supervisor.close();
  }
}
