package io.understudy.node.driver.twsapi;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Bytes;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.driver.twsapi.AdmissionWatch.Refusal;
import io.understudy.node.spi.DriverException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The client for the text form of the protocol, server versions 100 to 187. */
public final class TextClient implements TwsClient {
  private static final int ENTRIES_MAX = 50_000;
  private static final int COMPLETED_ORDERS_FROM_VERSION = 150;

  private final TwsConnection connection;
  private final GatewayTime time;
  private final Duration limit;
  private final AtomicLong requests = new AtomicLong();
  private final AccountSummary summary = new AccountSummary();

  /** Positions and orders come without the number of their request: one list at a time. */
  private final Semaphore turn = new Semaphore(1, true);

  private volatile Optional<String> versionWarning = Optional.empty();
  private volatile Optional<Notice> lastError = Optional.empty();
  private volatile ImmutableSet<String> accounts = ImmutableSet.of();
  private volatile OptionalLong nextOrderId = OptionalLong.empty();
  private volatile boolean brokerConnected = true;
  private volatile boolean positionsAsked;
  private volatile int serverVersion;
  private volatile ZoneId zone = ZoneId.systemDefault();

  private TextClient(
      InetSocketAddress address, Duration limit, Runnable onRequest, Consumer<Throwable> onBug)
      throws DriverException {
    this.limit = limit;
    this.connection = TwsConnection.open(address, limit, this::note, onRequest, onBug);
    this.time = new GatewayTime(connection);
  }

