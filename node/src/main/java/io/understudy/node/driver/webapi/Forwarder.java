package io.understudy.node.driver.webapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import io.understudy.oauth.SessionToken;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs the requests of trading programs and passes them on to IBKR. They may do what they may do
 * through the Client Portal Gateway, but the session is the cluster's: they neither end it nor take
 * it from another login. Any thread; blocks.
 */
final class Forwarder {
  private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
  private static final String PREFIX = "/v1/api/";
  private static final String INIT = PREFIX + "iserver/auth/ssodh/init";

  static final String ACCOUNTS = PREFIX + "iserver/accounts";
  private static final String STREAM = PREFIX + "ws";
  private static final String TICKLE = PREFIX + "tickle";
  private static final Pattern SLASHES = Pattern.compile("/{2,}");

  /** What a public client of this interface calls itself there. */
  private static final String STREAM_AGENT = "ClientPortalGW/1";

  private static final Duration SESSION_MAX = Duration.ofSeconds(10);

  /** It takes the session from nobody. */
  private static final byte[] INIT_BODY = "{\"publish\":true,\"compete\":false}".getBytes(UTF_8);

  private static final ImmutableSet<String> CLUSTERS_OWN =
      ImmutableSet.of(
          PREFIX + "logout",
          PREFIX + "oauth/live_session_token",
          // Takes the session back, which is the cluster's decision.
          PREFIX + "iserver/reauthenticate");

  private static final int TOO_MANY_REQUESTS = 429;

  private final SignedCalls calls;
  private final HttpClient client;
  private final GuardedExchange exchange;
  private final Supplier<BooleanSupplier> gate;
  private final Optional<SecretSource> token;
  private final RepeatedOrders orders;

  /**
   * @param gate tells of a request that comes now, at any later time, whether it may go on to IBKR
   * @param token that trading programs must show; empty if they need none
   */
  Forwarder(
      SignedCalls calls,
      HttpClient client,
      Supplier<BooleanSupplier> gate,
      Optional<SecretSource> token) {
    this.calls = calls;
    this.client = client;
    this.exchange = new GuardedExchange(client);
    this.gate = gate;
    this.token = token;
    this.orders = new RepeatedOrders(calls);
  }

  /**
   * What a trading program asks for.
   *
   * @param target path and query
   * @param authorization what it shows to this node
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Asked(
      String method,
      String target,
      Optional<String> contentType,
      Optional<String> idempotencyKey,
      Optional<String> agent,
      Optional<String> authorization,
      byte[] body) {
    String path() {
      int question = target.indexOf('?');
      return question < 0 ? target : target.substring(0, question);
    }
  }

  /**
   * Whether the requests of a connection that comes now may go on to IBKR, which is to be asked
   * until each has: the gate may be shut meanwhile.
   */
  BooleanSupplier admit() {
    return gate.get();
  }

  Answer pass(Asked asked, BooleanSupplier admitted) {
    if (asked.path().equals("/")) {
      // Drills ask for this to see which node serves.
      return admitted.getAsBoolean() && calls.token().isPresent()
          ? new Answer(
              200,
              "text/plain",
              "Understudy passes on IBKR's Web API.\n".getBytes(UTF_8),
              Optional.empty())
          : Answer.notServing();
    }
    Optional<Answer> refusal = refusal(asked.authorization());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    try {
      URI address = calls.address(asked.target()).normalize();
      // However it was typed, IBKR may read it as the same page.
      String page = SLASHES.matcher(address.getPath()).replaceAll("/").replaceFirst("/$", "");
      if (!page.startsWith(PREFIX)
          || !address.getRawAuthority().equals(calls.address("/").getRawAuthority())) {
        return Answer.problem(
            404, "Understudy passes on IBKR's Web API, which begins with " + PREFIX + ".");
      }
      if (CLUSTERS_OWN.contains(page)) {
        return Answer.problem(
            403,
            "The session belongs to the cluster; an operator ends it with `understudy logout`.");
      }
      if (!admitted.getAsBoolean() || calls.token().isEmpty()) {
        return Answer.notServing();
      }
      if (page.equals(TICKLE)) {
        return tickle(admitted);
      }
      Optional<Reply.Failed> early =
          IbkrLimits.isShared(page)
              ? calls.awaitTurn(page, () -> !admitted.getAsBoolean())
              : calls.silence();
      if (early.isPresent()) {
        return Answer.problem(503, "Not passed on: " + early.get().sentence() + ".");
      }
      if (page.equals(INIT)) {
        return send(asked, calls.address(INIT), INIT_BODY, admitted);
      }
      Optional<String> account = RepeatedOrders.account(asked.method(), page);
      return account.isPresent()
          ? orders.place(
              account.get(),
              asked.body(),
              asked.idempotencyKey(),
              body -> sendOrder(asked, address, body, admitted),
              admitted)
          : send(asked, address, asked.body(), admitted);
    } catch (IllegalArgumentException | NullPointerException _) {
      return Answer.problem(400, "The request is not valid.");
    }
  }

