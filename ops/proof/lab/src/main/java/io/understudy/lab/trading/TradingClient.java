package io.understudy.lab.trading;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Host;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an algorithm does all day, seen from outside: keeps one connection through the relay of one
 * node, sends requests, and takes the time of every answer. When the relay is shut or answers 503,
 * it tries again at once. Owns one thread; closing ends it.
 *
 * <p>IBKR takes ten calls a second from a gateway. So this sends two, and in between, as long as
 * IBKR answers them, asks for something that the gateway program has itself: that shows to within
 * milliseconds how long the way through the relay was open.
 */
public final class TradingClient implements AutoCloseable {
  private static final Duration ORDER_PAUSE = Duration.ofMillis(500);
  private static final int TIMEOUT_MILLIS = 2_000;

  /** An empty header of the PROXY protocol, version 2. */
  private static final byte[] MARK = {
    '\r', '\n', '\r', '\n', 0, '\r', '\n', 'Q', 'U', 'I', 'T', '\n', 0x21, 0, 0, 0
  };

  private final Host host;
  private final int port;
  private final Duration pause;
  private final Duration patience;
  private final TradingApi api;
  private final boolean marks;
  private final Thread thread;
  private final List<Answer> answers = new ArrayList<>();
  private volatile Optional<Long> lastOrder = Optional.empty();
  private volatile Socket current = new Socket();
  private volatile boolean closed;

  /** When IBKR may be asked again, by {@link System#nanoTime}. */
  private long orderFrom = System.nanoTime();

  /**
   * A request that was answered, with both times by {@link System#nanoTime}.
   *
   * @param connection the number of the connection that it came through, from 1
   */
  public record Answer(long sent, long at, int connection) {}

  private TradingClient(
      Host host, int port, Duration pause, Duration patience, TradingApi api, boolean marks) {
    this.host = host;
    this.port = port;
    this.pause = pause.compareTo(api.pauseMin()) < 0 ? api.pauseMin() : pause;
    this.patience = patience;
    this.api = api;
    this.marks = marks;
    this.thread =
        Thread.ofPlatform().daemon().name("trading-client-" + host.name()).unstarted(this::run);
  }

  /**
   * Pauses that long between two requests, or two attempts to connect.
   *
   * @param marks whether each connection begins with the mark that keeps a standby from passing it
   *     on
   */
  static TradingClient start(Host host, int port, Duration pause, TradingApi api, boolean marks) {
    return start(host, port, pause, Duration.ofMillis(TIMEOUT_MILLIS), api, marks);
  }

  /** The same for one that waits so long for an answer before it connects again. */
  static TradingClient start(
      Host host, int port, Duration pause, Duration patience, TradingApi api, boolean marks) {
    TradingClient client = new TradingClient(host, port, pause, patience, api, marks);
    client.thread.start();
    return client;
  }

  /** How many requests were answered. */
  public int answered() {
    synchronized (answers) {
      return answers.size();
    }
  }

  /** All of them, in order. */
  public ImmutableList<Answer> answers() {
    synchronized (answers) {
      return ImmutableList.copyOf(answers);
    }
  }

  Optional<Answer> last() {
    synchronized (answers) {
      return answers.reversed().stream().findFirst();
    }
  }

  /** Those from the given number on, which counts from 0. */
  public ImmutableList<Answer> answersFrom(int number) {
    synchronized (answers) {
      return ImmutableList.copyOf(answers.subList(number, answers.size()));
    }
  }

  /** The time of the first answer after the given time, both by {@link System#nanoTime}. */
  public Optional<Long> firstAfter(long nanos) {
    synchronized (answers) {
      return answers.stream().map(Answer::at).filter(at -> at - nanos > 0).findFirst();
    }
  }

  /** The time of the last answer before the given time. */
  Optional<Long> lastBefore(long nanos) {
    synchronized (answers) {
      return answers.reversed().stream().map(Answer::at).filter(at -> at - nanos < 0).findFirst();
    }
  }

  /**
   * When the last request was sent that may have reached IBKR, answered or not, by {@link
   * System#nanoTime}.
   */
  public Optional<Long> lastOrder() {
    return lastOrder;
  }

  public int requestBytes() {
    return api.requestBytes();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    dropConnection();
  }

  void dropConnection() {
    try {
      current.close();
    } catch (IOException _) {
      // It is gone either way.
    }
  }

  private void run() {
    int connection = 0;
    while (!closed) {
      try (Socket socket = connect();
          TradingApi.Talk talk = api.begin(socket)) {
        connection++;
        boolean taken = false;
        // Whether the node has said that it does not serve: its own page shows when it does.
        boolean declined = false;
        while (!closed) {
          boolean orders = taken ? orderFrom - System.nanoTime() <= 0 : !declined;
          if (orders) {
            awaitTurn();
          }
          long sent = System.nanoTime();
          boolean answered = ask(talk, orders, sent);
          declined = !taken && !answered;
          taken = orders ? answered : taken;
          if (answered && taken) {
            Answer answer = new Answer(sent, System.nanoTime(), connection);
            synchronized (answers) {
              answers.add(answer);
            }
          }
          rest(pause);
        }
      } catch (IOException | NumberFormatException _) {
        // The relay is shut, or was just shut: the next try is the point of this program.
        rest(pause);
      }
    }
  }

  private boolean ask(TradingApi.Talk talk, boolean orders, long sent) throws IOException {
    boolean turnedAway = false;
    try {
      boolean answered = orders ? talk.order() : talk.query();
      turnedAway = talk.wasTurnedAway();
      return answered;
    } finally {
      if (orders && !turnedAway) {
        lastOrder = Optional.of(sent);
      }
    }
  }

  /** Also a new connection keeps the pace. */
  private void awaitTurn() {
    rest(Duration.ofNanos(Math.max(0, orderFrom - System.nanoTime())));
    orderFrom = System.nanoTime() + ORDER_PAUSE.toNanos();
  }

  private void rest(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException _) {
      closed = true;
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket();
    current = socket;
    try {
      socket.connect(new InetSocketAddress(host.address(), port), TIMEOUT_MILLIS);
      socket.setSoTimeout(Math.toIntExact(patience.toMillis()));
      socket.setTcpNoDelay(true);
      if (marks) {
        socket.getOutputStream().write(MARK);
      }
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
