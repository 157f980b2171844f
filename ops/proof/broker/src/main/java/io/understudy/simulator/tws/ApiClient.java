package io.understudy.simulator.tws;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One client of the API, from its hello to its end. Messages may be sent from any thread. */
final class ApiClient {
  private static final Pattern OFFER = Pattern.compile("v(\\d{1,4})(?:\\.\\.(\\d{1,4}))?( .*)?");
  private static final Duration ID_IN_USE_PAUSE = Duration.ofMillis(700);

  /** What a gateway in read-only mode refuses. */
  private static final Set<String> CHANGING = Set.of("3", "4", "8", "58");

  /** Orders and cancellations. */
  private static final Set<String> TRADING = Set.of("3", "4", "58");

  /** The requests for lists of orders and executions. */
  private static final Set<String> LISTING = Set.of("5", "7", "16", "99");

  private final ApiServer server;
  private final Socket socket;
  private volatile Messages messages = new Messages(0);
  private volatile int clientId = -1;
  private final DelayLine answers = new DelayLine();

  // For the request that is being carried out.
  private volatile boolean unanswered;
  private volatile Duration roundTrip = Duration.ZERO;

  private int version;
  private Subscriptions subscriptions = new Subscriptions(messages, this::sendTogether);
  private long timeAgainAt = System.nanoTime();

  ApiClient(ApiServer server, Socket socket) {
    this.server = server;
    this.socket = socket;
  }

  void close() {
    ApiServer.closeQuietly(socket);
  }

  void serve() {
    try (socket) {
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      boolean silent =
          server.fault() == ApiFault.MUTE
              || server.fault() == ApiFault.NO_NEW_CONNECTIONS
              || !server.settings().trusted().test(socket.getInetAddress());
      if (silent) {
        in.transferTo(OutputStream.nullOutputStream());
        return;
      }
      if (!Frames.greets(in) || !hello(Frames.read(in))) {
        server.badHello();
        return;
      }
      while (answer(Frames.read(in))) {
        // The next request follows.
      }
    } catch (IOException e) {
      // The client is gone or does not speak the API; there is nothing to answer.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      answers.close();
    }
  }

  /** Agrees on the highest version that both know; returns whether there is one. */
  private boolean hello(List<String> offer) {
    Matcher matcher = OFFER.matcher(offer.getFirst());
    if (!matcher.matches()) {
      return false;
    }
    int lowest = Integer.parseInt(matcher.group(1));
    String last = matcher.group(2);
    int highest = last == null ? lowest : Integer.parseInt(last);
    version = Math.min(highest, server.settings().version());
    messages = new Messages(version);
    subscriptions = new Subscriptions(messages, this::sendTogether);
    if (version < lowest) {
      return false;
    }
    send(messages.hello(Instant.now()));
    return true;
  }

  /** Returns whether the connection goes on. */
  private boolean answer(List<String> request) throws IOException, InterruptedException {
    if (server.fault() == ApiFault.HELLO_ONLY || server.fault() == ApiFault.MUTE) {
      return true;
    }
    server.pace().awaitTurn();
    String id = request.getFirst();
    if (clientId < 0) {
      return id.equals("71") && start(Integer.parseInt(field(request, 2)));
    }
    if (server.isReadOnly() && CHANGING.contains(id)) {
      error(-1, 321, Notices.READ_ONLY);
      return true;
    }
    if ((server.fault() == ApiFault.NO_LISTS || server.plays("unreadable-positions"))
        && id.equals("61")) {
      error(-1, 2151, Notices.NO_POSITIONS);
      return true;
    }
    if (server.fault() == ApiFault.NO_LISTS && LISTING.contains(id)) {
      return true;
    }
    if (TRADING.contains(id)) {
      OrderDelay delay = server.nextDelay();
      Duration sending = id.equals("3") ? delay.sending() : Duration.ZERO;
      server.toIbkr().run(sending, () -> handle(request, delay.roundTrip()));
    } else {
      handle(request, Duration.ZERO);
    }
    return !socket.isClosed();
  }

  private void handle(List<String> request, Duration answerDelay) {
    String id = request.getFirst();
    synchronized (server) {
      try {
        unanswered = (id.equals("3") || id.equals("4")) && server.losesAnswer();
        roundTrip = answerDelay;
        carryOut(request);
      } catch (IllegalArgumentException e) {
        error(-1, 320, "Error reading request. " + e.getMessage());
      } catch (IOException _) {
        close();
      } finally {
        unanswered = false;
        roundTrip = Duration.ZERO;
      }
    }
  }

  private void carryOut(List<String> request) throws IOException {
    switch (request.getFirst()) {
      case "1" -> subscriptions.marketData(request, server.read("reqMktData"));
      case "3" -> server.orders().place(this, OrderRequest.parse(request, version, clientId));
      case "4" -> server.orders().cancel(this, number(request, version < 192 ? 2 : 1));
      case "5" -> openOrders(server.list("reqOpenOrders"), false);
      case "6" -> subscriptions.accountUpdates(request, server.read("reqAccountUpdates"));
      case "7" -> executions(number(request, 2), ExecutionFilter.parse(request));
      case "8" -> send(messages.nextId(server.orders().nextId(clientId)));
      case "9" -> contractDetails(number(request, 2), Contract.parse(request, 3));
      case "16" -> openOrders(server.list("reqAllOpenOrders"), true);
      case "17" -> send(messages.accounts(server.read("").accounts()));
      case "49" -> time();
      case "58" -> server.orders().cancelAll();
      case "61" -> subscriptions.positions(server.list("reqPositions"));
      case "62" -> subscriptions.summary(request, server.read("reqAccountSummary"));
      case "76" -> subscriptions.accountValues(request, server.read("reqAccountUpdates"));
      case "99" -> completedOrders(NumberFormats.isOn(field(request, 1)));
      case "2", "63", "64", "77" -> subscriptions.cancel(request);
      default -> {}
    }
  }

