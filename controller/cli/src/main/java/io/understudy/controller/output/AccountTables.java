package io.understudy.controller.output;

import io.understudy.controller.output.Table.Cell;
import io.understudy.v1.Cancellation;
import io.understudy.v1.Execution;
import io.understudy.v1.Holding;
import io.understudy.v1.Holdings;
import io.understudy.v1.InstrumentDescription;
import io.understudy.v1.ListExtent;
import io.understudy.v1.WorkingOrder;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Positions, orders and executions, and the result of cancelling orders. */
final class AccountTables {

  private AccountTables() {}

  static void holdings(Canvas canvas, Holdings holdings) {
    canvas.println(
        "%s at IBKR, read by node %s at %s"
            .formatted(
                holdings.getGateway(),
                holdings.getNode(),
                Times.dateTime(holdings.getReadAt(), canvas.zone())));
    heading(canvas, "Positions", holdings.getPositionsExtent(), holdings.getPositionsCount());
    positions(holdings.getPositionsList()).printUnlessEmpty(canvas);
    heading(canvas, "Open orders", holdings.getOrdersExtent(), holdings.getOrdersCount());
    orders(holdings.getOrdersList(), order -> order)
        .text("STATUS", WorkingOrder::getStatus)
        .printUnlessEmpty(canvas);
    heading(
        canvas,
        "Executions since " + Times.dateTime(holdings.getExecutionsSince(), canvas.zone()),
        holdings.getExecutionsExtent(),
        holdings.getExecutionsCount());
    executions(canvas, holdings.getExecutionsList()).printUnlessEmpty(canvas);
  }

  static void cancellation(Canvas canvas, String gateway, Cancellation cancellation) {
    boolean done = cancellation.getOutcome() == Cancellation.Outcome.OUTCOME_CANCELLED;
    canvas.println(
        canvas.paint(done ? Style.GOOD : Style.BAD, "Orders")
            + " ("
            + gateway
            + "): "
            + cancellation.getSentence());
    orders(cancellation.getEntriesList(), Cancellation.Entry::getOrder)
        .column("RESULT", AccountTables::result)
        .printUnlessEmpty(canvas);
    if (cancellation.getCount() > cancellation.getEntriesCount()) {
      canvas.println("and " + (cancellation.getCount() - cancellation.getEntriesCount()) + " more");
    }
  }

  private static void heading(Canvas canvas, String title, ListExtent extent, int shown) {
    String amount =
        extent.hasCount()
            ? extent.getCount() + (shown < extent.getCount() ? ", " + shown + " are shown" : "")
            : "unknown: " + extent.getUnknown();
    canvas.println("");
    canvas.println(canvas.paint(Style.BOLD, title) + ": " + amount);
  }

  private static Table<Holding> positions(List<Holding> holdings) {
    return new Table<>(holdings)
        .text("ACCOUNT", Holding::getAccount)
        .text("CONID", Holding::getInstrument)
        .text("SYMBOL", holding -> symbol(holding.getDescription()))
        .text("CLASS", holding -> holding.getDescription().getInstrumentClass())
        .text("CURRENCY", holding -> holding.getDescription().getCurrency())
        .number("QUANTITY", Holding::getQuantity);
  }

  private static <T> Table<T> orders(List<T> entries, Function<T, WorkingOrder> order) {
    return new Table<>(entries)
        .text("ORDER", order.andThen(WorkingOrder::getId))
        .text("ACCOUNT", order.andThen(WorkingOrder::getAccount))
        .text("CONID", order.andThen(WorkingOrder::getInstrument))
        .text("SYMBOL", order.andThen(each -> symbol(each.getDescription())))
        .text("SIDE", order.andThen(WorkingOrder::getSide))
        .number("QUANTITY", order.andThen(WorkingOrder::getQuantity))
        .text("REFERENCE", order.andThen(WorkingOrder::getReference));
  }

  private static Table<Execution> executions(Canvas canvas, List<Execution> executions) {
    return new Table<>(executions)
        .text("TIME", execution -> Times.word(execution.getAt(), canvas.zone()))
        .text("ACCOUNT", Execution::getAccount)
        .text("CONID", Execution::getInstrument)
        .text("SYMBOL", execution -> symbol(execution.getDescription()))
        .number("QUANTITY", Execution::getQuantity)
        .number("PRICE", Execution::getPrice)
        .text("ORDER", Execution::getOrderId)
        .text("BY", AccountTables::origin)
        .text("REFERENCE", Execution::getReference);
  }

  private static String origin(Execution execution) {
    return switch (execution.getOrigin()) {
      case ORIGIN_API -> "API";
      case ORIGIN_OTHER -> "other";
      case ORIGIN_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static Cell result(Cancellation.Entry entry) {
    return switch (entry.getOutcome()) {
      case OUTCOME_CANCELLED -> Cell.of("cancelled", Style.GOOD);
      case OUTCOME_INACTIVE -> Cell.of("inactive: " + entry.getSentence(), Style.BUSY);
      case OUTCOME_FILLED -> Cell.of("filled meanwhile", Style.BUSY);
      case OUTCOME_STILL_OPEN -> Cell.of("still open: " + entry.getSentence(), Style.BAD);
      case OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
          Cell.of("unknown: " + entry.getSentence(), Style.BAD);
    };
  }

  /** For example "SPY 20261120 600 C". */
  private static String symbol(InstrumentDescription contract) {
    return Stream.of(
            contract.getSymbol(), contract.getExpiry(), contract.getStrike(), contract.getRight())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
