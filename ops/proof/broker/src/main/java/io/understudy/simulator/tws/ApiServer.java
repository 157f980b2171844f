package io.understudy.simulator.tws;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The port of IB Gateway for API clients. Tells clients of changes that it sees at IBKR, looking
 * for them five times a second. Safe for threads.
 */
public final class ApiServer implements AutoCloseable {
  private static final int BACKLOG = 50;
  private static final Duration LOOK_EVERY = Duration.ofMillis(200);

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
  private final TradingDesk desk;
  private final ServerSocket server;
  private final Set<ApiClient> clients = ConcurrentHashMap.newKeySet();
  private final Map<Integer, ApiClient> started = new ConcurrentHashMap<>();
  private volatile boolean readOnly;
  private volatile ApiFault fault = ApiFault.NONE;
  private volatile boolean wedged;
  private volatile long lostSaid = System.nanoTime();

  /** What clients were told last. Guarded by this object's lock. */
  private Book told;

  private ApiServer(Settings settings, TradingDesk desk) throws IOException {
    this.settings = settings;
    this.readOnly = settings.readOnly();
    this.desk = desk;
    told = desk.read("");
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
  public static ApiServer open(Settings settings, TradingDesk desk) throws IOException {
    ApiServer opened = new ApiServer(settings, desk);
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
  }

  /** Sends all clients a notice that concerns none of their requests. */
  public void notice(int code, String text) {
    started.values().forEach(client -> client.error(-1, code, text));
  }

  @Override
  public void close() {
    closeQuietly(server);
    clients.forEach(ApiClient::close);
  }

  Settings settings() {
    return settings;
  }

  public void setReadOnly(boolean wanted) {
    readOnly = wanted;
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

  /** Places an order and reports it to its client: first as accepted, then in its current state. */
  synchronized void place(OrderRequest order) throws IOException {
    int permId = desk.place(order);
    Book now = desk.read("");
    Optional<Book.Order> placed = now.order(permId);
    placed.map(Book.Order::fresh).ifPresent(this::tellOrder);
    tell(now);
  }

  synchronized boolean cancel(int permId) throws IOException {
    boolean cancelled = desk.cancel(permId);
    tell(desk.read(""));
    return cancelled;
  }

  private void tell(Book now) {
    if (now.connected() != told.connected()) {
      if (now.connected()) {
        notice(1102, Notices.RESTORED);
      } else {
        noticeLost();
      }
    }
    List<String> known = told.executions().stream().map(Book.Execution::id).toList();
    for (Book.Order order : now.orders()) {
      Optional<Book.Order> before = told.order(order.permId());
      List<Book.Execution> news =
          now.executions().stream()
              .filter(found -> found.permId() == order.permId() && !known.contains(found.id()))
              .toList();
      news.forEach(found -> owner(order).ifPresent(client -> client.execution(order, found)));
      if (!before.equals(Optional.of(order)) && !order.status().equals("PreSubmitted")) {
        tellOrder(order);
      }
      news.forEach(found -> owner(order).ifPresent(client -> client.commission(order, found)));
    }
    told = now;
  }

  private void noticeLost() {
    lostSaid = System.nanoTime();
    notice(1100, Notices.LOST);
  }

  private void tellOrder(Book.Order order) {
    owner(order)
        .ifPresent(client -> {
          if (order.status().equals("Cancelled")) {
            client.orderStatus(order);
          } else {
            client.openOrder(order, Optional.empty());
          }
        });
  }

  private Optional<ApiClient> owner(Book.Order order) {
    return order.orderId() == 0
        ? Optional.empty()
        : Optional.ofNullable(started.get(order.clientId()));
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
        Thread.sleep(LOOK_EVERY);
        look();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look() {
    try {
      if (!read("").connected() && System.nanoTime() - lostSaid > LOST_EVERY.toNanos()) {
        noticeLost();
      }
    } catch (IOException e) {
      // IBKR did not answer; the next look follows.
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
