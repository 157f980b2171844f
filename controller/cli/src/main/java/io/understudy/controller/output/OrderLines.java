package io.understudy.controller.output;

import com.google.protobuf.Timestamp;
import io.understudy.v1.Cell;
import io.understudy.v1.Gateway;
import io.understudy.v1.OrderListing;
import io.understudy.v1.Reconciliation;
import io.understudy.v1.WorkingOrder;
import java.util.ArrayList;
import java.util.List;

/** The orders that were open at the last comparison of positions that listed them. */
final class OrderLines {
  /** The status keeps these lines until the next list, and has to fit on a screen. */
  private static final int IN_STATUS_MAX = 3;

  private OrderLines() {}

  /** For each node that listed the orders of this gateway. */
  static List<String> of(Gateway gateway, Timestamp now, Canvas canvas) {
    List<String> lines = new ArrayList<>();
    for (Cell cell : gateway.getCellsList()) {
      if (cell.getReconciliation().hasOrders()) {
        OrderListing orders = cell.getReconciliation().getOrders();
        lines.addAll(lines("", orders, IN_STATUS_MAX));
        if (orders.hasAt()) {
          lines.add("list of " + Times.ago(orders.getAt(), now, canvas.zone()));
        }
      }
    }
    return lines;
  }

  /** What an operation ended with. */
  static List<String> result(Reconciliation report) {
    return report.hasOrders()
        ? lines("orders: ", report.getOrders(), Integer.MAX_VALUE)
        : List.of();
  }

  private static List<String> lines(String label, OrderListing orders, int shownMax) {
    if (!orders.getFailure().isEmpty()) {
      return List.of(label + "unknown: " + orders.getFailure());
    }
    List<String> lines = new ArrayList<>();
    lines.add(label + orders.getCount() + " open when positions were read");
    int shown = Math.min(shownMax, orders.getFirstCount());
    for (WorkingOrder order : orders.getFirstList().subList(0, shown)) {
      lines.add(line(order));
    }
    if (shown < orders.getCount()) {
      String rest =
          shown < orders.getFirstCount() ? "; `-o json` has " + orders.getFirstCount() : "";
      lines.add("and " + (orders.getCount() - shown) + " more" + rest);
    }
    return List.copyOf(lines);
  }

  private static String line(WorkingOrder order) {
    return "%s: %s %s of %s in %s, %s%s"
        .formatted(
            order.getId(),
            order.getSide(),
            order.getQuantity(),
            order.getInstrument(),
            order.getAccount(),
            order.getStatus(),
            order.getReference().isEmpty() ? "" : " (" + order.getReference() + ")");
  }
}