  /** Why a program that shows this is not served; empty if it is. */
  private Optional<Answer> refusal(Optional<String> authorization) {
    if (token.isEmpty()) {
      return Optional.empty();
    }
    try (Secret wanted = token.get().read()) {
      byte[] right = ("Bearer " + wanted.reveal()).getBytes(UTF_8);
      return MessageDigest.isEqual(right, authorization.orElse("").getBytes(UTF_8))
          ? Optional.empty()
          : Optional.of(
              Answer.problem(
                  401, "Trading programs need this relay's token: Authorization: Bearer TOKEN."));
    } catch (DriverException e) {
      LOG.warn("Refused a trading program reason=\"{}\"", e.getMessage());
      return Optional.of(Answer.problem(500, "This node cannot read the relay's token."));
    }
  }

  /** Takes turns with the daemon's own, because IBKR allows one in a second. */
  private Answer tickle(BooleanSupplier admitted) {
    return calls.post(TICKLE, SESSION_MAX, () -> !admitted.getAsBoolean())
            instanceof Reply.Answered answered
        ? new Answer(
            answered.status(), Answer.JSON, answered.text().getBytes(UTF_8), Optional.empty())
        : Answer.notServing();
  }

  /** A new session refuses orders until somebody has asked for its accounts. */
  private Answer sendOrder(Asked asked, URI address, byte[] body, BooleanSupplier admitted) {
    Answer answer = send(asked, address, body, admitted);
    boolean wantsAccounts =
        answer.status() == 500 && new String(answer.body(), UTF_8).contains("/accounts");
    return wantsAccounts
            && calls.bulk("GET", ACCOUNTS, SESSION_MAX, SESSION_MAX, () -> !admitted.getAsBoolean())
                instanceof Reply.Answered answered
            && answered.ok()
        ? send(asked, address, body, admitted)
        : answer;
  }

  private Answer send(Asked asked, URI address, byte[] body, BooleanSupplier admitted) {
    Optional<String> authorization = calls.authorization(asked.method(), address);
    // The request may have waited in a socket while the process was frozen.
    if (authorization.isEmpty() || !admitted.getAsBoolean()) {
      return Answer.notServing();
    }
    Answer answer =
        exchange.send(
            HttpRequest.newBuilder(address)
                .header("User-Agent", asked.agent().orElse("trading-program"))
                .header("Content-Type", asked.contentType().orElse(Answer.JSON))
                .header("Authorization", authorization.get()),
            asked.method(),
            body,
            admitted);
    if (answer.status() == TOO_MANY_REQUESTS) {
      calls.tooMany();
    }
    return answer;
  }

  /** Counts the memory that answers take. */
  GuardedExchange exchange() {
    return exchange;
  }

  /**
   * Opens a stream at IBKR.
   *
   * @param bridge gets what it sends, and the stream itself
   * @return why there is none; empty when it is open
   */
  Optional<Answer> openStream(
      String target,
      Optional<String> authorization,
      WebSocket.Listener bridge,
      BooleanSupplier admitted) {
    Optional<Answer> refusal = refusal(authorization);
    if (refusal.isPresent()) {
      return refusal;
    }
    if (!target.startsWith(STREAM)) {
      return Optional.of(Answer.problem(404, "IBKR's stream is at " + STREAM + "."));
    }
    Optional<SessionToken> token = calls.token();
    // The stream is opened with the name of the session, not with a signature.
    if (token.isEmpty()
        || !(calls.post(TICKLE, SESSION_MAX, () -> !admitted.getAsBoolean())
            instanceof Reply.Answered answered)
        || answered.json().path("session").asText("").isEmpty()
        || !admitted.getAsBoolean()) {
      return Optional.of(Answer.notServing());
    }
    try {
      var _ =
          client
              .newWebSocketBuilder()
              .connectTimeout(SESSION_MAX)
              .header("Cookie", "api=" + answered.json().path("session").asText())
              .header("User-Agent", STREAM_AGENT)
              .buildAsync(
                  URI.create(
                      calls
                          .address(STREAM + "?oauth_token=" + token.get().streamToken())
                          .toString()
                          .replaceFirst("^http", "ws")),
                  bridge)
              .join();
      return Optional.empty();
    } catch (CompletionException _) {
      return Optional.of(Answer.problem(502, "IBKR did not open its stream."));
    }
  }
}
