package io.understudy.simulator.tws;

import static io.understudy.simulator.tws.ApiClient.field;

import java.math.BigDecimal;
import java.util.List;

/**
 * An order as a client places it. The order of the fields is that of the clients {@code @stoqey/ib}
 * 1.6.10 and ib_async 2; no recording has one.
 *
 * @param transmit whether it goes to IBKR, or waits in the program
 * @param whatIf whether the client only asks what the order would cost
 */
public record OrderRequest(
    int clientId,
    int orderId,
    Contract contract,
    String action,
    BigDecimal quantity,
    String type,
    BigDecimal limit,
    BigDecimal aux,
    String tif,
    String account,
    String reference,
    boolean transmit,
    int parentId,
    boolean whatIf) {
  /** From this server version on the message has no version of its own. */
  private static final int WITHOUT_VERSION = 145;

  static OrderRequest parse(List<String> fields, int serverVersion, int clientId) {
    List<String> f = fields.subList(serverVersion < WITHOUT_VERSION ? 2 : 1, fields.size());
    if (f.size() < 27) {
      throw new IllegalArgumentException("an order of " + f.size() + " fields");
    }
    return new OrderRequest(
        clientId,
        NumberFormats.whole(f.get(0)),
        Contract.parse(f, 1),
        f.get(15),
        NumberFormats.decimal(f.get(16)),
        f.get(17),
        NumberFormats.decimal(f.get(18)),
        NumberFormats.decimal(f.get(19)),
        f.get(20).isEmpty() ? "DAY" : f.get(20),
        f.get(22),
        f.get(25),
        NumberFormats.isOn(f.get(26)),
        NumberFormats.whole(field(f, 27)),
        NumberFormats.isOn(field(f, whatIfAt(f, serverVersion))));
  }

  /** Steps over the blocks before {@code whatIf}, whose lengths depend on their contents. */
  private static int whatIfAt(List<String> f, int version) {
    int at = 34;
    if (f.get(3).equals("BAG")) {
      // Legs, their prices, routing parameters.
      for (int width : new int[] {8, 1, 2}) {
        at += 1 + width * NumberFormats.whole(field(f, at));
      }
    }
    // Allocation, short sale, conditions of execution and volatility, up to the delta-neutral type.
    at += 29 + (version < 177 ? 1 : 0) - (version < 103 ? 1 : 0);
    at += field(f, at).isEmpty() ? 2 : 10;
    // Trailing and scale, up to the scale's price increment.
    at += 6;
    at += field(f, at).isEmpty() ? 1 : 8;
    // The scale's table and times, up to the hedge type.
    at += 3;
    at += field(f, at).isEmpty() ? 1 : 2;
    // Routing and clearing, up to the delta-neutral contract.
    at += 4;
    at += NumberFormats.isOn(field(f, at)) ? 4 : 1;
    // The algorithm with its parameters, then its id.
    at += field(f, at).isEmpty() ? 1 : 2 + 2 * NumberFormats.whole(field(f, at + 1));
    return at + 1;
  }

  /** The same order for the contract as IBKR describes it. */
  OrderRequest of(Contract listed) {
    return new OrderRequest(
        clientId, orderId, listed, action, quantity, type, limit, aux, tif, account, reference,
        transmit, parentId, whatIf);
  }

  /** How the program shows an order that never reached IBKR. */
  Book.Order shown(String status, Book book) {
    return shown(0, status, book);
  }

  Book.Order shown(int permId, String status, Book book) {
    return new Book.Order(
        permId,
        clientId,
        orderId,
        account.isEmpty() ? book.accounts().stream().findFirst().orElse("") : account,
        contract,
        action,
        quantity,
        type,
        limit,
        aux,
        tif,
        reference,
        status,
        BigDecimal.ZERO,
        BigDecimal.ZERO);
  }
}
