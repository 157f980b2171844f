package io.understudy.node.driver.rest;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.DriverException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Asks IBKR to cancel orders: one request for each, or for all of an account. */
final class Cancellations {
  /** The list does not say what the legs of a spread are. */
  private static final ImmutableSet<String> FUTURES = ImmutableSet.of("FUT", "FOP", "BAG");

  /** IBKR rejects a request about US futures unless it says whether a person made it, and who. */
  private static final String FOR_FUTURES = "?manualIndicator=true&extOperator=understudy";

  private Cancellations() {}

  /**
   * Asks for all orders of each account. A refusal stops no other request.
   *
   * @throws DriverException (transient) with the first refusal
   */
  static void sendForAll(
      Pages.Source ibkr, ImmutableSet<String> accounts, BooleanSupplier isAborted)
      throws DriverException {
    List<String> refusals = new ArrayList<>();
    for (String account : accounts) {
      delete(ibkr, account, "-1" + FOR_FUTURES, isAborted)
          .ifPresent(words -> refusals.add(words + " (" + account + ")"));
    }
    if (!refusals.isEmpty()) {
      throw DriverException.transientError(refusals.getFirst());
    }
  }

  /** By id: why a request was not accepted, or not sent. */
  static ImmutableMap<String, String> send(
      Pages.Source ibkr, ImmutableList<WorkingOrder> orders, BooleanSupplier isAborted) {
    ImmutableMap.Builder<String, String> refusals = ImmutableMap.builder();
    for (WorkingOrder order : orders) {
      send(ibkr, order, isAborted).ifPresent(words -> refusals.put(order.id(), words));
    }
    return refusals.buildKeepingLast();
  }

  private static Optional<String> send(
      Pages.Source ibkr, WorkingOrder order, BooleanSupplier isAborted) {
    if (!order.id().matches("\\d+") || !order.account().matches("[\\w.-]+")) {
      return Optional.of("IBKR lists it without a usable number or account");
    }
    String query = FUTURES.contains(order.description().instrumentClass()) ? FOR_FUTURES : "";
    return delete(ibkr, order.account(), order.id() + query, isAborted);
  }

  private static Optional<String> delete(
      Pages.Source ibkr, String account, String order, BooleanSupplier isAborted) {
    if (isAborted.getAsBoolean()) {
      return Optional.of("IBKR was not asked");
    }
    return switch (ibkr.ask("DELETE", "/v1/api/iserver/account/" + account + "/order/" + order)) {
      case Reply.Failed failed -> Optional.of(failed.sentence());
      case Reply.Answered answered when !answered.error().isEmpty() ->
          Optional.of("IBKR refused: " + Redaction.line(answered.error()));
      case Reply.Answered answered when !answered.ok() ->
          Optional.of("IBKR answered " + answered.status());
      case Reply.Answered _ -> Optional.empty();
    };
  }
}
