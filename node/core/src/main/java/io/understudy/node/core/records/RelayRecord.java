package io.understudy.node.core.records;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;
import java.util.Optional;

/**
 * What a node says of one of its relays.
 *
 * @param address host:port where other nodes reach it, if they do
 * @param refusesOrders whether programs can only read while its gate is open
 * @param readsOnly whether programs can read although a halt or a comparison keeps its gate shut
 * @param use empty from a version that does not report it
 * @param cutOff likewise, and if the node's last switchover has cut no order off
 */
@Immutable
public record RelayRecord(
    Optional<String> address,
    Refusals refusals,
    boolean refusesOrders,
    boolean readsOnly,
    Optional<Use> use,
    Optional<CutOffOrders> cutOff) {
  /** A relay for its own node alone. */
  public static final RelayRecord LOCAL =
      new RelayRecord(
          Optional.empty(), Refusals.NONE, false, false, Optional.empty(), Optional.empty());

  /**
   * The connections that it has refused in the last five minutes, although a gate was open.
   *
   * @param full because the connection limit was reached
   * @param silent because the client sent nothing in time
   * @param haltOrders the orders and cancellations that it has refused in the present halt, of any
   *     age
   */
  @Immutable
  public record Refusals(int full, int silent, int haltOrders, Optional<Instant> lastHaltOrder) {
    public static final Refusals NONE = new Refusals(0, 0);

    public Refusals(int full, int silent) {
      this(full, silent, 0, Optional.empty());
    }
  }

  /** The open connections to this node's gateway, and when the last order passed. */
  @Immutable
  public record Use(int connections, Optional<Instant> lastOrder) {}
}