  static int number(List<String> request, int index) {
    return Integer.parseInt(field(request, index));
  }

  static String field(List<String> request, int index) {
    return index < request.size() ? request.get(index) : "";
  }

  private boolean start(int wanted) throws IOException, InterruptedException {
    if (!server.register(wanted, this)) {
      error(-1, 326, Notices.ID_IN_USE);
      Thread.sleep(ID_IN_USE_PAUSE);
      return false;
    }
    clientId = wanted;
    Book book = server.read("");
    if (server.settings().ordersFirst()) {
      openOrders(book, false);
    }
    send(messages.accounts(book.accounts()));
    send(messages.nextId(server.orders().nextId(wanted)));
    error(-1, 2104, "Market data farm connection is OK:usfarm");
    error(-1, 2106, "HMDS data farm connection is OK:ushmds");
    error(-1, 2158, "Sec-def data farm connection is OK:secdefnj");
    if (!server.versionWarning().isEmpty()) {
      error(-1, 2172, server.versionWarning());
    }
    if (!book.connected()) {
      error(-1, 1100, Notices.LOST);
    }
    return true;
  }

  /** Users of ib_insync report that the program ignores a second request within a second. */
  private void time() throws IOException {
    if (server.fault() != ApiFault.NO_TIME && System.nanoTime() - timeAgainAt >= 0) {
      timeAgainAt =
          System.nanoTime() + Duration.ofSeconds(server.plays("slow-time") ? 4 : 1).toNanos();
      send(messages.time(server.read("").time()));
    }
  }

  private void openOrders(Book book, boolean all) {
    for (Book.Order order : book.orders()) {
      if (order.isListed()
          && (all || order.clientId() == clientId)
          && !server.plays("blank-order-list")) {
        openOrder(order, Optional.empty());
      }
    }
    send(messages.end(53));
  }

  private void completedOrders(boolean apiOnly) throws IOException {
    Book book = server.read("reqCompletedOrders");
    for (Book.Order order : book.orders()) {
      if (!order.isListed() && (!apiOnly || order.orderId() != 0)) {
        Instant at =
            book.executions().reversed().stream()
                .filter(execution -> execution.permId() == order.permId())
                .findFirst()
                .map(Book.Execution::time)
                .orElse(book.time());
        send(messages.completedOrder(order, at));
      }
    }
    send(List.of("102"));
  }

  private void executions(int request, ExecutionFilter filter) throws IOException {
    Book book = server.list("reqExecutions");
    List<List<String>> commissions = new ArrayList<>();
    for (Book.Execution execution : book.executions()) {
      book.order(execution.permId())
          .filter(_ -> !server.plays("unlisted-fills"))
          .filter(order -> server.shows(order, clientId) && filter.admits(order, execution))
          .ifPresent(order -> {
            send(messages.execution(request, order, execution));
            commissions.add(messages.commission(execution));
          });
    }
    commissions.forEach(this::send);
    send(messages.end(55, request));
  }

  private void contractDetails(int request, Contract wanted) throws IOException {
    List<Book.Listing> found = server.read("reqContractDetails").find(wanted);
    found.forEach(listing -> send(messages.contractDetails(request, listing)));
    if (found.isEmpty()) {
      error(request, 200, Notices.UNKNOWN_CONTRACT);
    } else {
      send(messages.end(52, request));
    }
  }

  int clientId() {
    return clientId;
  }

  /** Sends what has changed in the client's subscriptions. The caller holds the server's lock. */
  void update(Book book) {
    if (server.fault() != ApiFault.HELLO_ONLY && server.fault() != ApiFault.MUTE) {
      subscriptions.update(book);
    }
  }

  void preview(Book.Order order, BigDecimal margin, BigDecimal equity) {
    send(messages.preview(order, margin, equity));
  }

  void openOrder(Book.Order order, Optional<BigDecimal> commission) {
    sendTogether(List.of(messages.openOrder(order, commission), messages.orderStatus(order)));
  }

  void orderStatus(Book.Order order) {
    send(messages.orderStatus(order));
  }

  void execution(Book.Order order, Book.Execution execution) {
    send(messages.execution(-1, order, execution));
  }

  void commission(Book.Order order, Book.Execution execution) {
    openOrder(order, Optional.of(execution.commission()));
    send(messages.commission(execution));
  }

  void error(int request, int code, String text) {
    send(messages.error(request, code, text, Instant.now()));
  }

  private void send(List<String> message) {
    sendTogether(List.of(message));
  }

  /** Messages that belong together go out in one piece, as the real program was seen to do. */
  private synchronized void sendTogether(List<List<String>> all) {
    if (unanswered) {
      return;
    }
    ByteArrayOutputStream together = new ByteArrayOutputStream();
    all.forEach(message -> together.writeBytes(Frames.write(message)));
    byte[] bytes = together.toByteArray();
    if (server.fault() == ApiFault.GARBAGE) {
      new Random(bytes.length).nextBytes(bytes);
    }
    answers.run(roundTrip, () -> write(bytes));
  }

  private void write(byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
    } catch (IOException e) {
      // The client is gone; its own thread sees that too.
    }
  }
}
