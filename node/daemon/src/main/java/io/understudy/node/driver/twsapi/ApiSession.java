package io.understudy.node.driver.twsapi;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.driver.twsapi.AdmissionWatch.Refusal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.Mode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The API of the program that runs now: one connection, made when it is needed and again after a
 * failure. Its answers are what counts as a session: the port may be open, and the main window
 * shown, while nobody is logged in. Any thread.
 */
public final class ApiSession {
  /** A login makes this the program's "Master API client ID", unless the user has set one. */
  public static final int MASTER_CLIENT_ID = 10_007;

  /**
   * The id of a broken connection stays in use for a while, so each connection gets a new id. These
   * ids are above those that trading programs choose.
   */
  private static final int CLIENT_ID_MIN = 10_008;

  private static final int CLIENT_ID_MAX = 1_000_000;

  private static final Duration MASTER_PAUSE = Duration.ofMillis(500);

  /**
   * The result of a probe.
   *
   * @param answers whether it can be used
   * @param connected whether the program reaches IBKR, as far as it has said
   */
  public record Health(boolean answers, boolean connected, String sentence) {}

  private final InetSocketAddress address;
  private final Duration call;
  private @Nullable TwsClient client;
  private volatile Runnable onRequest = () -> {};
  private volatile Runnable onLoss = () -> {};
  private volatile Consumer<Throwable> onBug = Throwables::throwIfUnchecked;
  private volatile AdmissionWatch admissions = new AdmissionWatch();
  private volatile int checkId = newClientId();

  /** What the gateway said to the last connection that it did not admit. */
  private volatile Optional<Notice> lastNotice = Optional.empty();

  /**
   * @param call the wait for an answer
   */
  public ApiSession(InetSocketAddress address, Duration call) {
    this.address = address;
    this.call = call;
  }

  /** For the connections that begin from now on. */
  void onRequest(Runnable listener) {
    onRequest = listener;
  }

  /** For the connections that begin from now on, when the program ends one that has worked. */
  public void onLoss(Runnable listener) {
    onLoss = listener;
  }

  /** For the connections that begin from now on, when a bug ends their reader. */
  void onBug(Consumer<Throwable> listener) {
    onBug = listener;
  }

  void watchedBy(AdmissionWatch watch) {
    admissions = watch;
  }

  /**
   * A connection that has just answered.
   *
   * @throws DriverException if there is none
   */
  public TwsClient client(Duration limit) throws DriverException {
    TwsClient current = connected(limit);
    try {
      var _ = current.currentTime();
      return current;
    } catch (DriverException e) {
      drop(current);
      throw e;
    }
  }

  /** Requests to the API. */
  public interface Requests<T> {
    T send(TwsClient client) throws DriverException;
  }

  /**
   * A failure ends the connection, so that the next probe does not mistake it for a hung program.
   */
  public <T> T use(Requests<T> requests) throws DriverException {
    TwsClient current = client(call);
    try {
      return requests.send(current);
    } catch (DriverException | RuntimeException | StackOverflowError e) {
      drop(current);
      throw e;
    }
  }

  /**
   * Only the master client gets the executions of other clients. It also receives all their
   * activity, so it connects for this request alone. Where the user has another master client, the
   * answer is empty, which counts as incomplete.
   */
  Executions executions() throws DriverException {
    boolean connected = client(call).isBrokerConnected();
    try (TwsClient master = masterClient(call)) {
      Executions listed = master.executions();
      return connected ? listed : new Executions(listed.all(), Optional.empty());
    }
  }

  /** The program may not have noticed yet that the previous master client has disconnected. */
  private TwsClient masterClient(Duration limit) throws DriverException {
    try {
      return connect(MASTER_CLIENT_ID, limit);
    } catch (DriverException e) {
      if (!Countdown.of(MASTER_PAUSE).pause(MASTER_PAUSE)) {
        throw e;
      }
      return connect(MASTER_CLIENT_ID, limit);
    }
  }

  public Health probe() {
    try {
      TwsClient answering = client(call);
      return new Health(
          true,
          answering.isBrokerConnected(),
          answering.isBrokerConnected()
              ? "IB Gateway is logged in and its API answers"
              : "IB Gateway has lost its connection to IBKR, and is reconnecting");
    } catch (DriverException e) {
      admissions.reset();
      return new Health(false, false, e.getMessage());
    }
  }

  /** After a probe that found the gateway connected to IBKR. Does not wait. */
  Optional<ConnectionTrouble> connectionTrouble(boolean withOrderId) {
    return admissions.poll(() -> {
      Optional<Refusal> refusal =
          TextClient.checkAdmission(address, checkId, call, onRequest, onBug, withOrderId);
      refusal.ifPresent(_ -> checkId = newClientId());
      return refusal;
    });
  }

  /** Ends the sentence of a failed login; empty if the gateway has refused no client in words. */
  public Optional<String> lastNotice() {
    return lastNotice.map(notice -> ". IB Gateway's last notice was " + notice.quoted());
  }

  /** A login begins. */
  public void forgetNotice() {
    lastNotice = Optional.empty();
  }

  /** Asks nothing: the program warns each new connection by itself. */
  public synchronized Optional<String> versionWarning() {
    return Optional.ofNullable(client).flatMap(TwsClient::versionWarning);
  }

  /** The time by IBKR's clock, which the program follows; ours if it does not answer. */
  public Instant time(InstantSource ours) {
    try {
      return client(call).currentTime();
    } catch (DriverException _) {
      return ours.instant();
    }
  }

  /**
   * Why these accounts cannot be the right ones.
   *
   * @param driver names the section that has the key {@code account}
   */
  public static Optional<String> objection(
      ImmutableSet<String> accounts, Mode mode, Optional<String> account, String driver) {
    if (account.isPresent() && !accounts.contains(account.get())) {
      return Optional.of(
          "IB Gateway is logged in, and the configured account is not among its "
              + accounts.size()
              + " accounts: correct "
              + driver
              + ".account or the username");
    }
    // Seen in all recordings: numbers of paper accounts begin with a D, others with a U or an F.
    boolean paper = accounts.stream().anyMatch(each -> each.startsWith("D"));
    if (!accounts.isEmpty() && paper != (mode == Mode.PAPER)) {
      return Optional.of(
          paper
              ? "IBKR logged in a paper account and live is configured: correct the username or"
                  + " gateway.mode"
              : "IBKR logged in a live account and paper is configured: correct the username or"
                  + " gateway.mode");
    }
    return Optional.empty();
  }

  /** Ends the connection and whatever waits for it. */
  public synchronized void close() {
    admissions.reset();
    if (client != null) {
      client.close();
      client = null;
    }
  }

  private TwsClient connected(Duration limit) throws DriverException {
    synchronized (this) {
      if (client != null) {
        return client;
      }
    }
    TextClient fresh = connect(newClientId(), limit);
    fresh.onLoss(onLoss);
    forgetNotice();
    synchronized (this) {
      if (client == null) {
        client = fresh;
        return fresh;
      }
      fresh.close();
      return client;
    }
  }

  private TextClient connect(int id, Duration limit) throws DriverException {
    return TextClient.connect(
        address, id, limit, onRequest, onBug, notice -> lastNotice = Optional.of(notice));
  }

  private static int newClientId() {
    return ThreadLocalRandom.current().nextInt(CLIENT_ID_MIN, CLIENT_ID_MAX);
  }

  private synchronized void drop(TwsClient failed) {
    failed.close();
    if (failed.equals(client)) {
      client = null;
    }
  }
}
