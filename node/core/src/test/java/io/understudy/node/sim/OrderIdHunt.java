package io.understudy.node.sim;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.understudy.node.core.account.OrderIdMarks;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.model.Epoch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Searches for a violation of FreshOrderIds: two nodes take turns and crash, each with a gateway
 * that knows only its own ids, while calls to the record arrive late, fail, or lose their answer.
 */
final class OrderIdHunt {
  private static final int STEPS = 400;

  private final Random random;

  /** Most runs begin at high ids: a takeover lifts low ones so far that it would hide an error. */
  private final int base;

  private final List<Node> nodes = List.of(new Node(), new Node());
  private final Map<Integer, Integer> passed = new HashMap<>();
  private final Map<Integer, Integer> counters = new HashMap<>();

  /**
   * Calls to the record that are under way, by the step of their next move; also those of daemons
   * that have died.
   */
  private final ListMultimap<Integer, Runnable> underWay = ArrayListMultimap.create();

  private OrderIdMarks record = OrderIdMarks.NONE;
  private Node leader = nodes.getFirst();
  private long epoch;
  private int step;

  private static final class Node {
    final Map<Integer, Integer> gatewayIds = new HashMap<>();
    OrderIds ids = OrderIds.NONE;
    int run;
    boolean calling;
  }

  private OrderIdHunt(long seed) {
    random = new Random(seed);
    base = seed % 10 == 1 ? 0 : OrderIds.INHERITED_MIN;
  }

  static void play(long seed) {
    String found = new OrderIdHunt(seed).run();
    if (!found.isEmpty()) {
      throw new PromiseBroken(Promise.FRESH_ORDER_IDS, found);
    }
  }

  private String run() {
    takeOver();
    String found = "";
    for (; step < STEPS && found.isEmpty(); step++) {
      int client = random.nextInt(3);
      int dice = random.nextInt(100);
      if (dice < 6) {
        takeOver();
      } else if (dice < 30) {
        found = giveId(client);
      } else if (dice < 60) {
        order(client);
      } else if (dice == 60 && random.nextInt(8) == 0) {
        crowd();
      }
      underWay.removeAll(step).forEach(Runnable::run);
      nodes.forEach(this::callRecord);
    }
    return found;
  }

  private void takeOver() {
    if (random.nextBoolean()) {
      leader.ids = OrderIds.NONE;
      leader.run++;
      leader.calling = false;
    }
    leader = nodes.get(random.nextInt(nodes.size()));
    leader.ids = leader.ids.serving(new Epoch(++epoch));
  }

  private String giveId(int client) {
    if (!leader.ids.read()) {
      return "";
    }
    int id = leader.ids.next(client, leader.gatewayIds.getOrDefault(client, base) + 1);
    leader.ids = leader.ids.reserving(client, id);
    counters.put(client, id);
    int highest = passed.getOrDefault(client, 0);
    return id > highest ? "" : "client %d used %d and was given %d".formatted(client, highest, id);
  }

  /** A client counts on, or leaps, as one does that takes its ids from the time. */
  private void order(int client) {
    int id = counters.getOrDefault(client, base + 1);
    id += random.nextInt(4) == 0 ? random.nextInt(3 * OrderIds.BLOCK) : 0;
    counters.put(client, id + 1);
    leader.ids = leader.ids.using(client, id);
    if (leader.ids.isReserved(client, id)) {
      passed.merge(client, id, Math::max);
      // A gateway that is killed may not have saved the id.
      if (random.nextBoolean()) {
        leader.gatewayIds.merge(client, id, Math::max);
      }
    }
  }

  /** Other clients fill the record. */
  private void crowd() {
    Map<Integer, Integer> many = new HashMap<>();
    for (int i = 0; i < OrderIdMarks.CLIENTS_MAX; i++) {
      many.put(100 + i, base + 1 + random.nextInt(1_000 * OrderIds.BLOCK));
    }
    record = record.merged(OrderIdMarks.atLeast(many, 0));
  }

  private void later(Runnable move) {
    underWay.put(step + 1 + random.nextInt(random.nextInt(8) == 0 ? 80 : 3), move);
  }

  private void callRecord(Node node) {
    if (node.calling || node.ids.term().equals(Epoch.NONE) || !node.ids.needsRecord()) {
      return;
    }
    node.calling = true;
    OrderIds asked = node.ids;
    int run = node.run;
    later(() -> {
      boolean arrives = random.nextInt(5) > 0;
      record = arrives ? record.merged(asked.wanted()) : record;
      OrderIdMarks answer = record;
      later(() -> {
        if (node.run == run) {
          node.calling = false;
          if (arrives && random.nextInt(5) > 0) {
            node.ids = node.ids.recorded(asked.term(), answer);
          }
        }
      });
    });
  }
}
