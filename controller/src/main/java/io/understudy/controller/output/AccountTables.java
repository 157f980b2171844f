package io.understudy.controller.output;

import io.understudy.controller.output.Table.Cell;
import io.understudy.v1.Cancellation;
import io.understudy.v1.Execution;
import io.understudy.v1.Holding;
import io.understudy.v1.Holdings;
import io.understudy.v1.InstrumentDescription;
import io.understudy.v1.ListExtent;
import io.understudy.v1.WorkingOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Positions, orders and executions, and the result of cancelling orders. */
final class AccountTables {
  private static final List<String> POSITION_HEADERS =
      List.of("ACCOUNT", "CONID", "SYMBOL", "CLASS", "CURRENCY", "QUANTITY");
  private static final List<String> ORDER_HEADERS =
      List.of("ORDER", "ACCOUNT", "CONID", "SYMBOL", "SIDE", "QUANTITY", "REFERENCE");
  private static final List<String> EXECUTION_HEADERS =
      List.of(
          "TIME", "ACCOUNT", "CONID", "SYMBOL", "QUANTITY", "PRICE", "ORDER", "BY", "REFERENCE");

  private AccountTables() {}

  static void holdings(Canvas canvas, Holdings holdings) {
    canvas.println(
        "%s at IBKR, read by node %s at %s"
            .formatted(
                holdings.getGateway(),
                holdings.getNode(),
                Times.dateTime(holdings.getReadAt(), canvas.zone())));
    heading(canvas, "Positions", holdings.getPositionsExtent(), holdings.getPositionsCount());
    table(canvas, POSITION_HEADERS, holdings.getPositionsList(), AccountTables::row);
    heading(canvas, "Open orders", holdings.getOrdersExtent(), holdings.getOrdersCount());
    table(
        canvas,
        with(ORDER_HEADERS, "STATUS"),
        holdings.getOrdersList(),
        order -> with(row(order), Cell.of(order.getStatus())));
    heading(
        canvas,
        "Executions since " + Times.dateTime(holdings.getExecutionsSince(), canvas.zone()),
        holdings.getExecutionsExtent(),
        holdings.getExecutionsCount());
    table(canvas, EXECUTION_HEADERS, holdings.getExecutionsList(), each -> row(canvas, each));
  }

  static void cancellation(Canvas canvas, String gateway, Cancellation cancellation) {
    boolean done = cancellation.getOutcome() == Cancellation.Outcome.OUTCOME_CANCELLED;
    canvas.println(
        canvas.paint(done ? Style.GOOD : Style.BAD, "Orders")
            + " ("
            + gateway
            + "): "
            + cancellation.getSentence());
    table(
        canvas,
        with(ORDER_HEADERS, "RESULT"),
        cancellation.getEntriesList(),
        entry -> with(row(entry.getOrder()), result(entry)));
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

  private static <T> void table(
      Canvas canvas, List<String> headers, List<T> entries, Function<T, List<Cell>> row) {
    if (!entries.isEmpty()) {
      Table table = new Table(headers);
      entries.forEach(entry -> table.row(row.apply(entry)));
      table.print(canvas);
    }
  }

  private static List<Cell> row(Holding holding) {
    return List.of(
        Cell.of(holding.getAccount()),
        Cell.of(holding.getInstrument()),
        symbol(holding.getDescription()),
        Cell.of(holding.getDescription().getInstrumentClass()),
        Cell.of(holding.getDescription().getCurrency()),
        Cell.number(holding.getQuantity()));
  }

  private static List<Cell> row(WorkingOrder order) {
    return List.of(
        Cell.of(order.getId()),
        Cell.of(order.getAccount()),
        Cell.of(order.getInstrument()),
        symbol(order.getDescription()),
        Cell.of(order.getSide()),
        Cell.number(order.getQuantity()),
        Cell.of(order.getReference()));
  }

  private static List<Cell> row(Canvas canvas, Execution execution) {
    return List.of(
        Cell.of(Times.word(execution.getAt(), canvas.zone())),
        Cell.of(execution.getAccount()),
        Cell.of(execution.getInstrument()),
        symbol(execution.getDescription()),
        Cell.number(execution.getQuantity()),
        Cell.number(execution.getPrice()),
        Cell.of(execution.getOrderId()),
        Cell.of(
            switch (execution.getOrigin()) {
              case ORIGIN_API -> "API";
              case ORIGIN_OTHER -> "other";
              case ORIGIN_UNSPECIFIED, UNRECOGNIZED -> "unknown";
            }),
        Cell.of(execution.getReference()));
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
  private static Cell symbol(InstrumentDescription contract) {
    return Cell.of(
        Stream.of(
                contract.getSymbol(),
                contract.getExpiry(),
                contract.getStrike(),
                contract.getRight())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" ")));
  }

  private static <T> List<T> with(List<T> first, T last) {
    List<T> all = new ArrayList<>(first);
    all.add(last);
    return all;
  }
}
