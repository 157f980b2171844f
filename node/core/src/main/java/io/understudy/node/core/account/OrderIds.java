package io.understudy.node.core.account;

import com.google.common.collect.Maps;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;

/**
 * The rule FreshOrderIds: no client of the TWS API is given an order id at or below one that it has
 * used on any node. Each IB Gateway knows only the ids that it has seen itself.
 *
 * <p>An order passes only when the cluster's record reserves its id, and a new leader counts all
 * reserved ids as used. Ids are reserved a block ahead, so only an order whose id is beyond the
 * reservation waits for a write. The record is only ever raised, so a late write does no harm.
 *
 * @param term the epoch under which this node serves, or served last
 * @param read whether the record was read in this term
 * @param used the highest id that each client may have used
 * @param wanted what the record should reserve
 * @param reserved what the record is known to reserve
 */
@Immutable
public record OrderIds(
    Epoch term, boolean read, OrderIdMarks used, OrderIdMarks wanted, OrderIdMarks reserved) {
  public static final OrderIds NONE =
      new OrderIds(Epoch.NONE, false, OrderIdMarks.NONE, OrderIdMarks.NONE, OrderIdMarks.NONE);

  /** Each term skips at most this many ids: with one term a day, they last for 580 years. */
  public static final int BLOCK = 10_000;

  /**
   * Where a client's ids go on after a takeover, at least. NautilusTrader and rust-ibapi number
   * their requests from about 10,000, and would take an order's error for that of a request.
   */
  public static final int INHERITED_MIN = 1_000_000;

  /** Ids have 32 bits, and the highest value stands for "unset". */
  public static final int LAST = Integer.MAX_VALUE - 1;

  /** Near the last id, a block takes only this part of what is left. */
  private static final int PARTS_OF_REST = 16;

  /** Other numbers name orders that were entered by hand, or are refused by the gateway. */
  public static boolean isOrderId(long id) {
    return id > 0 && id <= LAST;
  }

  /** The node serves under this epoch. If that is new, another node may have served meanwhile. */
  public OrderIds serving(Epoch epoch) {
    return epoch.equals(term) ? this : new OrderIds(epoch, false, used, wanted, OrderIdMarks.NONE);
  }

  /** Whether the record must be read, and raised to {@link #wanted}. */
  public boolean needsRecord() {
    return !read || !reserved.covers(wanted);
  }

  /**
   * The record held these marks.
   *
   * @param asked the term in which the reading began
   */
  public OrderIds recorded(Epoch asked, OrderIdMarks record) {
    if (!asked.equals(term)) {
      return this;
    }
    OrderIdMarks inherited = read ? used : used.merged(clearOfRequestIds(record));
    return new OrderIds(term, true, inherited, wanted.merged(record), record);
  }

  private static OrderIdMarks clearOfRequestIds(OrderIdMarks marks) {
    return OrderIdMarks.atLeast(
        Maps.transformValues(marks.clients(), OrderIds::clearOfRequestIds),
        clearOfRequestIds(marks.others()));
  }

  private static int clearOfRequestIds(int mark) {
    return mark == 0 ? 0 : Math.max(mark, INHERITED_MIN - 1);
  }

  /** The client uses this id, or has used it. */
  public OrderIds using(int client, int id) {
    return new OrderIds(term, read, used.raised(client, id), wanted, reserved)
        .reserving(client, id);
  }

  /** Wants a new block when less than half a block is left after this id. */
  public OrderIds reserving(int client, int id) {
    int block = Math.min(BLOCK, (LAST - id) / PARTS_OF_REST);
    return wanted.of(client) >= id + block / 2
        ? this
        : new OrderIds(term, read, used, wanted.raised(client, id + block), reserved);
  }

  /** Whether an order with this id may reach the gateway. */
  public boolean isReserved(int client, int id) {
    return id <= reserved.of(client);
  }

  /** Whether no id is left that the client has certainly not used. */
  public boolean isExhausted(int client) {
    return used.of(client) >= LAST;
  }

  /**
   * The id to give the client instead of the one that the gateway offers; valid once the record was
   * {@link #read}. A client without ids gets the gateway's, so that it can still cancel its orders.
   */
  public int next(int client, int offered) {
    return isExhausted(client) ? offered : Math.max(offered, used.of(client) + 1);
  }
}
