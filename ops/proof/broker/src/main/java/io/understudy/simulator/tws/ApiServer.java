package io.understudy.simulator.tws;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The port of IB Gateway for API clients. Tells clients of changes that it sees at IBKR, looking
 * for them five times a second. Safe for threads: it answers one request at a time, under this
 * object's lock.
 */
public final class ApiServer implements AutoCloseable {
  private static final int BACKLOG = 50;
  private static final Duration POLL_EVERY = Duration.ofMillis(200);

  /** As long as IBKR is out of reach, clients are told again and again. */
  private static final Duration LOST_EVERY = Duration.ofMillis(4500);

  /**
   * How the API is set up.
   *
   * @param version the highest server version that it speaks, 200 at most
   * @param readOnly whether requests that change anything are refused
   * @param ordersFirst whether a client gets its open orders before the accounts
   * @param clientsMax how many clients may be connected
   * @param trusted from where clients are answered
   */
  public record Settings(
      InetSocketAddress address,
      int version,
      boolean readOnly,
      boolean ordersFirst,
      int clientsMax,
      Predicate<InetAddress> trusted) {}

  private final Settings settings;
  private final TradingBackend desk;
  private final ServerSocket server;
  private final Set<ApiClient> clients = ConcurrentHashMap.newKeySet();
  private final Map<Integer, ApiClient> started = new ConcurrentHashMap<>();
  private final OrderHandler orders;
  private final RequestPace pace = new RequestPace();
  private final DelayLine toIbkr = new DelayLine();
  private final AtomicInteger delaysUsed = new AtomicInteger();
  private volatile List<OrderDelay> delays = OrderDelay.RECORDED;
  private volatile OptionalInt masterClient = OptionalInt.empty();
  private volatile boolean readOnly;
  private volatile OrderPolicy policy = OrderPolicy.NONE;
  private volatile ApiFault fault = ApiFault.NONE;
  private volatile String versionWarning = "";
  private volatile boolean wedged;
  private final AtomicBoolean answerToLose = new AtomicBoolean();
  private volatile long lostSaid = System.nanoTime();

  /** What clients were told last. Guarded by this object's lock. */
  private Book told;

  private ApiServer(Settings settings, TradingBackend desk, OrderIds ids) throws IOException {
    this.settings = settings;
    this.readOnly = settings.readOnly();
    this.desk = desk;
    told = desk.read("");
    orders = new OrderHandler(this, desk, ids, told);
    server = new ServerSocket();
    server.setReuseAddress(true);
    try {
      server.bind(settings.address(), BACKLOG);
    } catch (IOException e) {
      server.close();
      throw e;
    }
  }

  /** Opens the port. */
  public static ApiServer open(Settings settings, TradingBackend desk, OrderIds ids)
      throws IOException {
    ApiServer opened = new ApiServer(settings, desk, ids);
    var _ = Thread.ofVirtual().name("api-accept").start(opened::accept);
    var _ = Thread.ofVirtual().name("api-changes").start(opened::watch);
    return opened;
  }

  public int port() {
    return server.getLocalPort();
  }

  public void setFault(ApiFault wanted) {
    fault = wanted;
    wedged = false;
    pace.play(wanted);
  }

  /** Orders take these delays in rotation. */
  public void setDelays(List<OrderDelay> wanted) {
    delays = wanted;
  }

  OrderDelay nextDelay() {
    List<OrderDelay> all = plays("instant-orders") ? List.of(OrderDelay.NONE) : delays;
    return all.get(Math.floorMod(delaysUsed.getAndIncrement(), all.size()));
  }

  /** Orders and cancellations that were taken. They outlast their client, but not the program. */
  DelayLine toIbkr() {
    return toIbkr;
  }

  /** Each client that connects from now on gets this text as notice 2172, unless it is empty. */
  public void setVersionWarning(String text) {
    versionWarning = text;
  }

  String versionWarning() {
    return versionWarning;
  }

