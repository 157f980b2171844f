package io.understudy.node.driver.twsapi;

import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.WorkingOrder;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * An order of any client, or one entered by hand.
 *
 * @param account the full account id (never logged)
 * @param instrument IBKR's conid, as for a position
 * @param action BUY, SELL, …
 * @param quantity empty where the gateway sends none, as for an order by amount (not verified)
 */
public record OpenOrder(
    Key key,
    String account,
    String instrument,
    String action,
    Optional<BigDecimal> quantity,
    Status status,
    String reference,
    Instrument description) {

  /**
   * Identifies an order. The permanent id is enough: order ids repeat between clients, and all
   * orders entered by hand may have 0. An order without a permanent id (not verified that there are
   * any) is known by the other two.
   */
  public record Key(long permanentId, long clientId, long orderId) {
    public Key {
      if (permanentId != 0) {
        clientId = 0;
        orderId = 0;
      }
    }
  }

  /** The gateway's words for the state of an order. */
  public enum Status {
    API_PENDING("ApiPending"),
    PENDING_SUBMIT("PendingSubmit"),
    PRE_SUBMITTED("PreSubmitted"),
    SUBMITTED("Submitted"),
    PENDING_CANCEL("PendingCancel"),
    API_CANCELLED("ApiCancelled"),
    CANCELLED("Cancelled"),
    FILLED("Filled"),
    INACTIVE("Inactive"),
    /** No word yet, or one that this client does not know. */
    UNKNOWN("");

    private final String word;

    Status(String word) {
      this.word = word;
    }

    static Status of(String word) {
      for (Status status : values()) {
        if (status.word.equals(word)) {
          return status;
        }
      }
      return UNKNOWN;
    }

    /** Whether the order has ended for certain. In doubt it stays in the list. */
    public boolean isFinal() {
      return this == CANCELLED || this == FILLED;
    }
  }

  OpenOrder with(Status status) {
    return new OpenOrder(
        key, account, instrument, action, quantity, status, reference, description);
  }

  /** As a report lists it. */
  public WorkingOrder shown() {
    String id =
        key.permanentId() != 0
            ? Long.toString(key.permanentId())
            : key.clientId() + "/" + key.orderId();
    return new WorkingOrder(
        id,
        account,
        instrument,
        action,
        quantity.map(BigDecimal::toString).orElse(""),
        status.word,
        reference,
        description);
  }
}
