package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.simulator.http.Answer;
import io.understudy.simulator.http.HttpRequest;
import io.understudy.simulator.http.WebSocket;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The WebSocket connections of the Web API.
 *
 * <p>On connect the client gets {@code system}, {@code act} and {@code sts}; then a heartbeat every
 * ten seconds, and {@code sts} whenever its brokerage session changes. After {@code sor} it gets
 * the orders, and then each order that changes, until {@code uor} or the end of the brokerage
 * session. After {@code smd} it gets ticks of that contract, until {@code umd} or the same end.
 * Messages wait in a bounded queue for each connection; a client that does not read loses the
 * connection. Safe for threads.
 */
final class Streams {
  private static final int QUEUE_MAX = 1_000;
  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final Pattern MARKET_DATA = Pattern.compile("[su]md\\+([0-9]{1,9})\\+.*");

  private static final class Stream {
    private final BlockingQueue<String> outgoing = new ArrayBlockingQueue<>(QUEUE_MAX);
    private final Set<Integer> quoted = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** The orders as last reported; empty without a subscription. Guarded by the broker's lock. */
    private Optional<Set<JsonNode>> reported = Optional.empty();

    void send(JsonNode message) {
      if (!outgoing.offer(message.toString())) {
        closed = true;
      }
    }
  }

  /** What a connection needs of the broker; each method takes the broker's lock itself. */
  interface Source {
    /** The messages after connecting. */
    JsonNode greetings(SsoSession session);

    void locked(Runnable action);

    /** The orders that the session is shown; they may change once the lock is released. */
    ArrayNode orders(SsoSession session);

    boolean silent();
  }

  private final Clock clock;
  private final Source source;
  private final Map<SsoSession, Set<Stream>> streams = new ConcurrentHashMap<>();

  Streams(Clock clock, Source source) {
    this.clock = clock;
    this.source = source;
  }

  Answer accept(HttpRequest request, SsoSession session) {
    return new Answer.TakeOver(WebSocket.accept(request), (in, out) -> serve(session, in, out));
  }

  /** Tells the clients of that login how its brokerage session stands now. */
  void brokerageChanged(SsoSession session, ObjectNode status) {
    ObjectNode message = Json.object().put("topic", "sts");
    ObjectNode arguments = message.putObject("args");
    arguments.set("authenticated", status.get("authenticated"));
    arguments.set("competing", status.get("competing"));
    streams
        .getOrDefault(session, Set.of())
        .forEach(stream -> {
          stream.reported = Optional.empty();
          stream.quoted.clear();
          stream.send(message);
        });
  }

  /** Sends subscribers the orders that have changed. The caller holds the broker's lock. */
  void reportOrders() {
    streams.forEach((session, ofSession) -> {
      for (Stream stream : ofSession) {
        stream.reported.ifPresent(before -> {
          ArrayNode changed = changedOrders(session, stream, before);
          if (!changed.isEmpty()) {
            stream.send(orderMessage(changed));
          }
        });
      }
    });
  }

  private ArrayNode changedOrders(SsoSession session, Stream stream, Set<JsonNode> before) {
    List<JsonNode> orders = source.orders(session).deepCopy().valueStream().toList();
    stream.reported = Optional.of(Set.copyOf(orders));
    return Json.array().addAll(orders.stream().filter(order -> !before.contains(order)).toList());
  }

  private static JsonNode orderMessage(ArrayNode orders) {
    return Json.object().put("topic", "sor").set("args", orders);
  }

  private void serve(SsoSession session, InputStream in, OutputStream out) throws IOException {
    WebSocket socket = WebSocket.server(in, out);
    Stream stream = new Stream();
    Function<SsoSession, Set<Stream>> empty = _ -> ConcurrentHashMap.newKeySet();
    streams.computeIfAbsent(session, empty).add(stream);
    Thread writer =
        Thread.ofVirtual().name("stream-writer").start(() -> write(stream, socket, out));
    try {
      source.greetings(session).forEach(stream::send);
      for (var message = socket.read();
          message.isPresent() && !stream.closed;
          message = socket.read()) {
        receive(session, stream, message.get());
      }
    } finally {
      stream.closed = true;
      writer.interrupt();
      streams.getOrDefault(session, Set.of()).remove(stream);
    }
  }

  /**
   * A topic comes with parameters, as in {@code sor+{}}, or bare, as the library ibind sends it.
   */
  private void receive(SsoSession session, Stream stream, String message) {
    switch (message.split("\\+", 2)[0]) {
      case "sor" -> source.locked(() -> subscribe(session, stream));
      case "uor" -> source.locked(() -> stream.reported = Optional.empty());
      case "smd", "umd" -> source.locked(() -> quote(session, stream, message));
      case "tic" ->
          stream.send(
              Json.object()
                  .put("topic", "tic")
                  .put("alive", true)
                  .put("id", session.apiSession())
                  .put("lastAccessed", clock.millis()));
      default -> {}
    }
  }

  private void subscribe(SsoSession session, Stream stream) {
    if (session.brokerage() == SsoSession.Brokerage.HELD) {
      stream.send(orderMessage(changedOrders(session, stream, Set.of())));
    }
  }

  private static void quote(SsoSession session, Stream stream, String message) {
    Matcher request = MARKET_DATA.matcher(message);
    if (request.matches() && session.brokerage() == SsoSession.Brokerage.HELD) {
      Integer conid = Integer.valueOf(request.group(1));
      if (message.startsWith("smd")) {
        stream.quoted.add(conid);
      } else {
        stream.quoted.remove(conid);
      }
    }
  }

  /** Field 31 is the last price. */
  private JsonNode tick(int conid) {
    long now = clock.millis();
    ObjectNode tick = Json.object().put("conidEx", Integer.toString(conid)).put("conid", conid);
    return tick.put("_updated", now).put("31", "185.2" + now % 10).put("topic", "smd+" + conid);
  }

  private void write(Stream stream, WebSocket socket, OutputStream out) {
    long beatAt = System.nanoTime() + HEARTBEAT_NANOS;
    long tickAt = System.nanoTime() + TICK_NANOS;
    try (out) {
      while (!stream.closed) {
        String message = stream.outgoing.poll(tickAt - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (message == null) {
          stream.quoted.forEach(conid -> stream.send(tick(conid)));
          tickAt = System.nanoTime() + TICK_NANOS;
          if (System.nanoTime() - beatAt < 0) {
            continue;
          }
          message = heartbeat();
          beatAt = System.nanoTime() + HEARTBEAT_NANOS;
        }
        if (!source.silent()) {
          socket.writeText(message);
        }
      }
    } catch (IOException e) {
      stream.closed = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String heartbeat() {
    return Json.object().put("topic", "system").put("hb", clock.millis()).toString();
  }
}
