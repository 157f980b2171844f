package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.RestProgram;
import io.understudy.lab.trading.RetryingClient;
import java.util.Optional;

/** Orders of a program that sends each until it is answered, and what IBKR has of them. */
final class OrderExpectations {
  private static final String WITHHELD = "answer-withheld";

  private final ScenarioWorld world;
  private Optional<RetryingClient> client = Optional.empty();
  private int repeatedBefore;

  OrderExpectations(ScenarioWorld world) {
    this.world = world;
  }

  /** Returns when half of them are placed. */
  void begin(int count) {
    RetryingClient started = RetryingClient.start(world.cluster(), count);
    client = Optional.of(started);
    started.await(count / 2);
    repeatedBefore = started.repeated();
  }

  /** Returns when IBKR has placed one more order, whose answer the program will never get. */
  void withholdAnswer() {
    SimulatedBroker ibkr = world.cluster().broker();
    ibkr.addFault(
        "{\"kind\": \"%s\", \"path\": \"%s\", \"count\": 1}"
            .formatted(WITHHELD, RestProgram.ORDERS));
    if (!Waiting.until(Waiting.PATIENCE, () -> !ibkr.hasFault(WITHHELD))) {
      throw new LabException("No further order reached IBKR");
    }
  }

  /** The node's last comparison lists open orders, under the numbers that they have at IBKR. */
  void expectListed(String host) {
    if (world.cluster().settings().drivers().getFirst() == Driver.CLIENT_PORTAL) {
      // This driver does not delay a takeover for the list, so an operator asks for it.
      var _ =
          world
              .operator()
              .types(0, Waiting.PATIENCE, "reconcile", "--reason", "fault lab", "--yes");
    }
    ImmutableList<String> listed =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "A list of open orders on " + host,
                view -> view.cell(host).filter(cell -> !cell.orders().isEmpty()).isPresent())
            .cell(host)
            .orElseThrow()
            .orders();
    if (!world.cluster().broker().orders(LabCluster.USER).values().containsAll(listed)) {
      throw new LabException("IBKR does not have all of the listed orders " + listed);
    }
  }

  /** Also that the program was told the number of the order that IBKR has; returns a figure. */
  String expectEachOnce(int count) {
    try (RetryingClient placing =
        client.orElseThrow(() -> new LabException("No program was placing orders"))) {
      placing.await(count);
      if (placing.repeated() == repeatedBefore) {
        throw new LabException("The fault disturbed no order: it came too late");
      }
      // An order that the former leader had answered.
      placing.repeat(count / 2 - 1);
      ImmutableListMultimap<String, String> known =
          world.cluster().broker().orders(LabCluster.USER);
      placing
          .placed()
          .forEach((id, number) -> {
            ImmutableList<String> numbers = known.get(id);
            if (!numbers.equals(ImmutableList.of(number))) {
              throw new LabException(
                  "Order %s was answered with number %s, and IBKR has it as %s"
                      .formatted(id, number, numbers));
            }
          });
      return "last order before the fault to first one after it "
          + Narrator.seconds(placing.longestPause());
    }
  }
}
