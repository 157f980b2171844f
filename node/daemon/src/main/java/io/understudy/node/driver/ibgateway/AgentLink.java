package io.understudy.node.driver.ibgateway;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to the agent in one gateway program: what its windows show, and what is asked of
 * it. Any thread.
 */
final class AgentLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentLink.class);
  private static final String PROTOCOL = "1";
  private static final int LINE_MAX = 8 << 20;
  private static final int SEEN_MAX = 500;
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Splitter TABS = Splitter.on('\t');
  private static final Splitter LINES = Splitter.on('\n').omitEmptyStrings();

  /**
   * What the agent may do now.
   *
   * @param epoch under which it may click for a leader; 0 for none
   * @param act until a program with a session must begin to close
   * @param end until it must be gone
   */
  record Right(long epoch, Duration act, Duration end) {}

  /**
   * The outcome of a request.
   *
   * @param text the answer, or why there is none
   */
  record Reply(boolean done, String text) {}

  private final GatewayId gateway;
  private final ServerSocketChannel server;
  private final Supplier<Right> right;
  private final Consumer<ShownWindow> listener;
  private final AtomicLong requests = new AtomicLong();
  private final Map<String, Reply> replies = new ConcurrentHashMap<>();

  /** Its own lock guards this map and the history of windows. */
  private final Map<String, ShownWindow> showing = new LinkedHashMap<>();

  private final List<ShownWindow> seen = new ArrayList<>();
  private int forgotten;
  private volatile @Nullable SocketChannel agent;
  private volatile boolean greeted;
  private volatile boolean frozen;
  private volatile boolean ended;

  /** The stamp of the agent's last request for the lease. */
  private volatile String stamp = "";

  private AgentLink(
      GatewayId gateway,
      ServerSocketChannel server,
      Supplier<Right> right,
      Consumer<ShownWindow> listener) {
    this.gateway = gateway;
    this.server = server;
    this.right = right;
    this.listener = listener;
  }

  /** Listens for the one agent of a program that is started next; the listener gets each window. */
  static AgentLink listen(
      GatewayId gateway, Path socket, Supplier<Right> right, Consumer<ShownWindow> listener)
      throws DriverException {
    try {
      Files.deleteIfExists(socket);
      ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      server.bind(UnixDomainSocketAddress.of(socket), 1);
      AgentLink link = new AgentLink(gateway, server, right, listener);
      var _ = Thread.ofPlatform().daemon().name("agent-" + gateway).start(link::read);
      return link;
    } catch (IOException e) {
      throw DriverException.transientError(
          "The socket " + socket + " for IB Gateway's agent cannot be opened: " + e.getMessage(),
          e);
    }
  }

  /** Whether the agent is there and the program's windows respond. */
  boolean isAlive() {
    return greeted && !ended && !frozen;
  }

  Optional<ShownWindow> find(ShownWindow.Kind kind) {
    synchronized (showing) {
      return showing.values().stream()
          .filter(window -> window.kind() == kind)
          .reduce((_, last) -> last);
    }
  }

  /** The open windows, ordered by when they last appeared or changed. */
  ImmutableList<ShownWindow> showing() {
    synchronized (showing) {
      return ImmutableList.copyOf(showing.values());
    }
  }

  /** The newest open window, for a message about a program that is stuck. */
  Optional<ShownWindow> newest() {
    synchronized (showing) {
      return showing.values().stream().reduce((_, last) -> last);
    }
  }

  /** A place in the history of windows, for {@link #since}. */
  int mark() {
    synchronized (showing) {
      return forgotten + seen.size();
    }
  }

  /** The windows that appeared or changed after that, also those that are gone again. */
  ImmutableList<ShownWindow> since(int mark) {
    synchronized (showing) {
      return ImmutableList.copyOf(
          seen.subList(Math.clamp((long) mark - forgotten, 0, seen.size()), seen.size()));
    }
  }

  /**
   * Sends a request and waits for the answer.
   *
   * @param isAborted ends the wait
   * @param fields the request, without its number, which becomes the second field
   */
  Reply ask(Countdown deadline, BooleanSupplier isAborted, String what, String... fields) {
    String request = Long.toString(requests.incrementAndGet());
    List<String> line = new ArrayList<>(List.of(what, request));
    line.addAll(List.of(fields));
    // It may have been asked for before the node led.
    tellLease();
    if (!send(line)) {
      return new Reply(false, "The agent in IB Gateway is gone");
    }
    while (!deadline.isOver() && !isAborted.getAsBoolean() && !ended) {
      Reply reply = replies.remove(request);
      if (reply != null) {
        return reply;
      }
      if (!deadline.pause(PAUSE)) {
        break;
      }
    }
    return new Reply(false, "IB Gateway did not respond");
  }

  /** Sends a request and ignores its answer. */
  void tell(String what) {
    var _ = send(ImmutableList.of(what, "0"));
  }

  @Override
  public void close() {
    ended = true;
    try {
      server.close();
      SocketChannel connected = agent;
      if (connected != null) {
        connected.close();
      }
    } catch (IOException _) {
      // It is gone either way.
    }
  }

  private synchronized boolean send(List<String> fields) {
    SocketChannel connected = agent;
    if (connected == null || ended) {
      return false;
    }
    String line = String.join("\t", Lists.transform(fields, AgentLink::escaped));
    ByteBuffer bytes = StandardCharsets.UTF_8.encode(line + "\n");
    try {
      while (bytes.hasRemaining()) {
        var _ = connected.write(bytes);
      }
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void tellLease() {
    String asked = stamp;
    if (!asked.isEmpty()) {
      // Computed after the stamp was taken: the agent counts from there and gets too little.
      Right now = right.get();
      var _ =
          send(
              ImmutableList.of(
                  "lease",
                  asked,
                  Long.toString(now.epoch()),
                  Long.toString(now.act().toMillis()),
                  Long.toString(now.end().toMillis())));
    }
  }

  private void read() {
    try (SocketChannel connected = server.accept();
        InputStream input = new BufferedInputStream(Channels.newInputStream(connected))) {
      agent = connected;
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      for (int next = input.read(); next >= 0 && line.size() < LINE_MAX; next = input.read()) {
        if (next != '\n') {
          line.write(next);
        } else {
          take(
              TABS.splitToStream(line.toString(StandardCharsets.UTF_8))
                  .map(AgentLink::unescaped)
                  .collect(ImmutableList.toImmutableList()));
          line.reset();
        }
      }
    } catch (IOException _) {
      // The program has ended, or we are closing.
    } finally {
      ended = true;
      close();
    }
  }

  private void take(ImmutableList<String> line) {
    String first = field(line, 1);
    switch (line.getFirst()) {
      case "hello" -> {
        greeted = first.equals(PROTOCOL);
        if (!greeted) {
          LOG.error(
              "Found an agent of another version gateway={} expected={} found={}",
              gateway,
              PROTOCOL,
              first);
        }
      }
      case "renew" -> {
        stamp = first;
        tellLease();
      }
      case "window" ->
          show(
              new ShownWindow(
                  first,
                  ShownWindow.Kind.of(field(line, 2)),
                  field(line, 3),
                  field(line, 4),
                  ImmutableList.copyOf(LINES.split(field(line, 5)))));
      case "gone" -> {
        synchronized (showing) {
          showing.remove(first);
        }
      }
      case "pressed" ->
          LOG.info(
              "Answered a window of IB Gateway gateway={} window={} button=\"{}\"",
              gateway,
              titled(first),
              field(line, 2));
      case "unknown" ->
          LOG.warn(
              "Found an unknown window of IB Gateway, and left it alone gateway={} window={}"
                  + " components=\"{}\"",
              gateway,
              titled(first),
              field(line, 2).replace('\n', '|'));
      case "frozen" -> {
        frozen = !first.equals("0");
        LOG.warn("IB Gateway's windows changed their state react={} gateway={}", !frozen, gateway);
      }
      case "closing" ->
          LOG.info("The agent began to close IB Gateway gateway={} reason=\"{}\"", gateway, first);
      case "done", "refused" -> {
        if (!first.equals("0")) {
          replies.put(first, new Reply(line.getFirst().equals("done"), field(line, 2)));
        }
      }
      default -> LOG.warn("Received an unknown message from the agent gateway={}", gateway);
    }
  }

  private void show(ShownWindow window) {
    listener.accept(window);
    ShownWindow before;
    synchronized (showing) {
      // Last, because it is the newest.
      before = showing.remove(window.id());
      showing.put(window.id(), window);
      seen.add(window);
      if (seen.size() > SEEN_MAX) {
        seen.removeFirst();
        forgotten++;
      }
    }
    if (before == null || before.kind() != window.kind()) {
      log(window);
    }
  }

  /**
   * Skips the windows of a login, which its result names, and unknown ones, which are logged
   * elsewhere.
   */
  private void log(ShownWindow window) {
    switch (window.kind()) {
      case PASSWORD_NOTICE, VERSION_NOTICE, VERSION_REFUSED ->
          LOG.warn("Found a warning in IB Gateway gateway={} window={}", gateway, window.words());
      case APP_LOCKED,
          LOGIN_MESSAGES,
          ADVISOR_WARNING,
          BLIND_TRADING,
          CRYPTO_ORDER,
          ORDER_CONFIRMATION,
          SIMULATION,
          NSE_COMPLIANCE,
          LOG_EXPORT ->
          LOG.warn(
              "Left a window of IB Gateway to an operator gateway={} kind={} window={}",
              gateway,
              window.kind().word(),
              window.words());
      case SHUTDOWN_PROGRESS -> LOG.info("Found IB Gateway shutting down gateway={}", gateway);
      case LOGIN_FORM,
          DEVICE_LIST,
          CODE_PAGE,
          PUSH_PAGE,
          SECURITY_CARD,
          PASSKEY_REQUIRED,
          PASSKEY_PAGE,
          TOKEN_EXPIRED,
          EXISTING_SESSION,
          RELOGIN,
          LOGIN_FAILED,
          TOO_MANY_ATTEMPTS,
          CONNECTION_FAILED,
          SERVER_AWAY,
          API_UNSUPPORTED,
          CONFIGURATION,
          CONNECTING,
          MAIN,
          UNKNOWN,
          OTHER -> {}
    }
  }

  private String titled(String id) {
    synchronized (showing) {
      ShownWindow window = showing.get(id);
      return window == null ? "" : window.words();
    }
  }

  private static String field(ImmutableList<String> line, int index) {
    return index < line.size() ? line.get(index) : "";
  }

  private static String escaped(String field) {
    return field
        .replace("\\", "\\\\")
        .replace("\t", "\\t")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }

  private static String unescaped(String field) {
    if (field.indexOf('\\') < 0) {
      return field;
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < field.length(); i++) {
      char next = field.charAt(i);
      if (next == '\\' && i + 1 < field.length()) {
        next =
            switch (field.charAt(++i)) {
              case 't' -> '\t';
              case 'n' -> '\n';
              case 'r' -> '\r';
              default -> field.charAt(i);
            };
      }
      text.append(next);
    }
    return text.toString();
  }
}
