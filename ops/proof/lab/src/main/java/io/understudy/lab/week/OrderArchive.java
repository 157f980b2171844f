package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.SimulatedBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/**
 * Takes old orders and executions off the broker's lists, and keeps them for audits. One thread.
 */
final class OrderArchive {
  private static final Duration COLLECTED_EVERY = Duration.ofSeconds(2);

  private final SimulatedBroker broker;
  private final OptionalInt listed;
  private final ObjectNode archived = JsonNodeFactory.instance.objectNode();
  private Instant next = Instant.EPOCH;

  /**
   * @param listed how many of the newest orders and executions stay in the lists; empty for all
   */
  OrderArchive(SimulatedBroker broker, OptionalInt listed) {
    this.broker = broker;
    this.listed = listed;
  }

  void collectIfDue() {
    if (listed.isPresent() && Instant.now().isAfter(next)) {
      append(archived, broker.archive(LabCluster.USER, listed.getAsInt()));
      next = Instant.now().plus(COLLECTED_EVERY);
    }
  }

  /** The broker's book, followed by all that has left it. */
  JsonNode wholeBook() {
    JsonNode book = broker.book(LabCluster.USER);
    append(book, archived);
    return book;
  }

  private static void append(JsonNode book, JsonNode more) {
    for (String list : List.of("orders", "executions")) {
      more.path(list).forEach(book.withArrayProperty(list)::add);
    }
  }
}
