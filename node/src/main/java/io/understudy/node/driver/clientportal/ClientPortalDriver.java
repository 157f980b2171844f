package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.positions.Position;
import io.understudy.node.core.positions.WorkingOrder;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Timings;
import io.understudy.node.driver.clientportal.GatewayHost.Running;
import io.understudy.node.driver.rest.Accounts;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Pace;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.SessionReading;
import io.understudy.node.driver.rest.ShutOut;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Cuts;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.LoginConversation;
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
 * page that a standby keeps open; probing a warm standby stays on the machine. A logout alone is
 * not a fence, since the program opens the brokerage session again by itself when one of its own
 * calls fails: its cookies are cleared and the process is ended each time.
 */
public final class ClientPortalDriver implements GatewayDriver {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPortalDriver.class);
  private static final String STATUS = "/v1/api/iserver/auth/status";
  private static final String VALIDATE = "/v1/api/sso/validate";
  private static final Duration CLEAR_MAX = Duration.ofMillis(500);

  private final ClientPortalSettings settings;
  private final Timings timings;
  private final InstantSource clock;
  private final Turns turns;
  private final IbkrLimits limits;
  private final GatewayHost host;
  private final Cuts cuts = new Cuts();
  private final LoginRunner logins;
  private final BooleanSupplier tradersCall;
  private final Pace tickles;
  private final Pace validations;
  private final BrokerClock brokerClock;
  private final Accounts accounts;

  /** Whether credentials were submitted to the present program. */
  private volatile boolean mayHoldSession;

  /** Whether the brokerage session was up since the last login. */
  private volatile boolean wasEstablished;

  /** Whether the last login was submitted and never answered: the program may be stuck. */
  private volatile boolean unanswered;

  /** Whether the session is being ended, so that nothing may keep it alive. */
  private volatile boolean ending;

  /**
   * @param turns shared by all gateways of this node
   * @param limits shared by all gateways of this node
   * @param tradersCall whether trading programs may be calling IBKR through this gateway, too
   */
  public ClientPortalDriver(
      ClientPortalSettings settings,
      InstantSource clock,
      Turns turns,
      IbkrLimits limits,
      BooleanSupplier tradersCall) {
    this.settings = settings;
    this.turns = turns;
    this.limits = limits;
    this.tradersCall = tradersCall;
    this.timings = settings.timings();
    this.clock = clock;
    RunDirectory directory = new RunDirectory(settings);
    this.host = new GatewayHost(settings, directory, limits);
    this.brokerClock = new BrokerClock(clock);
    this.logins = new LoginRunner(settings, directory, clock, brokerClock, turns);
    this.tickles = new Pace(timings.tickleEvery());
    this.validations = new Pace(timings.validateEvery());
    this.accounts =
        new Accounts(
            new Accounts.Settings(
                settings.mode(), settings.countOrders(), timings.call(), timings.ordersPause()),
            limits,
            tradersCall);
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

  @Override
  public GatewayStatus start() throws DriverException {
    Cuts.Work work = cuts.begin();
    Optional<Running> present = host.running().filter(gateway -> gateway.process().isAlive());
    if (present.isPresent()) {
      if (present.get().calls().get("/", timings.localCall()) instanceof Reply.Answered) {
        if (!mayHoldSession) {
          logins.keepReady(present.get(), work);
        }
        return probe();
      }
      LOG.warn(
          "Ending a gateway program that does not answer gateway={} pid={} port={}",
          settings.gateway(),
          present.get().process().pid(),
          settings.port());
    }
    startAnew(work);
    return status(ProcessState.LISTENING, SessionState.LOGGED_OUT, listeningSentence());
  }

  private void startAnew(Cuts.Work work) throws DriverException {
    host.end(Countdown.of(timings.start()));
    mayHoldSession = false;
    ending = false;
    unanswered = false;
    logins.prepare();
    // Made before the turn, which other gateways wait for.
    var _ = host.certificate(work);
    try (Turns.Turn _ = turns.toStart(work, timings.start())) {
      logins.keepReady(host.start(work), work);
    }
  }

  @Override
  public GatewayStatus probe() {
    Optional<Running> present = host.running();
    if (present.isEmpty()) {
      return host.hasOrphan()
          ? status(
              ProcessState.UNKNOWN,
              SessionState.UNKNOWN,
              "A gateway program of the daemon's previous run still runs")
          : status(
              ProcessState.STOPPED, SessionState.LOGGED_OUT, "The gateway program is not started");
    }
    Running gateway = present.get();
    if (!gateway.process().isAlive()) {
      return status(
          ProcessState.STOPPED,
          SessionState.LOGGED_OUT,
          "The gateway program ended with "
              + gateway.process().exitCode().orElse(-1)
              + gateway.process().lastWords());
    }
    if (!(gateway.calls().get("/", timings.localCall()) instanceof Reply.Answered)) {
      return status(
          ProcessState.STARTING,
          mayHoldSession ? SessionState.UNKNOWN : SessionState.LOGGED_OUT,
          "The gateway program runs and does not answer on port " + settings.port());
    }
    if (!mayHoldSession) {
      return status(ProcessState.LISTENING, SessionState.LOGGED_OUT, listeningSentence());
    }
    if (ending) {
      return status(ProcessState.LISTENING, SessionState.UNKNOWN, "The session is being ended");
    }
    return askSession(gateway);
  }

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    Cuts.Work work = cuts.begin();
    Optional<ShutOut.Spell> shutOut = limits.shutOut();
    if (shutOut.isPresent()) {
      return LoginResult.of(LoginResult.Kind.SHUT_OUT, shutOut.get().sentence());
    }
    if (unanswered) {
      try {
        LOG.warn(
            "Restarting the gateway program after a login without an answer gateway={}",
            settings.gateway());
        startAnew(work);
      } catch (DriverException e) {
        return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, String.valueOf(e.getMessage()));
      }
    }
    Optional<Running> present = host.running().filter(gateway -> gateway.process().isAlive());
    if (present.isEmpty()) {
      return LoginResult.of(
          LoginResult.Kind.LOCAL_FAILURE,
          "The gateway program does not run, so no login is possible");
    }
    wasEstablished = false;
    accounts.beginSession();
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
              // The gateway program makes this call by itself as soon as the page is done.
              limits.countOfProgram(
                  new IbkrLimits.Request(settings.gateway(), VALIDATE, IbkrLimits.Urgency.URGENT));
            });
    unanswered =
        result.kind() == LoginResult.Kind.NO_ANSWER
            || result.kind() == LoginResult.Kind.FORM_RETURNED;
    return result;
  }

  @Override
  public GatewayStatus reopen(boolean compete) throws DriverException {
    Cuts.Work work = cuts.begin();
    Running gateway = demandRunning();
    Countdown deadline = Countdown.of(timings.reopen());
    Reply reply =
        gateway
            .calls()
            .post(
                "/v1/api/iserver/auth/ssodh/init",
                "{\"publish\":true,\"compete\":" + compete + "}",
                deadline.left(timings.call()));
    SessionReading reading = SessionReading.of(reply);
    if (reading.state() == SessionState.UNKNOWN) {
      throw DriverException.transientError(
          "The brokerage session could not be opened again: " + reading.sentence());
    }
    // Each call waits until IBKR's limits allow it.
    while (reading.state() == SessionState.NOT_ESTABLISHED && !deadline.isOver()) {
      if (work.isCut()) {
        throw DriverException.transientError("Opening the brokerage session again was cut short");
      }
      reading = SessionReading.of(gateway.calls().post(STATUS, deadline.left(timings.call())));
    }
    return status(ProcessState.LISTENING, reading.state(), reading.sentence());
  }

  @Override
  public void logout(Duration timeout) throws DriverException {
    Countdown deadline = Countdown.of(timeout);
    ending = true;
    logins.cutShort();
    Optional<String> doubt =
        host.running()
            .filter(gateway -> gateway.process().isAlive())
            .flatMap(gateway -> {
              gateway.calls().cutWaiting();
              Optional<String> unconfirmed =
                  mayHoldSession ? sayGoodbye(gateway, deadline) : none();
              clear(gateway, deadline);
              return unconfirmed;
            });
    host.end(deadline);
    mayHoldSession = false;
    ending = false;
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
    cuts.cut();
    logins.cutShort();
    host.running()
        .filter(gateway -> gateway.process().isAlive())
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
    demandRunning().process().kill();
  }

  @Override
  public ImmutableList<Position> positions() throws DriverException {
    return accounts.positions(demandRunning().calls()::bulk, cuts.begin());
  }

  @Override
  public ImmutableList<WorkingOrder> openOrders(BooleanSupplier mayGoOn) throws DriverException {
    return accounts.openOrders(demandRunning().calls()::bulk, cuts.begin(), mayGoOn);
  }

  /** IBKR would shut out the address if a trading program asked within the same five seconds. */
  @Override
  public boolean listsOrders() {
    return false;
  }

  @Override
  public void leaveRoom(BooleanSupplier mayGoOn) {
    accounts.leaveRoom(cuts.begin(), mayGoOn);
  }

  @Override
  public AccountReading account(BooleanSupplier mayGoOn) throws DriverException {
    Cuts.Work work = cuts.begin();
    return accounts.value(
        demandRunning().calls()::bulk, () -> !ending && !work.isCut() && mayGoOn.getAsBoolean());
  }

  @Override
  public byte[] picture() throws DriverException {
    return logins.picture();
  }

  @Override
  public void close() {
    cuts.cut();
    host.running().ifPresent(gateway -> gateway.calls().close());
    logins.close();
  }

  boolean mayCountOrders() {
    return accounts.mayCountOrders();
  }

  private GatewayStatus askSession(Running gateway) {
    // IBKR refuses two in one second, and the calls of trading programs keep the session alive,
    // too.
    boolean alone = !tradersCall.getAsBoolean();
    boolean tickle = alone && tickles.isDue();
    Instant before = clock.instant();
    Reply reply = gateway.calls().post(tickle ? "/v1/api/tickle" : STATUS, timings.call());
    SessionReading reading = tickle ? SessionReading.ofTickle(reply) : SessionReading.of(reply);
    var _ = brokerClock.note(reply, before);
    if (reading.state() == SessionState.ESTABLISHED) {
      wasEstablished = true;
      unanswered = false;
      if (alone && validations.isDue()) {
        // Keeps the single sign-on alive.
        var _ = gateway.calls().get(VALIDATE, timings.call());
      }
    } else if (reading.mayBeLoggedOut() && wasEstablished) {
      reading = reading.with(gateway.calls().get(VALIDATE, timings.call()));
    }
    return status(ProcessState.LISTENING, reading.state(), reading.sentence());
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

  /** Ends the brokerage session at IBKR; returns why that is not certain. */
  private Optional<String> sayGoodbye(Running gateway, Countdown deadline) {
    // Half of the time is left for ending the program.
    Duration patience = deadline.left().dividedBy(2);
    patience = patience.compareTo(timings.logoutCall()) < 0 ? patience : timings.logoutCall();
    return switch (gateway.calls().post("/v1/api/logout", patience)) {
      case Reply.Failed failed -> Optional.of(failed.sentence());
      case Reply.Answered answered when answered.status() == 401 -> none();
      case Reply.Answered answered when !answered.ok() ->
          Optional.of("status " + answered.status());
      case Reply.Answered answered ->
          answered.json().path("status").asBoolean(false)
              ? none()
              : Optional.of("an unknown answer");
    };
  }

  /** Clears the program's cookies: a local call, answered in milliseconds by a healthy program. */
  private static void clear(Running gateway, Countdown deadline) {
    Duration third = deadline.left().dividedBy(3);
    var _ = gateway.calls().get("/clear", third.compareTo(CLEAR_MAX) < 0 ? third : CLEAR_MAX);
  }

  private static Optional<String> none() {
    return Optional.empty();
  }

  private Running demandRunning() throws DriverException {
    return host.running()
        .filter(gateway -> gateway.process().isAlive())
        .orElseThrow(() -> DriverException.transientError("The gateway program does not run"));
  }

  private String listeningSentence() {
    return "The gateway program listens on port " + settings.port() + ", logged out";
  }
}
