package io.understudy.node.driver.relay;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.simulator.tws.RequestPace;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One connection of a trading program, all drawn from a seed, with the gateway that answers it. */
final class SeededTraffic implements AutoCloseable {

  private static final int PATIENCE_MILLIS = 20_000;

  /** With more segments in flight, the program's own reset could discard the last ones. */
  private static final int PIECES_BEFORE_LEAVING_MAX = 4;

  /** How the program ends after its last request. */
  enum Closing {
    AFTER_ALL_ANSWERS,
    HALF,
    AT_ONCE,
    RESET
  }

  final Protocol protocol;
  final Closing closing;
  final int copyMillis;
  final boolean throughStandby;
  final ImmutableList<Protocol.Kind> kinds;
  final List<String> atGateway = new CopyOnWriteArrayList<>();
  final List<String> atProgram = new ArrayList<>();

  /** The orders that arrived before a copy had them. */
  final List<String> uncopied = new CopyOnWriteArrayList<>();

  /** Completes when the program has written its last request. */
  final CompletableFuture<Void> written = new CompletableFuture<>();

  /** How fast the gateway takes requests of the TWS API. */
  final RequestPace pace = new RequestPace();

  private final long seed;
  private final Pattern marks;
  private final SplittableRandom random;
  private final boolean slowGateway;
  private final ExecutorService copier = Executors.newSingleThreadExecutor();
  private @Nullable CompletableFuture<Void> nextCopy;

  // How many requests the program has recorded in its state, and how many the last copy has.
  private volatile int recorded;
  private volatile int copied;

  SeededTraffic(Protocol protocol, long seed) {
    this(protocol, seed, 1, protocol == Protocol.REST ? 8 : 70);
  }

  SeededTraffic(Protocol protocol, long seed, int requestsMin, int requestsMax) {
    this.protocol = protocol;
    this.seed = seed;
    marks = Pattern.compile("mark" + seed + "-(\\d+)-");
    random = new SplittableRandom(seed);
    Closing drawn = Closing.values()[Math.floorMod(seed, Closing.values().length)];
    // HTTP servers take half a close for the program's end.
    closing = drawn == Closing.HALF && !protocol.isTws() ? Closing.AFTER_ALL_ANSWERS : drawn;
    copyMillis = random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(random.nextBoolean() ? 30 : 300);
    throughStandby = random.nextInt(3) == 0;
    slowGateway = random.nextInt(4) == 0;
    kinds =
        random
            .ints(random.nextInt(requestsMin, requestsMax + 1), 0, 5)
            .mapToObj(dice ->
                dice < 3
                    ? Protocol.Kind.ORDER
                    : dice == 3 ? Protocol.Kind.CANCELLATION : Protocol.Kind.READ)
            .collect(ImmutableList.toImmutableList());
  }

  boolean leavesEarly() {
    return closing == Closing.AT_ONCE || closing == Closing.RESET;
  }

  /** Whether other programs have used up IBKR's limit when the basket comes. */
  boolean isCrowdedOut() {
    return protocol == Protocol.REST && leavesEarly() && seed / Closing.values().length % 2 == 0;
  }

  private String mark(int id) {
    return "mark" + seed + "-" + id + "-";
  }

  /** 0 for a request of the endpoint's own, or a late read of another seed. */
  int id(String message) {
    return marks
        .matcher(message)
        .results()
        .mapToInt(found -> Integer.parseInt(found.group(1)))
        .sum();
  }

  Protocol.Kind kind(String request) {
    return kinds.get(id(request) - 1);
  }

  /** As the copier does: one copy at a time, and all who ask during one share the next. */
  synchronized Optional<CompletableFuture<Void>> copy() {
    if (copyMillis > 0 && nextCopy == null) {
      nextCopy =
          CompletableFuture.runAsync(
              () -> {
                int state = beginCopy();
                pause(copyMillis);
                copied = state;
              },
              copier);
    }
    return Optional.ofNullable(nextCopy);
  }

  private synchronized int beginCopy() {
    nextCopy = null;
    return recorded;
  }

  /**
   * Plays the program.
   *
   * @param socket {@code plain}, or TLS on top of it
   */
  void send(Socket plain, Socket socket, Runnable beforeBasket) throws IOException {
    try (plain) {
      plain.setSoTimeout(PATIENCE_MILLIS);
      plain.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      protocol.greet(in, socket.getOutputStream());
      // The first requests wait for their answers, and the others are a basket.
      int awaited = random.nextInt(Math.min(3, kinds.size()));
      for (int id = 1; id <= awaited; id++) {
        write(socket, id, id);
        readUntil(in, id);
      }
      beforeBasket.run();
      write(socket, awaited + 1, kinds.size());
      written.complete(null);
      pause(random.nextBoolean() ? 0 : random.nextInt(100));
      if (closing == Closing.HALF) {
        plain.shutdownOutput();
      }
      if (leavesEarly()) {
        plain.setSoLinger(closing == Closing.RESET, 0);
      } else {
        readUntil(in, kinds.size());
      }
    }
  }

  private void write(Socket socket, int first, int last) throws IOException {
    StringBuilder bytes = new StringBuilder();
    NavigableMap<Integer, Integer> idsByStart = new TreeMap<>();
    for (int id = first; id <= last; id++) {
      idsByStart.put(bytes.length(), id);
      bytes.append(
          protocol.request(kinds.get(id - 1), id, mark(id) + "x".repeat(random.nextInt(90))));
    }
    IntStream cuts =
        random.ints(
            random.nextInt(leavesEarly() ? PIECES_BEFORE_LEAVING_MAX : 40), 1, bytes.length());
    int from = 0;
    for (int to : IntStream.concat(cuts, IntStream.of(bytes.length())).sorted().toArray()) {
      pause(random.nextInt(3));
      recorded = Objects.requireNonNull(idsByStart.lowerEntry(to)).getValue();
      Protocol.write(socket.getOutputStream(), bytes.substring(from, to));
      from = to;
    }
  }

  private void readUntil(DataInputStream in, int id) throws IOException {
    do {
      atProgram.add(protocol.read(in));
    } while (id(atProgram.getLast()) != id);
  }

  /** Plays the gateway for one request. It goes on reading when its answers find no program. */
  void answer(String request, OutputStream out) {
    int id = id(request);
    List<String> ticks = new ArrayList<>();
    if (id > 0) {
      if (copyMillis > 0
          && protocol != Protocol.WEB_SOCKET
          && kind(request) == Protocol.Kind.ORDER
          && id > copied) {
        uncopied.add(request);
      }
      atGateway.add(request);
      SplittableRandom market = new SplittableRandom(seed * 1_000 + id);
      for (int count = market.nextInt(6); count > 0; count--) {
        // As one byte, this letter is not UTF-8.
        ticks.add(
            (market.nextInt(20) == 0 ? "é" : "")
                + "7".repeat(market.nextInt(market.nextInt(20) == 0 ? 200_000 : 200)));
      }
    }
    pause(slowGateway ? 2 : 0);
    try {
      String status = id > 0 ? protocol.status(kind(request), id) : "";
      Protocol.write(out, status + protocol.answer(id > 0 ? mark(id) : "{}", ticks));
    } catch (IOException _) {
      // The program has gone.
    }
  }

  /** Part of the traffic, and no wait for a result. */
  private static void pause(int millis) {
    Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(millis));
  }

  @Override
  public void close() {
    copier.close();
  }

  @Override
  public String toString() {
    return "%s with seed %d: %d requests, closing %s, a copy of %d ms, through a standby: %s"
        .formatted(protocol, seed, kinds.size(), closing, copyMillis, throughStandby);
  }
}
