package io.understudy.node.driver.endpoint;

import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Longs;
import io.understudy.node.driver.rest.OrderList;
import io.understudy.node.driver.rest.OrderTally;
import io.understudy.node.driver.rest.RelayedOrders;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts the orders that pass, notes those without a cOID, and reads along in the lists of orders.
 * Changes nothing.
 */
final class CountedOrders implements RequestStage {
  private static final int QUESTIONS_MAX = 64;

  private final RequestStage next;
  private final OrderTally tally;
  private final RelayedOrders relayed;
  private final Consumer<OrderList> reader;

  /** The questions about new orders. The reply to any other one only changes an order. */
  private final Map<String, Placement> questions = IdempotencyCache.bounded(QUESTIONS_MAX);

  private WeakReference<byte[]> lastList = new WeakReference<>(new byte[0]);

  /**
   * @param reader gets each list, too
   */
  CountedOrders(
      RequestStage next, OrderTally tally, RelayedOrders relayed, Consumer<OrderList> reader) {
    this.relayed = relayed;
    this.next = next;
    this.tally = tally;
    this.reader = reader;
  }

  @Override
  public Response send(Request request, Caller caller) {
    Optional<Placement> placement =
        OrderPages.placedAccount(request)
            .map(account -> Placement.of(account, request.body()))
            .or(() -> OrderPages.answeredQuestion(request).map(questions::get));
    placement
        .filter(_ -> caller.refusal().isEmpty())
        .map(Placement::children)
        .ifPresent(relayed::add);
    Response response = next.send(request, caller);
    if (placement.isPresent()) {
      count(placement.get(), OrderAnswer.of(response));
    } else if (request.method().equals("GET")
        && request.page().equals(OrderPages.LIST)
        && response.ok()) {
      read(request, response);
    }
    return response;
  }

  private void count(Placement placement, OrderAnswer answer) {
    switch (answer) {
      case OrderAnswer.Accepted(var rows) -> {
        List<String> numbers =
            rows.stream()
                .map(row -> IdempotencyCache.number(row.path("order_id")))
                .filter(number -> !number.isEmpty())
                .toList();
        numbers.forEach(tally::accepted);
        if (placement.named().size() < placement.size()) {
          relayed.add(
              numbers.stream()
                  .map(Longs::tryParse)
                  .filter(Objects::nonNull)
                  .collect(ImmutableSet.toImmutableSet()));
        }
      }
      case OrderAnswer.Question(String id, _) -> questions.put(id, placement);
      case OrderAnswer.Other.REJECTED -> tally.refused();
      case OrderAnswer.Other.REGISTERED,
          OrderAnswer.Other.NOT_TAKEN,
          OrderAnswer.Other.UNKNOWN -> {}
    }
  }

  /** One at a time, and a shared answer once: a parsed list takes megabytes. */
  private synchronized void read(Request request, Response response) {
    if (lastList.refersTo(response.body())) {
      return;
    }
    lastList = new WeakReference<>(response.body());
    // A forced reading empties IBKR's cache, and is answered with an empty list.
    boolean filtered =
        OrderPages.parameter(request, "(?i:filters)").isPresent()
            || OrderPages.parameter(request, "force").filter("true"::equalsIgnoreCase).isPresent();
    OrderList list =
        new OrderList(OrderPages.parameter(request, "accountId"), filtered, response.json());
    if (list.rows().isArray()) {
      tally.add(list);
      relayed.learn(list.rows());
      reader.accept(list);
    }
  }
}
