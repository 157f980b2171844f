package io.understudy.node.driver.ibgateway;

import com.google.common.net.HostAndPort;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.program.Countdown;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Probes the server at which the program logs in, by a connection on which nothing is sent. Only
 * the program names that server. Until it has, IBKR's Web API stands in for it; afterwards that is
 * a second sign of an outage, and of its end. Any thread.
 *
 * <p>Not verified: whether the real server disconnects during a reset, and whether the Web API
 * fails at the same time. If neither does, the probe reports IBKR as available, which changes
 * nothing.
 */
final class LoginServer {
  private static final int CONNECT_MILLIS = 3_000;

  /** A server that works waits for the client to speak. */
  private static final int SILENCE_MILLIS = 300;

  private final Supplier<Optional<HostAndPort>> address;
  private final Supplier<Reachability> webApi;
  private final AtomicBoolean objected = new AtomicBoolean();
  private volatile Countdown proven = Countdown.of(Duration.ZERO);

  LoginServer(Supplier<Optional<HostAndPort>> address, Supplier<Reachability> webApi) {
    this.address = address;
    this.webApi = webApi;
  }

  /** The server has just accepted a login, which answers {@link #reach} for this long. */
  void acceptedLogin(Duration valid) {
    objected.set(false);
    proven = Countdown.of(valid);
  }

  /** What both signs say. A Web API that cannot be reached says nothing against the server. */
  Reachability reach() {
    if (!proven.isOver()) {
      return Reachability.UP;
    }
    Reachability now = probe();
    return now == Reachability.UP
            && address.get().isPresent()
            && webApi.get() == Reachability.OUTAGE
        ? Reachability.OUTAGE
        : now;
  }

  /** Whether the server itself turns connections away. */
  boolean disconnects() {
    return proven.isOver() && address.get().isPresent() && probe() == Reachability.OUTAGE;
  }

  /** Whether it does so, or this host has no way to it. */
  boolean fails() {
    return proven.isOver() && address.get().isPresent() && probe().failed();
  }

  private Reachability probe() {
    Reachability now = address.get().map(LoginServer::ask).orElseGet(webApi);
    if (now == Reachability.UP) {
      objected.set(false);
    }
    return now;
  }

  /**
   * Why no login should begin. It objects once until the server is seen again: after that the core
   * decides when to try in spite of it, and a probe that is always wrong delays one login only.
   */
  Optional<LoginResult> objection() {
    Reachability now = probe();
    Optional<HostAndPort> server = address.get();
    // A firewall may let the program pass, and not a request to the Web API.
    boolean away = server.isPresent() ? now.failed() : now == Reachability.OUTAGE;
    if (!away || objected.getAndSet(true)) {
      return Optional.empty();
    }
    String how = now == Reachability.OUTAGE ? " disconnects at once" : " cannot be reached";
    return Optional.of(
        LoginResult.of(
            LoginResult.Kind.IBKR_AWAY,
            server
                .map(named -> "IBKR's login server " + named + how)
                .orElse("IBKR's Web API answers with a server fault")));
  }

  private static Reachability ask(HostAndPort server) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), CONNECT_MILLIS);
      return stays(socket) ? Reachability.UP : Reachability.OUTAGE;
    } catch (IOException _) {
      return Reachability.UNREACHABLE;
    }
  }

  private static boolean stays(Socket socket) {
    try {
      socket.setSoTimeout(SILENCE_MILLIS);
      return socket.getInputStream().read() >= 0;
    } catch (SocketTimeoutException _) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
