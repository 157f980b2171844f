package io.understudy.simulator.tws;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What IBKR knows of a username at one moment.
 *
 * @param connected whether the gateway reaches IBKR and has the username's session
 * @param revision changes whenever one of the following does
 * @param cash by account
 */
public record Book(
    boolean connected,
    Instant time,
    int revision,
    List<String> accounts,
    Map<String, BigDecimal> cash,
    List<Position> positions,
    List<Order> orders,
    List<Execution> executions,
    List<Listing> listings) {

  /** Before anything was read. */
  public static final Book EMPTY =
      new Book(
          false, Instant.EPOCH, 0, List.of(), Map.of(), List.of(), List.of(), List.of(), List.of());

  /** A contract that IBKR knows; the price is 0 where it has none. */
  public record Listing(Contract contract, String name, BigDecimal price) {}

  public record Position(
      String account, Contract contract, BigDecimal quantity, BigDecimal cost, BigDecimal price) {
    BigDecimal value() {
      return quantity.multiply(price);
    }
  }

  /**
   * An order.
   *
   * @param permId the number that IBKR knows it by, independent of the client that placed it
   * @param clientId 0 where no API client placed it
   * @param orderId the client's own number; 0 where no API client placed it
   */
  public record Order(
      int permId,
      int clientId,
      int orderId,
      String account,
      Contract contract,
      String action,
      BigDecimal quantity,
      String type,
      BigDecimal limit,
      BigDecimal aux,
      String tif,
      String reference,
      String status,
      BigDecimal filled,
      BigDecimal average) {
    BigDecimal remaining() {
      return quantity.subtract(filled);
    }

    boolean works() {
      return !status.equals("Filled") && !status.equals("Cancelled") && !status.equals("Inactive");
    }

    /** From version 10.48 on, the open orders include the inactive ones. */
    boolean isListed() {
      return works() || status.equals("Inactive");
    }

    /** As it stood when it had just been placed. */
    Order fresh() {
      return new Order(
          permId,
          clientId,
          orderId,
          account,
          contract,
          action,
          quantity,
          type,
          limit,
          aux,
          tif,
          reference,
          "PreSubmitted",
          BigDecimal.ZERO,
          BigDecimal.ZERO);
    }
  }

  /**
   * One fill.
   *
   * @param filled the order's filled quantity with this fill
   * @param average the order's average price with this fill
   */
  public record Execution(
      String id,
      int permId,
      Instant time,
      String exchange,
      BigDecimal quantity,
      BigDecimal price,
      BigDecimal commission,
      BigDecimal filled,
      BigDecimal average) {}

  /** The same contents at another moment. */
  public Book at(Instant moment, boolean reached) {
    return new Book(
        reached, moment, revision, accounts, cash, positions, orders, executions, listings);
  }

  List<Listing> find(Contract wanted) {
    return listings.stream().filter(listing -> wanted.describes(listing.contract())).toList();
  }

  Optional<Order> order(int permId) {
    return orders.stream().filter(order -> order.permId() == permId).findFirst();
  }
}
