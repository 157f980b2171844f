package io.understudy.node.loop;

import static io.understudy.testing.Waits.await;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.spi.ProgramRestart;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A gateway whose every call takes no time; its log knows neither gateway nor epoch. */
final class FakeGateway implements GatewayDriver {
  volatile Optional<String> inputs = Optional.empty();

  private static final Logger LOG = LoggerFactory.getLogger(FakeGateway.class);

  private final NodeId node;
  private final FakeBroker broker;
  private boolean running;

  /** Whether the program that runs now has logged in. */
  private boolean loggedIn;

  private boolean wantsCode;
  private Duration fenceTimeout = Duration.ZERO;
  private ImmutableList<Position> positions = ImmutableList.of();
  private volatile Optional<ImmutableList<WorkingOrder>> orders = Optional.of(ImmutableList.of());
  private volatile boolean neverLoadsOrders;
  private volatile boolean slowPositions;
  private final AtomicInteger waits = new AtomicInteger();
  private volatile boolean listsLater;
  private volatile boolean listsOneDay;
  private final AtomicInteger executionsAsked = new AtomicInteger();
  private volatile ImmutableList<WorkingOrder> inactive = ImmutableList.of();
  private volatile String doubt = "";
  private final Map<String, Orders.Ending> ended = new ConcurrentHashMap<>();
  private volatile Optional<Executions> executions = Optional.of(Executions.UNKNOWN);
  private AccountReading account = new AccountReading(ImmutableList.of(), OrderCounts.NONE, true);
  private Optional<LoginResult> refusal = Optional.empty();
  private final Semaphore fenced = new Semaphore(0);
  private volatile Optional<ProgramRestart> restart = Optional.empty();
  private int probes;
  private volatile Reachability reach = Reachability.UNKNOWN;
  private volatile boolean stalls;
  private volatile Optional<Semaphore> phone = Optional.empty();
  private volatile boolean immortal;
  private volatile boolean ignoresLogouts;
  private volatile Optional<DriverException> broken = Optional.empty();

  FakeGateway(NodeId node, FakeBroker broker) {
    this.node = node;
    this.broker = broker;
  }

  synchronized void holds(ImmutableList<Position> held) {
    positions = held;
  }

  synchronized void asksForCodes() {
    wantsCode = true;
  }

  synchronized void refuses(LoginResult result) {
    refusal = Optional.of(result);
  }

  /** The next logins do not go on before the gateway is fenced. */
  void stallsLogins(boolean value) {
    stalls = value;
  }

  /** The next logins wait for a permit of the result, as for a tap. */
  Semaphore sendsPushes() {
    Semaphore taps = new Semaphore(0);
    phone = Optional.of(taps);
    return taps;
  }

  /** What the last fence was given. */
  synchronized Duration fenceTimeout() {
    return fenceTimeout;
  }

  /** Neither a logout nor a fence can be confirmed. */
  void cannotBeStopped() {
    ignoresLogouts = true;
    immortal = true;
  }

  /** Whether no fence can be confirmed. */
  void cannotBeFenced(boolean value) {
    immortal = value;
  }

  /** No program can be started, for that reason. */
  void finds(Reachability value) {
    reach = value;
  }

  @Override
  public Reachability reach() {
    return reach;
  }

  synchronized int probes() {
    return probes;
  }

  void cannotStart(DriverException cause) {
    broken = Optional.of(cause);
  }

  @Override
  public synchronized GatewayStatus start() throws DriverException {
    if (broken.isPresent()) {
      throw broken.orElseThrow();
    }
    LOG.debug("Started a program");
    running = true;
    return probe();
  }

  @Override
  public Optional<String> startInputs(boolean cold) {
    return inputs;
  }

  @Override
  public synchronized GatewayStatus probe() {
    probes++;
    if (!running) {
      return GatewayStatus.of(ProcessState.STOPPED, SessionState.LOGGED_OUT, "stopped");
    }
    boolean ours = loggedIn && broker.holder().equals(Optional.of(node));
    return GatewayStatus.of(
        ProcessState.LISTENING,
        ours ? SessionState.ESTABLISHED : SessionState.LOGGED_OUT,
        ours ? "established" : "logged out");
  }

