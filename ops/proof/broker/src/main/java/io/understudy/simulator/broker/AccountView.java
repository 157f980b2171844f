package io.understudy.simulator.broker;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What one login was shown so far of its accounts, for IBKR loads much of it only when it is first
 * asked for. Guarded by the broker's lock.
 */
final class AccountView {
  /** How far the list of orders has come. */
  enum OrderList {
    /** Empty, whatever was ordered. */
    COLD,
    /** Complete, although it does not say so yet. */
    FRESH,
    LOADED
  }

  private final Set<Integer> definitions = new HashSet<>();
  private final Set<Integer> placed = new HashSet<>();
  private Optional<String> selected = Optional.empty();
  private String filters = "";
  private int orderLists;
  private boolean tradesAsked;

  /** Whether the contract's name is at hand, since a former answer of this login needed it. */
  boolean defines(int conid) {
    return definitions.contains(conid);
  }

  void define(int conid) {
    definitions.add(conid);
  }

  /** The account that orders and trades are about where a call names none. */
  String selected(User user) {
    return selected.orElse(user.holdings().selectedAtFirst());
  }

  void select(String account) {
    selected = Optional.of(account);
  }

  /** Whether the order was placed in this brokerage session. */
  boolean hasPlaced(int orderId) {
    return placed.contains(orderId);
  }

  void placed(int orderId) {
    placed.add(orderId);
  }

  /** The filters that apply to a list which names these; if sticky, none means the last ones. */
  String filters(String named, boolean sticky) {
    filters = sticky && named.isEmpty() ? filters : named;
    return filters;
  }

  /** Answers one more question for the orders. */
  OrderList nextOrderList(int coldLists) {
    orderLists++;
    if (orderLists <= coldLists) {
      return OrderList.COLD;
    }
    return orderLists == coldLists + 1 ? OrderList.FRESH : OrderList.LOADED;
  }

  /** Whether trades were asked for before; from now on they were. */
  boolean askTrades() {
    boolean before = tradesAsked;
    tradesAsked = true;
    return before;
  }

  /** The brokerage session ended; contracts stay known to the login. */
  void endBrokerage() {
    selected = Optional.empty();
    placed.clear();
    filters = "";
    orderLists = 0;
    tradesAsked = false;
  }
}
