package io.understudy.node.driver.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.endpoint.IdempotencyCache.Placed;
import io.understudy.node.program.Countdown;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Places an order once, however often a trading program sends it: after a takeover, the program
 * does not know whether IBKR got the last one.
 *
 * <p>IBKR refuses an order whose own id ({@code cOID}) it has seen, but is not known to do so in a
 * new session. So an order is sent only when the cache shows that no former session has it, and one
 * request at a time is under way for an id. Only a request with the same terms gets the first
 * result.
 */
final class RepeatedOrders implements RequestStage {
  /** Below the 10 s after which common clients give up. */
  static final Duration WAIT_MAX = Duration.ofSeconds(8);

  /** On the answer to an order that was sent although the lists did not rule it out. */
  static final String UNCHECKED = "Understudy-Unchecked";

  private static final Logger LOG = LoggerFactory.getLogger(RepeatedOrders.class);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** An answer that takes longer may be lost. An earlier read could void a question in it. */
  private static final Duration ANSWER_OVERDUE = Duration.ofSeconds(2);

  private final GatewayId gateway;
  private final RequestStage next;
  private final IdempotencyCache cache;
  private final Duration waitMax;
  private final AskedOrders asked;
  private final OrderSearch search;

  /** The ids for which a request is under way. Guarded by itself. */
  private final Set<IdempotencyCache.Id> underWay = new HashSet<>();

  /**
   * @param next adds the lists of orders that pass it to the cache
   */
  RepeatedOrders(
      GatewayId gateway,
      RequestStage next,
      IdempotencyCache cache,
      InstantSource clock,
      Duration waitMax) {
    this.gateway = gateway;
    this.next = next;
    this.cache = cache;
    this.waitMax = waitMax;
    this.asked = new AskedOrders(clock);
    this.search = new OrderSearch(next, cache, clock);
  }

  /**
   * @param afterLogin whether another node may have served since the last session
   */
  void beginSession(boolean afterLogin) {
    cache.beginSession(afterLogin);
    asked.close();
    if (afterLogin) {
      search.beginLogin();
    }
  }

  /** Begins the search that the first order after a login needs. Returns at once. */
  void search(String account, Caller caller) {
    var _ = search.pursue(account, cache.login(), caller);
  }

  @Override
  public Response send(Request request, Caller caller) {
    Optional<String> account = OrderPages.placedAccount(request);
    if (account.isPresent()) {
      return place(account.get(), request, caller);
    }
    Optional<String> question = OrderPages.answeredQuestion(request);
    Optional<Placement> placement = question.flatMap(asked::about);
    if (placement.isPresent()) {
      return alone(
          placement.get(),
          caller,
          Countdown.of(waitMax),
          () -> reply(question.orElseThrow(), placement.get(), request, caller));
    }
    asked.close();
    Response response = next.send(request, caller);
    search.readAlong(request, response);
    return response;
  }

  private Response place(String account, Request given, Caller caller) {
    Optional<String> key = given.header("Idempotency-Key").filter(each -> !each.isBlank());
    Request request =
        key.map(each -> given.withBody(Placement.namedBy(each, given.body()))).orElse(given);
    Placement placement = Placement.of(account, request.body());
    Countdown deadline = Countdown.of(waitMax);
    return alone(
        placement,
        caller,
        deadline,
        () ->
            asked
                .stillOpen(placement)
                .orElseGet(() -> placeUnlessFound(placement, request, caller, deadline)));
  }

  /**
   * Runs when no other request with one of the ids is under way. That one's answer may never come,
   * so the lists may end the wait too.
   */
  private Response alone(
      Placement placement, Caller caller, Countdown deadline, Supplier<Response> work) {
    if (!take(placement) && !takeLater(placement, caller, deadline)) {
      return isPlaced(placement)
          ? firstResult(placement, caller, deadline)
          : notSent(caller, "another request with the same id is still under way");
    }
    try {
      return work.get();
    } finally {
      synchronized (underWay) {
        placement.ids().forEach(underWay::remove);
      }
    }
  }

  private boolean takeLater(Placement placement, Caller caller, Countdown deadline) {
    AtomicBoolean waits = new AtomicBoolean(true);
    search.watch(placement.account(), ANSWER_OVERDUE, new Caller(caller.gate(), waits::get));
    try {
      while (!isPlaced(placement) && pause(caller, deadline)) {
        if (take(placement)) {
          return true;
        }
      }
      return false;
    } finally {
      waits.set(false);
    }
  }

