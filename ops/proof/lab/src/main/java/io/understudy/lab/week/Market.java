package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.Random;

/** Fills resting orders at random moments, whether a gate is open or not. One thread. */
final class Market {
  /** Every fill is a multiple of this, so fills cannot explain any other difference. */
  static final int LOT = 5;

  /** Random fills leave so many orders alone, so that a long gap does not use them up. */
  private static final int ORDERS_SPARED = 2;

  private final SimulatedBroker broker;
  private final Random random;
  private final Flow flow;
  private long next = System.nanoTime();

  /**
   * How orders are filled.
   *
   * @param lotsMax of one fill
   * @param wholeOneIn one of so many fills takes the rest of its order; 0 for none
   */
  record Flow(Duration pauseMax, int lot, int lotsMax, int wholeOneIn) {
    static final Flow QUIET = new Flow(Duration.ofSeconds(10), LOT, 4, 5);

    /** Equal lots, about one a second. */
    static final Flow BUSY = new Flow(Duration.ofMillis(1_500), 100, 1, 0);
  }

  Market(SimulatedBroker broker, int seed, Flow flow) {
    this.broker = broker;
    this.random = new Random(seed);
    this.flow = flow;
  }

  /** Fills a part of an order, or its rest, if the moment has come. */
  void move() {
    if (System.nanoTime() - next >= 0) {
      next = System.nanoTime() + random.nextLong(flow.pauseMax().toNanos());
      var _ =
          tryFill(ORDERS_SPARED, flow.wholeOneIn() > 0 && random.nextInt(flow.wholeOneIn()) == 0);
    }
  }

  /** Fills a part of an order now. */
  void fill() {
    if (!Waiting.until(Waiting.PATIENCE, () -> tryFill(0, false))) {
      throw new LabException("The engine has no resting order that could be filled");
    }
  }

  private boolean tryFill(int spared, boolean whole) {
    ImmutableList<JsonNode> working = working();
    if (working.size() <= spared) {
      return false;
    }
    JsonNode order = working.get(random.nextInt(working.size()));
    int rest = order.path("quantity").asInt() - order.path("filled").asInt();
    int quantity = whole ? rest : Math.min(rest, flow.lot() * (1 + random.nextInt(flow.lotsMax())));
    try {
      broker.fill(LabCluster.USER, order.path("permId").asLong(), quantity);
      return true;
    } catch (LabException e) {
      // The engine may just have cancelled it.
      if (working().stream().anyMatch(each -> each.path("permId").equals(order.path("permId")))) {
        throw e;
      }
      return false;
    }
  }

  private ImmutableList<JsonNode> working() {
    return broker
        .book(LabCluster.USER)
        .path("orders")
        .valueStream()
        .filter(Audit::works)
        // A visitor's single share is in nobody's books.
        .filter(order -> order.path("quantity").asInt() >= LOT)
        .collect(ImmutableList.toImmutableList());
  }
}
