package io.understudy.node.driver.endpoint;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * The orders about which IBKR has asked a question. It places such an order with the reply, so an
 * id must never have two questions that can be answered. Any thread.
 */
final class AskedOrders {
  private static final int QUESTIONS_MAX = 64;

  /** A program that has not replied by then is not expected to. */
  private static final Duration OPEN_MAX = Duration.ofSeconds(3);

  private record Asked(Placement placement, boolean replaced) {}

  private record Open(Placement placement, Response question, Instant since) {}

  private final InstantSource clock;
  private final Map<String, Asked> questions = IdempotencyCache.bounded(QUESTIONS_MAX);

  /** The last question, while no other request has made it void. */
  private Optional<Open> open = Optional.empty();

  AskedOrders(InstantSource clock) {
    this.clock = clock;
  }

  synchronized void add(String id, Placement placement, Response question) {
    questions.put(id, new Asked(placement, false));
    open = Optional.of(new Open(placement, question, clock.instant()));
  }

  /** Another request goes to IBKR, or the session has ended. */
  synchronized void close() {
    open = Optional.empty();
  }

  /** IBKR has got a further request for these orders. */
  synchronized void replace(Placement placement) {
    questions.replaceAll((_, asked) ->
        Collections.disjoint(asked.placement().ids(), placement.ids())
            ? asked
            : new Asked(asked.placement(), true));
  }

  synchronized Optional<Placement> about(String id) {
    return Optional.ofNullable(questions.get(id)).map(Asked::placement);
  }

  /** The orders of all other questions. Confirming this one can place them, even if void. */
  synchronized ImmutableList<IdempotencyCache.Id> besides(Placement placement) {
    return questions.values().stream()
        .flatMap(asked -> asked.placement().ids().stream())
        .filter(id -> !placement.ids().contains(id))
        .collect(ImmutableList.toImmutableList());
  }

  synchronized boolean isReplaced(String id) {
    return Optional.ofNullable(questions.get(id)).map(Asked::replaced).orElse(true);
  }

  /** The open question, if it is about the very same request. */
  synchronized Optional<Response> stillOpen(Placement placement) {
    return open.filter(each ->
            clock.instant().isBefore(each.since().plus(OPEN_MAX))
                && !placement.named().isEmpty()
                && each.placement().equals(placement))
        .map(Open::question);
  }
}