  private boolean take(Placement placement) {
    synchronized (underWay) {
      boolean free = Collections.disjoint(underWay, placement.ids());
      if (free) {
        underWay.addAll(placement.ids());
      }
      return free;
    }
  }

  private Response placeUnlessFound(
      Placement placement, Request request, Caller caller, Countdown deadline) {
    boolean ended =
        await(
            () ->
                isPlaced(placement)
                    || areListsRead(placement)
                    || !search.pursue(placement.account(), doubt(placement), caller),
            caller,
            deadline);
    // Asked first: the list that clears it may also be the one that shows it.
    boolean read = areListsRead(placement);
    boolean proven = cache.provesAbsence(placement.account(), doubt(placement));
    if (isPlaced(placement)) {
      return firstResult(placement, caller, deadline);
    }
    if (read && proven) {
      return forward(placement, request, caller);
    }
    return ended || read
        ? unchecked(placement, request, caller, read)
        : notSent(caller, "IBKR's lists do not show yet whether a former session has this order");
  }

  private long doubt(Placement placement) {
    return placement.ids().stream().mapToLong(cache::doubtfulUntil).max().orElse(0);
  }

  private boolean areListsRead(Placement placement) {
    return cache.isRead(placement.account(), doubt(placement));
  }

  private boolean isPlaced(Placement placement) {
    return placement.ids().stream()
        .anyMatch(id -> cache.outcome(id).orElse(null) instanceof Placed);
  }

  /**
   * Trading goes on without proof, except for an order that is known to be a repetition.
   *
   * @param read whether the lists were read, and are empty or incomplete
   */
  private Response unchecked(Placement placement, Request request, Caller caller, boolean read) {
    String flaw = read ? "may be incomplete" : "cannot be read";
    if (placement.ids().stream().anyMatch(cache::isLeftFromFormerSession)) {
      LOG.warn(
          "Refused a repeated order, because IBKR's lists {} gateway={} id={}",
          flaw,
          gateway,
          name(placement));
      return Response.problem(
          409,
          "Not passed on: a former session may have placed this order, and IBKR's lists "
              + flaw
              + ". Look for it before you send it with a new id.");
    }
    // The first orders of each day meet an empty list.
    LOG.atLevel(read ? Level.INFO : Level.WARN)
        .log(
            "Passed on an order unchecked, because IBKR's lists {} gateway={} id={}",
            flaw,
            gateway,
            name(placement));
    Response response = forward(placement, request, caller);
    if (!response.ok()) {
      search.retrySoon(placement.account());
    }
    return response.withHeader(UNCHECKED, "true");
  }

  private Response reply(String question, Placement placement, Request request, Caller caller) {
    if (isPlaced(placement)) {
      return firstResult(placement, caller, Countdown.of(waitMax));
    }
    asked.besides(placement).forEach(cache::suspect);
    return asked.isReplaced(question)
        ? Response.problem(
            409, "Not passed on: the order was sent again after this question was asked.")
        : forward(placement, request, caller);
  }

  /** Sends an order or a reply, and notes what becomes of it. */
  private Response forward(Placement placement, Request request, Caller caller) {
    asked.close();
    long sent = cache.mark();
    Response response = next.send(request, caller);
    OrderAnswer answer = OrderAnswer.of(response);
    if (answer != OrderAnswer.Other.NOT_TAKEN) {
      asked.replace(placement);
    }
    switch (answer) {
      case OrderAnswer.Accepted(var rows) ->
          placement
              .named()
              .forEach(order ->
                  cache.note(
                      order.id(),
                      placement
                          .rowOf(order, rows)
                          .map(row -> outcome(row, order.terms(), sent))
                          .orElse(Placed.of("", "", order.terms()))));
      case OrderAnswer.Question(String id, _) -> asked.add(id, placement, response);
      case OrderAnswer.Other.UNKNOWN ->
          placement.ids().forEach(id -> cache.note(id, new IdempotencyCache.Unanswered(sent)));
      case OrderAnswer.Other.REGISTERED -> {
        // Of several ids, IBKR may know only one.
        placement.ids().stream()
            .filter(id ->
                placement.named().size() == 1 || response.text().contains("=" + id.name() + " "))
            .forEach(id -> cache.note(id, Placed.WITHOUT_DETAILS));
        return lookedUp(placement, caller, Countdown.of(waitMax)).orElse(response);
      }
      case OrderAnswer.Other.REJECTED, OrderAnswer.Other.NOT_TAKEN -> {}
    }
    return response;
  }