  /** The same on loopback. */
  public static TwsClient connect(int port, int clientId, Duration limit) throws DriverException {
    return connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
        clientId,
        limit,
        () -> {},
        Throwables::throwIfUnchecked,
        _ -> {});
  }

  /**
   * Connects, agrees on a version, starts the session and waits for the accounts; each of the four
   * within the limit.
   *
   * @param address on this host: the API has no encryption and no password
   * @param clientId from 0; of no other client of that gateway, nor of one that has just ended
   * @param onRefusal gets the gateway's last error, if it sent one and the start failed
   * @throws DriverException (permanent) if the gateway has a version that cannot be read
   */
  static TextClient connect(
      InetSocketAddress address,
      int clientId,
      Duration limit,
      Runnable onRequest,
      Consumer<Throwable> onBug,
      Consumer<Notice> onRefusal)
      throws DriverException {
    TextClient client = new TextClient(address, limit, onRequest, onBug);
    try {
      client.start(clientId, /* withOrderId= */ false);
      return client;
    } catch (DriverException | RuntimeException e) {
      client.close();
      client.lastError.ifPresent(onRefusal);
      throw e;
    }
  }

  void onLoss(Runnable listener) {
    connection.onLoss(listener);
  }

  /** Begins as a trading program would, and leaves. Empty if the gateway has admitted it. */
  static Optional<Refusal> checkAdmission(
      InetSocketAddress address,
      int clientId,
      Duration limit,
      Runnable onRequest,
      Consumer<Throwable> onBug,
      boolean withOrderId) {
    TextClient client;
    try {
      client = new TextClient(address, limit, onRequest, onBug);
    } catch (DriverException _) {
      return Optional.of(new Refusal("the gateway's port takes no new connection", false));
    }
    try (client) {
      client.start(clientId, withOrderId);
      return Optional.empty();
    } catch (DriverException e) {
      return Optional.of(client.refusal(e));
    }
  }

  private Refusal refusal(DriverException failure) {
    if (serverVersion == 0 && failure.kind() != DriverException.Kind.UNANSWERED) {
      return new Refusal("the gateway closes a new connection at once, and may be full", true);
    }
    String lacking = serverVersion == 0 ? "greeting" : accounts.isEmpty() ? "accounts" : "order id";
    return new Refusal(
        "the gateway gives a new connection no "
            + lacking
            + lastError.map(notice -> ", and says " + notice.quoted()).orElse(""),
        false);
  }

  private void start(int clientId, boolean withOrderId) throws DriverException {
    var _ =
        connection.ask(
            "its version",
            TwsRequest.hello(),
            answer -> Optional.of(answer).filter(TwsResponse.Greeting.class::isInstance));
    var _ =
        connection.ask(
            "the accounts",
            TwsRequest.start(clientId),
            answer -> {
              if (answer instanceof TwsResponse.Notified(Notice notice)
                  && notice.kind() == Notice.Kind.DUPLICATE_CLIENT_ID) {
                throw DriverException.transientError(
                    "IB Gateway's API already has a client with the id "
                        + clientId
                        + ": connect with another one");
              }
              boolean begun =
                  withOrderId
                      ? !accounts.isEmpty() && nextOrderId.isPresent()
                      : answer instanceof TwsResponse.Accounts;
              return Optional.of(answer).filter(_ -> begun);
            });
  }

  @Override
  public void checkReady(String account) throws DriverException {
    if (!accounts.contains(account)) {
      throw DriverException.permanentError(
          "IB Gateway is logged in, but the configured account is not among its "
              + accounts.size()
              + " accounts: correct the account or the user");
    }
    var _ = currentTime();
  }

  @Override
  public ImmutableSet<String> accounts() {
    return accounts;
  }

  @Override
  public OptionalLong nextOrderId() {
    return nextOrderId;
  }

  @Override
  public boolean isReadOnly() throws DriverException {
    return inTurn(() ->
        connection.ask(
            "the next order id",
            TwsRequest.nextOrderId(),
            answer ->
                answer instanceof TwsResponse.Notified(Notice notice)
                        && notice.kind() == Notice.Kind.READ_ONLY
                    ? Optional.of(true)
                    : Optional.of(false).filter(_ -> answer instanceof TwsResponse.NextOrderId)));
  }

  @Override
  public Instant currentTime() throws DriverException {
    return time.recent();
  }

  @Override
  public ImmutableList<Position> positions() throws DriverException {
    record Key(String account, String instrument) {}

    Map<Key, Position> held = new LinkedHashMap<>();
    return inTurn(() -> {
      if (positionsAsked) {
        // Positions that changed came until the gateway had read that no more were wanted.
        var _ = time.fresh();
      }
      positionsAsked = true;
      ImmutableList<Position> positions =
          connection.ask(
              "the positions",
              TwsRequest.positions(),
              answer -> {
                checkNotRefused(answer, Notice.NO_REQUEST, "the positions");
                if (answer instanceof TwsResponse.PositionReport(Position position)) {
                  var _ = held.put(new Key(position.account(), position.instrument()), position);
                  checkSize(held.size(), "positions");
                }
                return answer instanceof TwsResponse.PositionsEnd
                    ? Optional.of(
                        held.values().stream()
                            .filter(position -> position.quantity().signum() != 0)
                            .collect(ImmutableList.toImmutableList()))
                    : Optional.empty();
              });
      connection.send(TwsRequest.cancelPositions());
      return positions;
    });
  }

  @Override
  public ImmutableList<OpenOrder> openOrders() throws DriverException {
    // Kept separately, because an order may come again after its last status.
    Map<OpenOrder.Key, OpenOrder> orders = new LinkedHashMap<>();
    Map<OpenOrder.Key, OpenOrder.Status> statuses = new LinkedHashMap<>();
    return inTurn(() ->
        connection.ask(
            "the open orders",
            TwsRequest.openOrders(),
            answer -> {
              checkNotRefused(answer, Notice.NO_REQUEST, "the open orders");
              if (answer instanceof TwsResponse.Ordered(OpenOrder order)) {
                var _ = orders.put(order.key(), order);
              } else if (answer instanceof TwsResponse.OrderStatus(var key, var status)) {
                var _ = statuses.put(key, status);
              }
              checkSize(orders.size() + statuses.size(), "orders");
              return answer instanceof TwsResponse.OrdersEnd
                  ? Optional.of(
                      orders.values().stream()
                          .map(order ->
                              order.with(statuses.getOrDefault(order.key(), order.status())))
                          .filter(order -> !order.status().isFinal())
                          .collect(ImmutableList.toImmutableList()))
                  : Optional.empty();
            }));
  }

  @Override
  public ImmutableMap<Long, OpenOrder.Status> completedOrders() throws DriverException {
    if (serverVersion < COMPLETED_ORDERS_FROM_VERSION) {
      return ImmutableMap.of();
    }
    Map<Long, OpenOrder.Status> ended = new LinkedHashMap<>();
    return inTurn(() ->
        connection.ask(
            "the completed orders",
            TwsRequest.completedOrders(),
            answer -> {
              checkNotRefused(answer, Notice.NO_REQUEST, "the completed orders");
              if (answer instanceof TwsResponse.Completed(long id, OpenOrder.Status status)) {
                var _ = ended.put(id, status);
                checkSize(ended.size(), "orders");
              }
              return answer instanceof TwsResponse.CompletedEnd
                  ? Optional.of(ImmutableMap.copyOf(ended))
                  : Optional.empty();
            }));
  }

  @Override
  public Executions executions() throws DriverException {
    long request = requests.incrementAndGet();
    DayExecutions day = new DayExecutions(zone);
    var _ =
        connection.ask(
            "the executions",
            TwsRequest.executions(request),
            answer -> {
              checkNotRefused(answer, request, "the executions");
              if (answer instanceof TwsResponse.Executed(long of, var report) && of == request) {
                checkSize(day.add(report), "executions");
              }
              return Optional.of(answer).filter(new TwsResponse.ExecutionsEnd(request)::equals);
            });
    // The time afterwards, since midnight may have passed meanwhile.
    return day.all(currentTime(), brokerConnected);
  }

  @Override
  public void cancelAllOrders(BooleanSupplier mayGoOn) throws DriverException {
    var _ =
        inTurn(() -> {
          if (!mayGoOn.getAsBoolean()) {
            throw DriverException.transientError("IBKR was not asked");
          }
          // It has no answer of its own: a refusal comes before the end of the next list.
          return connection.ask(
              "whether it cancels the orders",
              Bytes.concat(TwsRequest.globalCancel(), TwsRequest.openOrders()),
              answer -> {
                if (answer instanceof TwsResponse.Notified(Notice notice)
                    && notice.refuses(Notice.NO_REQUEST)) {
                  throw DriverException.transientError("IB Gateway refused: " + notice.text());
                }
                return Optional.of(answer).filter(TwsResponse.OrdersEnd.class::isInstance);
              });
        });
  }

  @Override
  public ImmutableList<AccountValue> accountSummary(ImmutableList<String> tags)
      throws DriverException {
    return inTurn(() -> {
      Optional<ImmutableList<AccountValue>> kept = summary.kept(tags);
      if (kept.isPresent()) {
        return kept.get();
      }
      long request = requests.incrementAndGet();
      Optional<byte[]> cancellation = summary.begin(request, tags);
      if (cancellation.isPresent()) {
        connection.send(cancellation.get());
      }
      return connection.ask(
          "the account summary",
          TwsRequest.accountSummary(request, tags),
          answer -> {
            checkNotRefused(answer, request, "the account summary");
            return summary.kept(tags);
          });
    });
  }

  @Override
  public Optional<String> versionWarning() {
    return versionWarning;
  }

  @Override
  public boolean isBrokerConnected() {
    return brokerConnected;
  }

  @Override
  public void close() {
    connection.close();
  }

  /** Called by the connection's reader. */
  private void note(TwsResponse answer) throws DriverException {
    summary.take(answer);
    switch (answer) {
      case TwsResponse.Accounts(var told) -> accounts = told;
      case TwsResponse.NextOrderId(long id) -> nextOrderId = OptionalLong.of(id);
      case TwsResponse.Notified(Notice notice) -> note(notice);
      case TwsResponse.Greeting(int version, String greeted) -> {
        serverVersion = version;
        zone = Timestamps.zone(greeted, InstantSource.system().instant(), zone).orElse(zone);
      }
      case TwsResponse.Time _,
          TwsResponse.Completed _,
          TwsResponse.CompletedEnd _,
          TwsResponse.Executed _,
          TwsResponse.ExecutionsEnd _,
          TwsResponse.PositionReport _,
          TwsResponse.PositionsEnd _,
          TwsResponse.Ordered _,
          TwsResponse.OrderStatus _,
          TwsResponse.OrdersEnd _,
          TwsResponse.Summed _,
          TwsResponse.SummaryEnd _,
          TwsResponse.Unrequested _ -> {
        // Only for those who asked.
      }
    }
  }

  private void note(Notice notice) {
    switch (notice.kind()) {
      case CONNECTION_LOST -> brokerConnected = false;
      case CONNECTION_RESTORED -> brokerConnected = true;
      case VERSION_WARNING -> versionWarning = Optional.of(notice.text());
      case ERROR -> lastError = Optional.of(notice);
      case READ_ONLY, DUPLICATE_CLIENT_ID, INFORMATIONAL -> {}
    }
  }

  private interface Reading<T> {
    T read() throws DriverException;
  }

  private <T> T inTurn(Reading<T> reading) throws DriverException {
    try {
      if (!turn.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        throw DriverException.transientError(
            "IB Gateway's API was still busy with the list asked for before: ask again");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DriverException.transientError("Interrupted while waiting for IB Gateway's API", e);
    }
    try {
      // The gateway sends orders by itself at the start, with an end of their own. They have been
      // read once the time has arrived (that the gateway answers in order was not verified).
      var _ = currentTime();
      return reading.read();
    } finally {
      turn.release();
    }
  }

  private static void checkNotRefused(TwsResponse answer, long request, String what)
      throws DriverException {
    if (answer instanceof TwsResponse.Notified(Notice notice) && notice.refuses(request)) {
      throw DriverException.transientError(
          notice.kind() == Notice.Kind.READ_ONLY
              ? "IB Gateway's API is read-only and does not report "
                  + what
                  + ": set ib-gateway.read-only to false"
              : "IB Gateway's API refused to report " + what + ": " + notice.text());
    }
  }

  private static void checkSize(int size, String what) throws DriverException {
    if (size > ENTRIES_MAX) {
      throw DriverException.transientError(
          "IB Gateway's API sent more than " + ENTRIES_MAX + " " + what + ": restart the gateway");
    }
  }
}
