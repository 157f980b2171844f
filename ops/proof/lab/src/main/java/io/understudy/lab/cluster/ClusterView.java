package io.understudy.lab.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.understudy.lab.process.LabException;
import java.time.Instant;
import java.util.Optional;

/**
 * The lab's gateway as the command line shows it with {@code -o json}.
 *
 * @param leader the elected node
 */
public record ClusterView(Optional<String> leader, long epoch, ImmutableList<Cell> cells) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String PHASE_PREFIX = "PHASE_";

  /**
   * The gateway on one node.
   *
   * @param phase as in the documentation, for example SERVING
   * @param since when the phase began, by the node's clock
   * @param listening whether the gateway program runs and answers
   * @param discrepancies ids that {@code reconcile --accept} takes
   * @param orders the numbers of those that the last comparison lists
   */
  public record Cell(
      String node,
      String phase,
      Instant since,
      boolean ready,
      boolean gateOpen,
      boolean refusesOrders,
      boolean listening,
      String why,
      ImmutableList<String> discrepancies,
      ImmutableList<String> orders) {}

  /** Whether a gateway has an elected node, and whether it stays logged out. */
  record Standing(String id, boolean elected, boolean loggedOut) {}

  /** The standings of all gateways; none if the command line does not print a status. */
  static ImmutableList<Standing> standings(String json) {
    try {
      return Streams.stream(JSON.readTree(json).path("gateways"))
          .map(gateway ->
              new Standing(
                  gateway.path("id").asText(),
                  !gateway.path("leader").asText().isEmpty(),
                  gateway.path("directives").path("loggedOut").asBoolean()))
          .collect(ImmutableList.toImmutableList());
    } catch (JsonProcessingException _) {
      return ImmutableList.of();
    }
  }

  /** Reads one message; empty when it does not know the lab's gateway yet. */
  public static Optional<ClusterView> parse(String json) {
    JsonNode cluster;
    try {
      cluster = JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new LabException("The command line printed something else than JSON: " + json, e);
    }
    return Streams.stream(cluster.path("gateways"))
        .filter(gateway -> gateway.path("id").asText().equals(LabCluster.GATEWAY))
        .map(ClusterView::gateway)
        .findFirst();
  }

  private static ClusterView gateway(JsonNode gateway) {
    return new ClusterView(
        Optional.of(gateway.path("leader").asText()).filter(text -> !text.isEmpty()),
        gateway.path("epoch").asLong(),
        Streams.stream(gateway.path("cells"))
            .map(ClusterView::cell)
            .collect(ImmutableList.toImmutableList()));
  }

  private static Cell cell(JsonNode cell) {
    String since = cell.path("since").asText();
    return new Cell(
        cell.path("node").asText(),
        cell.path("phase").asText().replaceFirst("^" + PHASE_PREFIX, ""),
        since.isEmpty() ? Instant.EPOCH : Instant.parse(since),
        cell.path("ready").asBoolean(),
        cell.path("gateOpen").asBoolean(),
        cell.path("refusesOrders").asBoolean(),
        cell.path("process").asText().equals("GATEWAY_PROCESS_LISTENING"),
        cell.path("why").path("sentence").asText(),
        Streams.stream(cell.path("reconciliation").path("discrepancies"))
            .map(discrepancy -> discrepancy.path("id").asText())
            .collect(ImmutableList.toImmutableList()),
        ImmutableList.copyOf(cell.at("/reconciliation/orders/first").findValuesAsText("id")));
  }

  public Optional<Cell> cell(String node) {
    return cells.stream().filter(cell -> cell.node().equals(node)).findFirst();
  }

  /** Whether that node leads and lets orders pass. */
  public boolean serves(String node) {
    return leader.filter(node::equals).isPresent()
        && cell(node)
            .filter(
                cell -> cell.phase().equals("SERVING") && cell.gateOpen() && !cell.refusesOrders())
            .isPresent();
  }

  /** Whether that node could take over, with its gateway program running already. */
  public boolean standsBy(String node) {
    return cell(node)
        .filter(cell -> cell.phase().equals("STANDBY") && cell.ready() && cell.listening())
        .isPresent();
  }
}
