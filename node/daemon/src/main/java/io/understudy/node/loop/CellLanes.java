package io.understudy.node.loop;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Route;
import io.understudy.node.core.positions.Assessment;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.Phase;
import io.understudy.node.desk.OrderDesk;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.PeerClient;
import io.understudy.node.spi.PositionSource;
import io.understudy.node.spi.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lanes of one cell. Probing, acting, fencing, the relay and calls to peers each have their
 * own, so that a gateway that hangs stops neither the relay from shutting nor the fence.
 */
final class CellLanes implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CellLanes.class);
  private static final Duration END_MAX = Duration.ofSeconds(2);
  private static final Duration PASS_ON_AGAIN = Duration.ofSeconds(5);
  private static final Duration REOPEN_PAUSE = Duration.ofSeconds(1);

  /** How long a shut gate waits for a list of orders: enough to ask IBKR's Web API twice. */
  private static final Duration LISTING_MAX = Duration.ofSeconds(10);

  /** How long a gate that must shut waits for that list: orders pass meanwhile. */
  private static final Duration LISTING_AFTER_DIFFERENCE_MAX = Duration.ofSeconds(1);

  /** How long a reading waits for the fills that may explain a difference. */
  private static final Duration FILLS_MAX = Duration.ofSeconds(30);

  private final CellDrivers cell;
  private final ReadingBugs bugs;
  private final Comparer comparer;
  private final ExplanationKeeper explanations;
  private final SecretCheck secrets;
  private final PeerClient peers;
  private final LeaseGuard guard;
  private final Clocks clocks;
  private final Mailbox mailbox;
  private final OperatorCodes operatorCodes = new OperatorCodes();
  private final Consumer<String> progress;
  private final Lane action;
  private final Lane probe;
  private final Lane fence;
  private final Lane relay;
  private final Lane peer;
  private final Lane drill;
  private final OrderDesk desk;
  private final Trials trials;
  private final Optional<EngineLanes> engine;
  private volatile Supplier<Reachability> reach;
  private volatile @Nullable LoginTalk talk;

  /** Written by the probe's lane. */
  private volatile Optional<Instant> troubleSince = Optional.empty();

  /** What may keep the gateway busy; none once something else is asked of it. */
  private volatile @Nullable EffectId patient;

  /** Whether the driver is starting the program, or waiting for its turn to. */
  private volatile boolean starting;

  /** Whether the daemon is stopping. */
  private volatile boolean stopping;

  private final RefusalWatch refusals;
  private final UseWatch use;

  /** Whether orders may be passing. */
  private volatile boolean relayOpened;

  /** Whether the relay was told to drain, and not yet to shut. Of the relay's lane. */
  private boolean drains;

  /** The orders of departed programs that the relay had dropped when the handover began. */
  private volatile long goneBeforeHandover;

  /** Where the relay was last told to lead, on a standby. Of the loop's thread. */
  private Optional<Route> route = Optional.empty();

  /** Whether the relay has forgotten that, or never heard it. Of the loop's thread. */
  private boolean routeForgotten = true;

  private volatile Optional<MonotonicTime> passOnAgainAt = Optional.empty();

  /** How the relay was opened last; empty once it was told to shut. */
  private volatile Optional<Effect.OpenRelay> openedUnder = Optional.empty();

  /** Not before then is a relay opened again. Of the loop's thread. */
  private MonotonicTime reopenFrom;

  /** Why the relay last could not lead there; empty where it could. Of the relay's lane. */
  private String passOnTrouble = "";

  /** Why the last reading of the account failed; empty where it did not. Of the action lane. */
  private String accountTrouble = "";

  private String explanationTrouble = "";

  /** The same for the last comparison. */
  private String compareTrouble = "";

  /** Whether a request got no answer since the last reading of the account. Of the action lane. */
  private boolean doubted;

  /** Whether the request for positions that followed got none either. Of the action lane. */
  private boolean silent;

  CellLanes(
      CellDrivers cell,
      PeerClient peers,
      LeaseGuard guard,
      Clocks clocks,
      Mailbox mailbox,
      Consumer<String> progress) {
    this.cell = cell;
    this.bugs = new ReadingBugs(mailbox, clocks::monotonic);
    cell.account().onBug(bug -> bugs.report("read a message of the gateway", bug));
    this.comparer = new Comparer(cell, () -> clocks.now().wall());
    this.explanations = new ExplanationKeeper(cell, () -> clocks.now().wall());
    this.secrets = new SecretCheck(cell.id(), cell.secrets(), mailbox);
    this.reach = keptReach(cell);
    this.peers = peers;
    this.guard = guard;
    this.clocks = clocks;
    this.mailbox = mailbox;
    this.progress = progress;
    this.reopenFrom = clocks.monotonic();
    refusals = new RefusalWatch(clocks.monotonic());
    use = new UseWatch(clocks.monotonic());
    action = new Lane("gateway-" + cell.id(), mailbox);
    probe = new Lane("probe-" + cell.id(), mailbox);
    fence = new Lane("fence-" + cell.id(), mailbox);
    relay = new Lane("relay-" + cell.id(), mailbox);
    peer = new Lane("peer-" + cell.id(), mailbox);
    drill = new Lane("drill-" + cell.id(), mailbox);
    trials = new Trials(cell, bugs, clocks::monotonic, action::run, this::startUnlessStopping);
    desk = new OrderDesk(cell.id(), cell.gateway(), action, clocks::now);
    engine =
        cell.engine().map(drivers -> new EngineLanes(cell, drivers, guard, clocks, mailbox, bugs));
  }

  private static Supplier<Reachability> keptReach(CellDrivers cell) {
    return Suppliers.memoizeWithExpiration(cell.gateway()::reach, GatewayDriver.REACH_EVERY);
  }

  /** What the lines of the effects that come from now on are about. */
  void about(LogSubject subject) {
    for (Lane lane : new Lane[] {action, probe, fence, relay, peer, drill}) {
      lane.about(subject);
    }
    engine.ifPresent(lanes -> lanes.about(subject));
  }

  void entered(Phase phase) {
    trials.standsBy(phase == Phase.STANDBY && !stopping);
  }

  void sees(NodeStatus status) {
    boolean leads = OwnersProject.mayStart(status, cell.id());
    cell.gateway().leads(leads);
    cell.engine().ifPresent(drivers -> drivers.engine().leads(leads));
    boolean switchover =
        status.records(cell.id()).flatMap(all -> all.directives().value().switchover()).isPresent();
    trials.switchover(switchover);
    if (!switchover && !stopping) {
      goneBeforeHandover = cell.relay().undelivered(OrderIntake.Undelivered.PROGRAM_GONE);
    }
  }

  EngineLanes engine() {
    return engine.orElseThrow();
  }

  void call(Effect.CallFormerHolder call) {
    peer.finish(
        call.id(),
        () ->
            peers.relinquish(
                call.node(), call.address(), call.gateway(), call.epoch(), call.timeout()));
  }

  void start(EffectId id) {
    patient = null;
    action.finish(
        id,
        () -> {
          try {
            secrets.check();
            cell.secrets().check();
            trials.start();
          } catch (DriverException e) {
            if (!stopping) {
              log.warn(
                  "Could not start the gateway program gateway={} reason=\"{}\"",
                  cell.id(),
                  e.getMessage());
            }
            throw e;
          }
        });
  }

  private void startUnlessStopping() throws DriverException {
    starting = true;
    try {
      if (stopping) {
        throw DriverException.transientError("the daemon is stopping");
      }
      GatewayStatus status = cell.gateway().start();
      log.debug("Started gateway={} process={}", cell.id(), status.process());
    } finally {
      starting = false;
    }
  }

  /** Refuses every later start, and cuts short one that is under way or waits for its turn. */
  void startNoMore() {
    stopping = true;
    trials.standsBy(false);
    if (starting) {
      fence.run(this::fenceProgram);
    }
  }

  void probe(Effect.ProbeGateway effect) {
    probe.run(() -> {
      secrets.check();
      Reachability ibkr = effect.probeIbkr() ? reach.get() : Reachability.UNKNOWN;
      Instant asked = clocks.now().wall();
      GatewayStatus status = trials.probed(cell.gateway().probe().with(ibkr));
      troubleSince =
          status.usable()
              ? status.connectionTrouble().flatMap(ConnectionTrouble::turnsAwaySince)
              : Optional.of(troubleSince.orElse(asked));
      LoginTalk current = talk;
      mailbox.post(
          new Observation.GatewayProbed(
              effect.id(), cell.id(), current == null ? status : current.added(status)));
    });
  }

  /** When the trouble began that the last probe found. A silence shows only after a timeout. */
  Optional<Instant> troubleSince() {
    return troubleSince;
  }

  void login(Effect.Login login) {
    patient = null;
    LoginTalk fresh =
        new LoginTalk(
            login.id(),
            cell,
            login.permit().epoch(),
            guard,
            clocks,
            mailbox,
            operatorCodes,
            progress);
    talk = fresh;
    action.run(() -> {
      LoginResult result =
          guard.permits(cell.id(), login.permit().epoch())
              ? fresh.explained(secrets.guarded(() -> cell.gateway().login(login.permit(), fresh)))
              : LoginResult.of(LoginResult.Kind.ABANDONED, "this node no longer leads");
      progress.accept("");
      fresh.awaits(Tap.NONE);
      if (!result.reportsSuccess()) {
        // An answer from before this failure would look like IBKR's return, and cost a password.
        reach = keptReach(cell);
        log.warn(
            "Could not log in gateway={} result={} reason=\"{}\"",
            cell.id(),
            result.kind(),
            result.detail());
      }
      mailbox.post(new Observation.LoginFinished(login.id(), result));
    });
  }

  void grant(EffectId login, TotpStep step) {
    LoginTalk current = talk;
    if (current != null && current.login().equals(login)) {
      current.grant(step);
    }
  }

  void refuse(EffectId login, String sentence) {
    LoginTalk current = talk;
    if (current != null && current.login().equals(login)) {
      current.refuse(sentence);
    }
  }

  void provideCode(Secret code) {
    mailbox.post(
        new Observation.OperatorCodeArrived(cell.id(), operatorCodes.put(cell.id(), code)));
  }

  void reopen(Effect.ReopenSession reopen) {
    patient = null;
    action.finish(
        reopen.id(),
        () -> {
          if (!guard.permits(cell.id(), reopen.epoch())) {
            throw DriverException.transientError("this node no longer leads");
          }
          GatewayStatus status = cell.gateway().reopen(reopen.compete());
          log.debug("Reopened gateway={} session={}", cell.id(), status.session());
        });
  }

  void logout(EffectId id) {
    patient = null;
    action.finish(id, () -> cell.gateway().logout(cell.logoutTimeout()));
  }

  void fence(EffectId id) {
    patient = null;
    LoginTalk current = talk;
    if (current != null) {
      current.refuse("the gateway is being stopped");
    }
    fence.finish(id, () -> cell.gateway().fence(fenceTimeout()));
  }

  /**
   * At least what self-fencing has. A lease that runs longer leaves more, and a program that must
   * end its session by itself needs it.
   */
  private Duration fenceTimeout() {
    Duration left = guard.left(cell.id());
    Duration most = cell.logoutTimeout();
    Duration lease = left.compareTo(most) < 0 ? left : most;
    return lease.compareTo(cell.fenceTimeout()) > 0 ? lease : cell.fenceTimeout();
  }

  void compare(Effect.ComparePositions compare) {
    patient = compare.id();
    action.run(() -> {
      Observation.PositionsCompared end = compared(compare);
      if (!end.sentence().isEmpty() && !end.sentence().equals(compareTrouble)) {
        log.warn("Could not compare positions gateway={} reason=\"{}\"", cell.id(), end.sentence());
      }
      compareTrouble = end.sentence();
      mailbox.post(end);
    });
  }

  private Observation.PositionsCompared compared(Effect.ComparePositions compare) {
    MonotonicTime begun = clocks.monotonic();
    BooleanSupplier wanted =
        () ->
            compare.id().equals(patient)
                && !((compare.givesWay() || desk.isCancelling()) && action.hasWaiting());
    Comparer.WaitPolicy policy =
        new Comparer.WaitPolicy(
            wanted,
            () -> {
              MonotonicTime until = clocks.monotonic().plus(FILLS_MAX);
              return () -> wanted.getAsBoolean() && clocks.monotonic().isBefore(until);
            },
            found -> wanted.getAsBoolean() && mayWaitForOrders(found, begun));
    Observation.PositionsCompared end;
    try {
      Assessment found = bugs.read("compare positions", () -> comparer.compare(compare, policy));
      end =
          new Observation.PositionsCompared(
              compare.id(), Optional.of(found.report()), "", found.allowances(), found.notes());
      silent = false;
    } catch (DriverException e) {
      doubted |= e.kind() == DriverException.Kind.UNANSWERED;
      end = new Observation.PositionsCompared(compare.id(), Optional.empty(), e.getMessage());
    }
    // One that was cut short may lack the fills that explain its differences.
    boolean gaveWay =
        compare.givesWay()
            && !wanted.getAsBoolean()
            && end.report().filter(ReconciliationReport::clean).isEmpty();
    return gaveWay ? new Observation.PositionsCompared(compare.id(), Optional.empty(), "") : end;
  }

  /** The gate opens or shuts only with the report, so a list that is merely shown gets a limit. */
  private boolean mayWaitForOrders(ReconciliationReport found, MonotonicTime begun) {
    if (!relayOpened) {
      return clocks.monotonic().isBefore(begun.plus(LISTING_MAX));
    }
    return found.clean() || clocks.monotonic().isBefore(begun.plus(LISTING_AFTER_DIFFERENCE_MAX));
  }

  ImmutableList<Discrepancy> discrepancies() {
    return comparer.discrepancies();
  }

  OrderDesk desk() {
    return desk;
  }

  /** On the caller's thread: an operator wants it above all when the lanes are stuck. */
  byte[] picture() throws DriverException {
    return cell.gateway().picture();
  }

  /**
   * On the lane of what acts, so that no call of it is under way once a logout has begun; cut short
   * by whatever else is asked of the gateway.
   */
  void readAccount(Effect.ReadAccount read) {
    patient = read.id();
    action.run(() -> {
      Optional<AccountReading> reading = Optional.empty();
      String sentence = "";
      try {
        reading =
            Optional.of(
                bugs.read("read the account", () -> cell.account().account(() -> mayRead(read))));
      } catch (DriverException e) {
        sentence = e.getMessage();
        doubted |= e.kind() == DriverException.Kind.UNANSWERED;
      }
      tellAccount(sentence);
      if ((silent || doubted) && mayRead(read)) {
        silent = listsNothing(read);
      }
      doubted = false;
      if (reading.isPresent() && !silent) {
        keepExplanations(read);
      }
      mailbox.post(new Observation.AccountRead(read.id(), cell.id(), reading, sentence, silent));
    });
  }

  /** A failure is no reason to make way: the next reading tries again. */
  private void keepExplanations(Effect.ReadAccount read) {
    try {
      bugs.run(
          "explain the day's fills",
          () -> explanations.update(() -> mayRead(read) && !action.hasWaiting()));
      explanationTrouble = "";
    } catch (DriverException e) {
      if (!e.getMessage().equals(explanationTrouble)) {
        log.warn(
            "Could not remember the fills that the books lack gateway={} reason=\"{}\"",
            cell.id(),
            e.getMessage());
      }
      explanationTrouble = e.getMessage();
    }
  }

  /**
   * Asks for what the gate needs. An error is an answer: IBKR would give it to a new leader too,
   * whose gate would stay shut, while orders still pass here.
   */
  private boolean listsNothing(Effect.ReadAccount read) {
    try {
      var _ = bugs.read("read the account", () -> cell.account().positions(() -> mayRead(read)));
      return false;
    } catch (DriverException e) {
      return mayRead(read) ? e.kind() == DriverException.Kind.UNANSWERED : silent;
    }
  }

  private boolean mayRead(Effect.ReadAccount read) {
    return read.id().equals(patient) && guard.permits(cell.id(), read.epoch());
  }

  /** Logs a lasting failure when it begins and when it changes. */
  private void tellAccount(String sentence) {
    if (!sentence.isEmpty() && !sentence.equals(accountTrouble)) {
      log.warn("Could not read the account gateway={} reason=\"{}\"", cell.id(), sentence);
    }
    accountTrouble = sentence;
  }

  /** Only while this node still leads: otherwise the fault would be no drill. */
  void inject(Effect.InjectFault fault) {
    drill.finish(
        fault.id(),
        () -> {
          if (!guard.permits(cell.id(), fault.epoch())) {
            throw DriverException.transientError("this node no longer leads");
          }
          log.warn(
              "Began the fault of a drill gateway={} kind={} drill={} seconds={}",
              cell.id(),
              fault.kind(),
              fault.drill(),
              fault.lasting().toSeconds());
          switch (fault.kind()) {
            case CRASH -> cell.faults().crash();
            case PARTITION -> cell.faults().partition(fault.lasting());
            case GATEWAY_CRASH -> cell.gateway().kill();
            case SWITCHOVER, LOGIN_ONLY ->
                throw new IllegalStateException("no fault to make: " + fault.kind());
          }
        });
  }

  void openRelay(Effect.OpenRelay open) {
    relayOpened = !open.readsOnly();
    // An opening that fails has shut what was there before.
    routeForgotten = true;
    relay.finish(
        open.id(),
        () -> {
          // If this fails, the core takes the relay for shut, so nothing may open it again.
          openedUnder = Optional.empty();
          open(open);
          openedUnder = Optional.of(open);
          if (open.readsOnly()) {
            log.info("Opened the relay for reads gateway={} epoch={}", cell.id(), open.epoch());
          } else {
            log.info("Opened the gate gateway={} epoch={}", cell.id(), open.epoch());
          }
        });
  }

  private void open(Effect.OpenRelay open) throws DriverException {
    if (open.readsOnly()) {
      cell.relay().openForReads(open.epoch());
    } else {
      cell.relay().open(open.epoch());
    }
  }

  void awaitBacklog(EffectId id) {
    relay.run(() -> {
      var _ = cell.relay().awaitBacklog().thenRun(() -> EffectRunner.finish(mailbox, id, () -> {}));
    });
  }

  /** The lane does not wait, so that a halt or a fence can shut the relay meanwhile. */
  void drainRelay(EffectId id) {
    relay.run(() -> {
      openedUnder = Optional.empty();
      drains = true;
      var _ = cell.relay().drain().thenRun(() -> EffectRunner.finish(mailbox, id, () -> {}));
    });
  }

  void shutRelay(EffectId id) {
    relayOpened = false;
    routeForgotten = true;
    relay.run(() -> {
      openedUnder = Optional.empty();
      cell.relay().shut();
      int cutOff = drains ? cell.relay().cutOffByDrain() + leftByEngine() : 0;
      drains = false;
      mailbox.post(
          cutOff == 0
              ? new Observation.EffectFinished(id, true, "")
              : new Observation.OrdersCutOff(id, cutOff));
    });
  }

  /** The handover has stopped the engine, and the relay drops the end of a long backlog then. */
  private int leftByEngine() {
    long gone = cell.relay().undelivered(OrderIntake.Undelivered.PROGRAM_GONE);
    return engine.isPresent() ? Ints.saturatedCast(gone - goneBeforeHandover) : 0;
  }

  /**
   * A relay shuts itself when the lease ends. If a renewal that was under way then arrives after
   * all, as after a pause of the process, this node still serves, and nothing else would open it
   * again.
   */
  private void reopen() {
    Optional<Effect.OpenRelay> last = openedUnder;
    Optional<Epoch> epoch = last.map(Effect.OpenRelay::epoch);
    if (epoch.isEmpty()
        || cell.relay().servingOpening() != 0
        || !guard.permits(cell.id(), epoch.get())
        || clocks.monotonic().isBefore(reopenFrom)) {
      return;
    }
    reopenFrom = clocks.monotonic().plus(REOPEN_PAUSE);
    relay.run(() -> {
      try {
        if (openedUnder.equals(last) && cell.relay().servingOpening() == 0) {
          open(last.orElseThrow());
          log.info("Opened the relay again gateway={} epoch={}", cell.id(), epoch.get());
        }
      } catch (DriverException e) {
        log.warn(
            "Could not open the relay again gateway={} reason=\"{}\"", cell.id(), e.getMessage());
      }
    });
  }

  /**
   * Called after each pass. Does something only when the route has changed, after the relay was
   * shut, or some time after it could not follow the last one. On the relay's lane, so that it
   * comes after the shutting and before the opening that the same decisions led to.
   */
  void passOn(Optional<Route> next, boolean halted) {
    reopen();
    refusals.countHaltOrders(
        halted || openedUnder.filter(Effect.OpenRelay::readsOnly).isPresent(),
        cell.relay().undelivered(OrderIntake.Undelivered.HALT),
        clocks.now().wall());
    refusals
        .news(cell.relay().traffic(), clocks.monotonic())
        .ifPresent(recent -> mailbox.post(new Observation.RefusalsCounted(cell.id(), recent)));
    use.news(cell.relay(), clocks.monotonic())
        .ifPresent(now -> mailbox.post(new Observation.RelayUsed(cell.id(), now)));
    boolean again = passOnAgainAt.filter(at -> !clocks.monotonic().isBefore(at)).isPresent();
    if (next.equals(route) && !routeForgotten && !again) {
      return;
    }
    route = next;
    routeForgotten = false;
    passOnAgainAt = Optional.empty();
    relay.run(() -> {
      try {
        cell.relay().passOn(next);
        passOnTrouble = "";
      } catch (DriverException e) {
        if (!passOnTrouble.equals(e.getMessage())) {
          log.warn(
              "Could not pass trading clients on gateway={} reason=\"{}\"",
              cell.id(),
              e.getMessage());
        }
        passOnTrouble = String.valueOf(e.getMessage());
        passOnAgainAt = Optional.of(clocks.monotonic().plus(PASS_ON_AGAIN));
      }
    });
  }

  /** Shuts and fences whatever the state; one that fails does not keep the other from happening. */
  boolean fenceNow() {
    stopping = true;
    patient = null;
    openedUnder = Optional.empty();
    try {
      cell.relay().shut();
    } catch (RuntimeException e) {
      log.error("Could not shut the relay gateway={}", cell.id(), e);
    }
    return fenceProgram();
  }

  private boolean fenceProgram() {
    try {
      cell.gateway().fence(cell.fenceTimeout());
      return true;
    } catch (DriverException e) {
      log.error("Could not stop gateway={} reason={}", cell.id(), e.getMessage());
    } catch (RuntimeException e) {
      log.error("Could not stop gateway={}", cell.id(), e);
    }
    return false;
  }

  @Override
  public void close() {
    bugs.end();
    patient = null;
    engine.ifPresent(EngineLanes::close);
    for (Lane lane : new Lane[] {action, probe, fence, relay, peer, drill}) {
      lane.close();
    }
    try {
      for (Lane lane : new Lane[] {action, probe}) {
        if (!lane.awaitEnd(END_MAX)) {
          log.warn("A call to the gateway did not end gateway={}", cell.id());
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    cell.relay().close();
    cell.gateway().close();
    cell.expected().ifPresent(PositionSource::close);
  }
}