  @Override
  public LoginResult login(LoginPermit permit, LoginConversation conversation) {
    if (!runs()) {
      return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, "no program runs");
    }
    fenced.drainPermits();
    try {
      conversation.checkEntitled();
      if (stalls) {
        var _ = fenced.tryAcquire(1, TimeUnit.MINUTES);
        return LoginResult.of(LoginResult.Kind.ABANDONED, "cut short");
      }
      if (phone.isPresent()) {
        conversation.awaits(Tap.AWAITED);
        var _ = phone.orElseThrow().tryAcquire(1, TimeUnit.MINUTES);
      }
      if (codesWanted()) {
        conversation.requestCode(Duration.ofSeconds(40)).close();
      }
      conversation.checkEntitled();
    } catch (InterruptedException _) {
      return LoginResult.of(LoginResult.Kind.ABANDONED, "cut short");
    } catch (LoginAbandoned e) {
      return LoginResult.of(LoginResult.Kind.ABANDONED, String.valueOf(e.getMessage()));
    }
    return submit();
  }

  private synchronized boolean runs() {
    return running;
  }

  private synchronized boolean codesWanted() {
    return wantsCode;
  }

  private synchronized LoginResult submit() {
    if (refusal.isPresent()) {
      return refusal.orElseThrow();
    }
    LOG.debug("Logged in");
    broker.login(node, true);
    loggedIn = true;
    return LoginResult.of(LoginResult.Kind.SUBMITTED, "logged in");
  }

  @Override
  public GatewayStatus reopen(boolean compete) {
    return probe();
  }

  @Override
  public synchronized void logout(Duration timeout) throws DriverException {
    if (ignoresLogouts) {
      throw DriverException.transientError("The gateway does not answer");
    }
    running = false;
    loggedIn = false;
    broker.logout(node);
  }

  @Override
  public synchronized void fence(Duration timeout) throws DriverException {
    fenceTimeout = timeout;
    if (immortal) {
      throw DriverException.transientError("The gateway process does not end, even after SIGKILL");
    }
    fenced.release();
    running = false;
    loggedIn = false;
    broker.logout(node);
  }

  /** From now on the program can restart, which ends it at once. */
  void restarts(boolean keepsSession) {
    restart =
        Optional.of(
            new ProgramRestart() {
              @Override
              public boolean keepsSession() {
                return keepsSession;
              }

              @Override
              public void run(Epoch epoch, BooleanSupplier mayGoOn) {
                kill();
              }
            });
  }

  @Override
  public Optional<ProgramRestart> restart() {
    return restart;
  }

  @Override
  public synchronized void kill() {
    running = false;
    loggedIn = false;
  }

  @Override
  public ImmutableList<Position> positions(BooleanSupplier mayGoOn) {
    LOG.debug("Read positions");
    if (slowPositions) {
      waits.incrementAndGet();
      await("the wait for the positions ends").until(() -> !mayGoOn.getAsBoolean());
    }
    synchronized (this) {
      return positions;
    }
  }

  /** From now on, a reading of positions lasts for as long as it is wanted. */
  void delaysPositions() {
    slowPositions = true;
  }

  @Override
  public Orders orders(ImmutableSet<String> followed, BooleanSupplier mayGoOn)
      throws DriverException {
    if (neverLoadsOrders) {
      waits.incrementAndGet();
      await("the wait for the list ends").until(() -> !mayGoOn.getAsBoolean());
      throw DriverException.transientError("The wait was cut short");
    }
    return new Orders(
        orders.orElseThrow(() -> DriverException.transientError("The API is read-only")),
        inactive,
        ImmutableMap.copyOf(Maps.filterKeys(ended, followed::contains)),
        doubt);
  }

  /** Fills an open order to buy; it is then the only position and the only execution. */
  void fills(String id) {
    List<WorkingOrder> open = new ArrayList<>(orders.orElseThrow());
    WorkingOrder order = open.stream().filter(each -> each.id().equals(id)).findAny().orElseThrow();
    open.remove(order);
    orders = Optional.of(ImmutableList.copyOf(open));
    ended.put(id, Orders.Ending.FILLED);
    BigDecimal quantity = new BigDecimal(order.quantity());
    holds(
        ImmutableList.of(
            new Position(
                order.account(), order.instrument(), "STK", quantity, order.description())));
    Execution fill =
        new Execution(
            "fill-" + id,
            Instant.EPOCH,
            order.account(),
            order.instrument(),
            "STK",
            quantity,
            BigDecimal.ONE,
            id,
            order.reference(),
            Execution.Origin.API,
            order.description());
    executed(Optional.of(new Executions(ImmutableList.of(fill), Optional.of(Instant.EPOCH))));
  }

  void listsAsInactive(WorkingOrder order) {
    inactive = ImmutableList.of(order);
  }

  /** Why its lists of orders may be incomplete from now on. */
  void doubts(String reason) {
    doubt = reason;
  }

  @Override
  public ImmutableMap<String, String> cancel(
      ImmutableList<WorkingOrder> open, BooleanSupplier mayGoOn) throws DriverException {
    if (!mayGoOn.getAsBoolean()) {
      throw DriverException.transientError("IBKR was not asked");
    }
    orders.ifPresent(all -> all.forEach(order -> ended.put(order.id(), Orders.Ending.CANCELLED)));
    orders = orders.map(_ -> ImmutableList.of());
    return ImmutableMap.of();
  }

  /** How many calls have waited for a list that never loads. */
  int waitsForLists() {
    return waits.get();
  }

  /** From now on, a call for its open orders lasts until the caller gives up. */
  void neverLoadsOrders() {
    neverLoadsOrders = true;
  }

  /** Its open orders from now on; empty if it refuses to list them. */
  void lists(Optional<ImmutableList<WorkingOrder>> open) {
    orders = open;
  }

  int executionsAsked() {
    return executionsAsked.get();
  }

  /** Its executions from now on; empty if it fails to list them. */
  void executed(Optional<Executions> listed) {
    executions = listed;
  }

  @Override
  public Executions executions(Instant since, BooleanSupplier mayGoOn) throws DriverException {
    executionsAsked.incrementAndGet();
    return executions.orElseThrow(() -> DriverException.transientError("IBKR did not answer"));
  }

  @Override
  public boolean forgetsExecutionsAtMidnight() {
    return listsOneDay;
  }

  void listsOnlyTheDaysExecutions() {
    listsOneDay = true;
  }

  @Override
  public boolean listsOrders() {
    return true;
  }

  @Override
  public boolean listsOrdersLater() {
    return listsLater;
  }

  void listsOrdersSlowly() {
    listsLater = true;
  }

  /** One account that is worth this from now on. */
  synchronized void isWorth(String netLiquidation) {
    account =
        new AccountReading(
            ImmutableList.of(
                new AccountFigures(
                    "U1",
                    "USD",
                    new BigDecimal(netLiquidation),
                    Optional.empty(),
                    Optional.empty())),
            OrderCounts.NONE,
            true);
  }

  @Override
  public synchronized AccountReading account(BooleanSupplier mayGoOn) {
    return account;
  }

  @Override
  public byte[] picture() throws DriverException {
    throw DriverException.transientError("It has no windows");
  }

  @Override
  public void close() {}
}
