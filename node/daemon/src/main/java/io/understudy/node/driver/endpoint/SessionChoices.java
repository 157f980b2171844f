package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.ChoiceStore.Choices;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Learns which order questions trading programs suppress and which account they select, and chooses
 * the same in each new brokerage session, before a request that depends on it passes.
 *
 * <p>When that fails, an order passes all the same: it names its account, and at worst IBKR asks a
 * question. Only a request that would silently get another account is refused.
 */
final class SessionChoices implements RequestStage {
  private static final Logger LOG = LoggerFactory.getLogger(SessionChoices.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String SUPPRESS = "/v1/api/iserver/questions/suppress";
  private static final String RESET = SUPPRESS + "/reset";
  private static final String SELECT = "/v1/api/iserver/account";
  private static final String SELECT_DYNAMIC = "/v1/api/iserver/dynaccount";

  /** Shows the selected account. */
  private static final String ACCOUNTS = "/v1/api/iserver/accounts";

  private static final Pattern ID = Pattern.compile("[\\w .-]{1,64}");
  private static final int QUESTIONS_MAX = 256;
  private static final int QUESTIONS_PER_CALL = 51;

  /** How long a request waits for the choices to be restored. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(4);

  /** After a failure, orders pass without a further try for this long. */
  private static final Duration ORDERS_PAUSE = Duration.ofSeconds(30);

  /** One thing to do in each session. */
  private static final class Duty {
    private final AtomicLong asked = new AtomicLong();
    private volatile long done;

    void renew() {
      asked.incrementAndGet();
    }

    boolean isDone() {
      return done == asked.get();
    }

    /** Work that began in one session does not count for the next. */
    boolean fulfil(BooleanSupplier work) {
      long number = asked.get();
      if (done != number && work.getAsBoolean()) {
        done = number;
      }
      return isDone();
    }
  }

  private final GatewayId gateway;
  private final RequestStage next;
  private final KeptChoices kept;
  private final InstantSource clock;

  /** Held while a choice is made or restored, so that IBKR gets them in the order of the record. */
  private final ReentrantLock choosing = new ReentrantLock();

  private final Duty loading = new Duty();
  private final Duty selecting = new Duty();
  private final Duty suppressing = new Duty();
  private volatile Optional<Instant> failedAt = Optional.empty();

  SessionChoices(GatewayId gateway, RequestStage next, ChoiceStore store, InstantSource clock) {
    this.gateway = gateway;
    this.next = next;
    this.kept = new KeptChoices(gateway, store);
    this.clock = clock;
  }

  /**
   * @param afterLogin whether another node may have served since the last session
   */
  void beginSession(boolean afterLogin) {
    if (afterLogin) {
      loading.renew();
    }
    selecting.renew();
    suppressing.renew();
    failedAt = Optional.empty();
  }

  /**
   * Restores what is missing, and returns whether that was all. Blocks for a few seconds at most.
   */
  boolean restore(Caller caller) {
    if (isRestored()) {
      return true;
    }
    Countdown deadline = Countdown.of(WAIT_MAX);
    Caller own = new Caller(() -> caller.isAdmitted() && !deadline.isOver(), () -> true);
    var _ =
        locked(() ->
            loading.fulfil(kept::load)
                && Boolean.logicalAnd(
                    selecting.fulfil(() -> selectAgain(own)),
                    suppressing.fulfil(() -> suppressAgain(own))));
    return isRestored();
  }

  private boolean isRestored() {
    return loading.isDone() && selecting.isDone() && suppressing.isDone();
  }

  @Override
  public Response send(Request request, Caller caller) {
    if (request.method().equals("POST")
        && List.of(SUPPRESS, RESET, SELECT, SELECT_DYNAMIC).contains(request.page())) {
      return locked(() -> loading.fulfil(kept::load) ? choose(request, caller) : notRestored())
          .orElseGet(SessionChoices::notRestored);
    }
    if (OrderPages.usesSelectedAccount(request)) {
      boolean selected = isSelected() || restore(caller) || isSelected();
      return selected ? next.send(request, caller) : notRestored();
    }
    boolean isOrder = OrderPages.mayRaiseQuestion(request);
    if ((isOrder || request.page().equals(ACCOUNTS)) && !hasJustFailed() && !restore(caller)) {
      failedAt = Optional.of(clock.instant());
    }
    Response response = next.send(request, caller);
    if (isOrder && asksWhatIsSuppressed(response)) {
      // The session has changed unseen: the gateway program opens one by itself, too.
      selecting.renew();
      suppressing.renew();
    }
    return response;
  }

  boolean isSelected() {
    return loading.isDone() && selecting.isDone();
  }

  private boolean hasJustFailed() {
    return failedAt
        .filter(at -> Duration.between(at, clock.instant()).compareTo(ORDERS_PAUSE) < 0)
        .isPresent();
  }

  private boolean asksWhatIsSuppressed(Response response) {
    ImmutableSet<String> suppressed = kept.get().questions();
    return !suppressed.isEmpty()
        && OrderAnswer.of(response) instanceof OrderAnswer.Question(_, var ids)
        && !Collections.disjoint(ids, suppressed);
  }

  private Response choose(Request request, Caller caller) {
    if (request.page().equals(RESET)) {
      // Whatever IBKR answers: a safety check that a program wants back must not go off again.
      kept.change(choices -> choices.withQuestions(ImmutableSet.of()));
      return next.send(request, caller);
    }
    Response response = next.send(request, caller);
    JsonNode body = parsed(request.body());
    String account = body.path("acctId").asText("");
    if (!isTaken(response)) {
      return response;
    }
    if (request.page().equals(SUPPRESS)) {
      kept.change(choices -> choices.withQuestions(added(choices, body.path("messageIds"))));
    } else if (ID.matcher(account).matches() && request.page().equals(SELECT)) {
      kept.change(choices -> choices.withAccount(account));
      var _ = selecting.fulfil(() -> kept.get().dynamicAccount().isEmpty());
    } else if (ID.matcher(account).matches()) {
      kept.change(choices -> choices.withDynamicAccount(account).withAccount(""));
      var _ = selecting.fulfil(() -> true);
    }
    return response;
  }

  private static ImmutableSet<String> added(Choices choices, JsonNode ids) {
    return Stream.concat(choices.questions().stream(), ids.valueStream().map(JsonNode::asText))
        .filter(id -> ID.matcher(id).matches())
        .distinct()
        .limit(QUESTIONS_MAX)
        .collect(ImmutableSet.toImmutableSet());
  }

  private boolean selectAgain(Caller caller) {
    Choices choices = kept.get();
    return selectAgain(
            SELECT_DYNAMIC, choices.dynamicAccount(), Choices::withDynamicAccount, caller)
        && selectAgain(SELECT, choices.account(), Choices::withAccount, caller);
  }

  private boolean selectAgain(
      String page, String account, BiFunction<Choices, String, Choices> setter, Caller caller) {
    if (account.isEmpty()) {
      return true;
    }
    Response response = post(page, JSON.createObjectNode().put("acctId", account), caller);
    if (isTaken(response)) {
      LOG.info("Selected the account of trading programs again gateway={}", gateway);
      return true;
    }
    if (error(response).toLowerCase(Locale.ROOT).contains("invalid account")) {
      LOG.warn("Forgot the selected account, which IBKR no longer knows gateway={}", gateway);
      kept.change(choices -> setter.apply(choices, ""));
      return true;
    }
    return failed("select the account", response);
  }

  private boolean suppressAgain(Caller caller) {
    ImmutableSet<String> questions = kept.get().questions();
    for (List<String> some : Iterables.partition(questions, QUESTIONS_PER_CALL)) {
      ObjectNode body = JSON.createObjectNode();
      some.forEach(body.putArray("messageIds")::add);
      Response response = post(SUPPRESS, body, caller);
      if (!isTaken(response)) {
        return failed("suppress the order questions", response);
      }
      LOG.info("Suppressed order questions again gateway={} questions={}", gateway, some);
    }
    return true;
  }

  private boolean failed(String what, Response response) {
    LOG.warn(
        "Could not {} again gateway={} status={} reason=\"{}\"",
        what,
        gateway,
        response.status(),
        Redaction.line(error(response)));
    return false;
  }

  private Response post(String page, ObjectNode body, Caller caller) {
    return next.send(Request.of("POST", page, body.toString()), caller);
  }

  private static boolean isTaken(Response response) {
    JsonNode json = response.json();
    return response.text().contains("already set")
        || (response.ok() && !json.has("error") && json.path("set").asBoolean(true));
  }

  private static String error(Response response) {
    return response.json().path("error").asText("");
  }

  private static JsonNode parsed(byte[] body) {
    try {
      return JSON.readTree(new String(body, UTF_8));
    } catch (IOException _) {
      return JSON.missingNode();
    }
  }

  private static Response notRestored() {
    return Response.problem(
            503,
            "Not passed on: what trading programs chose in the former session is not restored yet."
                + " Try again, or select the account again.")
        .withRetryAfter(Duration.ofSeconds(1));
  }

  /** Empty if another thread chooses for too long. */
  private <T> Optional<T> locked(Supplier<T> work) {
    try {
      if (!choosing.tryLock(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
        return Optional.empty();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    try {
      return Optional.of(work.get());
    } finally {
      choosing.unlock();
    }
  }
}