  /** A row without a number does not show that IBKR has the order. */
  private static IdempotencyCache.Outcome outcome(JsonNode row, RestOrderTerms terms, long sent) {
    String number = IdempotencyCache.number(row.path("order_id"));
    return number.isEmpty()
        ? new IdempotencyCache.Unanswered(sent)
        : Placed.of(number, row.path("order_status").asText(""), terms);
  }

  /**
   * The answer to an order whose id IBKR has. It is IBKR's own refusal if the terms differ, or if
   * they or the order's state are not known.
   */
  private Response firstResult(Placement placement, Caller caller, Countdown deadline) {
    Optional<Response> result = lookedUp(placement, caller, deadline);
    if (anyFails(placement, RestOrderTerms::agreeWith)) {
      LOG.warn(
          "Refused an order whose id belongs to one with other terms gateway={} id={}",
          gateway,
          name(placement));
    } else {
      LOG.info("Recognised a repeated order gateway={} id={}", gateway, name(placement));
    }
    return result.orElseGet(() ->
        Response.problem(
            200,
            "Order couldn't be submitted: Local order ID="
                + name(placement)
                + " is already registered."));
  }

  private Optional<Response> lookedUp(Placement placement, Caller caller, Countdown deadline) {
    if (!placement.allNamed() || placement.named().isEmpty()) {
      return Optional.empty();
    }
    long now = cache.mark();
    var _ =
        await(
            () ->
                results(placement).isPresent()
                    || anyFails(placement, RestOrderTerms::cover)
                    || cache.isRead(placement.account(), now)
                    || !search.pursue(placement.account(), now, caller),
            caller,
            deadline);
    return results(placement);
  }

  /** Whether the known terms of an order at IBKR fail that comparison with the requested ones. */
  private boolean anyFails(
      Placement placement, BiPredicate<RestOrderTerms, RestOrderTerms> comparison) {
    return placement.named().stream()
        .anyMatch(order ->
            cache.outcome(order.id()).orElse(null) instanceof Placed placed
                && placed
                    .terms()
                    .filter(terms -> !comparison.test(terms, order.terms()))
                    .isPresent());
  }

  /** Empty unless the terms of all orders agree, and their numbers and statuses are known. */
  private Optional<Response> results(Placement placement) {
    ArrayNode results = JsonNodeFactory.instance.arrayNode();
    for (Placement.Named order : placement.named()) {
      if (!(cache.outcome(order.id()).orElse(null) instanceof Placed placed)
          || placed.terms().filter(terms -> terms.cover(order.terms())).isEmpty()) {
        return Optional.empty();
      }
      boolean filled =
          placed.executed().signum() > 0 && placed.executed().compareTo(order.quantity()) == 0;
      String status = filled ? "Filled" : placed.status();
      if (placed.number().isEmpty() || status.isEmpty()) {
        return Optional.empty();
      }
      results
          .addObject()
          .put("order_id", placed.number())
          .put("order_status", status)
          .put("encrypt_message", "1");
    }
    return Optional.of(Response.json(results));
  }

  /** The id that stands for the request in a message: one that IBKR has, or else the first. */
  private String name(Placement placement) {
    return placement.ids().stream()
        .filter(id -> cache.outcome(id).orElse(null) instanceof Placed)
        .findFirst()
        .orElse(placement.ids().getFirst())
        .name()
        .replaceAll("\\p{Cntrl}", " ");
  }

  private static Response notSent(Caller caller, String reason) {
    return caller.isAdmitted()
        ? Response.problem(503, "Not passed on: " + reason + ".")
            .withRetryAfter(Duration.ofSeconds(1))
        : Response.notServing();
  }

  private static boolean await(BooleanSupplier condition, Caller caller, Countdown deadline) {
    while (!condition.getAsBoolean()) {
      if (!pause(caller, deadline)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the wait may go on. */
  private static boolean pause(Caller caller, Countdown deadline) {
    return !deadline.isOver() && caller.isWanted() && deadline.pause(POLL_INTERVAL);
  }
}