  /** The next order, change or cancellation is carried out, and its client gets no answer. */
  public void loseAnswer() {
    answerToLose.set(true);
  }

  boolean losesAnswer() {
    return answerToLose.getAndSet(false);
  }

  /** Sends all clients a notice that concerns none of their requests. */
  public void notice(int code, String text) {
    started.values().forEach(client -> client.error(-1, code, text));
  }

  @Override
  public void close() {
    closeQuietly(server);
    clients.forEach(ApiClient::close);
    toIbkr.close();
    pace.play(ApiFault.NONE);
  }

  Settings settings() {
    return settings;
  }

  public void setReadOnly(boolean wanted) {
    readOnly = wanted;
  }

  public void setPolicy(OrderPolicy wanted) {
    policy = wanted;
  }

  OrderPolicy policy() {
    return policy;
  }

  /** Sets the client that learns of the orders and executions of all others. */
  public void setMasterClient(OptionalInt clientId) {
    masterClient = clientId;
  }

  /** Orders that no API client placed count as those of client 0. */
  boolean shows(Book.Order order, int clientId) {
    return order.clientId() == clientId
        || (masterClient.equals(OptionalInt.of(clientId)) && !plays("no-master-client"));
  }

  boolean plays(String brokersFault) {
    return desk.plays(brokersFault);
  }

  /** The connected clients that learn what happens to the order. */
  List<ApiClient> audience(Book.Order order) {
    return started.entrySet().stream()
        .filter(entry -> shows(order, entry.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  OrderHandler orders() {
    return orders;
  }

  RequestPace pace() {
    return pace;
  }

  synchronized Book lastRead() {
    return told;
  }

  boolean isReadOnly() {
    return readOnly;
  }

  ApiFault fault() {
    return wedged ? ApiFault.MUTE : fault;
  }

  void badHello() {
    wedged = fault == ApiFault.WEDGED_BY_BAD_HELLO;
  }

  /** Whether the client got the id that it wants; until it ends no other one gets it. */
  boolean register(int clientId, ApiClient client) {
    return started.putIfAbsent(clientId, client) == null;
  }

  /** Reads the current state for a client's request, and reports changes to all clients. */
  synchronized Book read(String use) throws IOException {
    Book now = desk.read(use);
    tell(now);
    return now;
  }

  /** The same for a list, which may lag. */
  Book list(String use) throws IOException {
    return desk.listed(use, read(use));
  }

  private void tell(Book now) {
    if (now.connected() != told.connected()) {
      if (now.connected()) {
        notice(1102, Notices.RESTORED);
      } else {
        noticeLost();
      }
    }
    if (now.revision() != told.revision()) {
      orders.tell(told, now);
    }
    started.values().forEach(client -> client.update(now));
    told = now;
  }

  private void noticeLost() {
    lostSaid = System.nanoTime();
    notice(1100, Notices.LOST);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        if (clients.size() >= settings.clientsMax() || fault == ApiFault.FULL) {
          closeQuietly(socket);
          continue;
        }
        ApiClient client = new ApiClient(this, socket);
        clients.add(client);
        var _ = Thread.ofVirtual().name("api-client").start(() -> serve(client));
      } catch (IOException e) {
        // The port was closed, or one connection failed before it was accepted.
      }
    }
  }

  private void serve(ApiClient client) {
    try {
      client.serve();
    } finally {
      clients.remove(client);
      started.values().remove(client);
    }
  }

  private void watch() {
    try {
      while (!server.isClosed()) {
        Thread.sleep(POLL_EVERY);
        poll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void poll() {
    try {
      if (read("").connected()) {
        synchronized (this) {
          orders.sendQueued();
        }
      } else if (System.nanoTime() - lostSaid > LOST_EVERY.toNanos()) {
        noticeLost();
      }
    } catch (IOException e) {
      // IBKR did not answer; the next poll follows.
    }
  }

  static void closeQuietly(AutoCloseable closeable) {
    try {
      closeable.close();
    } catch (Exception e) {
      // Closing is all that was wanted.
    }
  }
}
