package io.understudy.node.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.EngineView;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.ClusterView;
import io.understudy.node.wire.ShownMessages;
import io.understudy.v1.Advice;
import io.understudy.v1.Cluster;
import io.understudy.v1.HealthVerdict;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The contents of the endpoints, as functions of the status and of whether the loop runs. Pure. */
final class StatusPages {
  private static final ObjectMapper JSON = new ObjectMapper();

  private StatusPages() {}

  /** Whether the loop runs; a failure means that the process must be restarted. */
  static HttpReply live(boolean loopLives) {
    return loopLives
        ? HttpReply.text(200, "alive")
        : HttpReply.text(503, "the control loop is stuck");
  }

  /** Whether the node leads, or could take over. */
  static HttpReply ready(NodeStatus status, boolean loopLives) {
    if (!loopLives) {
      return live(false);
    }
    boolean servesAlone =
        status.self().cells().stream().anyMatch(status::servesWithoutCoordination);
    if (!servesAlone && (!status.connected() || status.cluster().isEmpty())) {
      return HttpReply.text(503, "coordination does not answer");
    }
    ImmutableList<String> hindered =
        status.self().cells().stream()
            .filter(StatusPages::hindered)
            .map(cell -> cell.gateway() + ": " + cell.reason().sentence())
            .collect(ImmutableList.toImmutableList());
    return hindered.isEmpty()
        ? HttpReply.text(200, "ready")
        : HttpReply.text(503, String.join("\n", hindered));
  }

  private static boolean hindered(CellRecord cell) {
    return switch (cell.phase()) {
      case STANDBY -> !cell.ready();
      case SELF_FENCING, NEEDS_OPERATOR -> true;
      case CLAIMING, FENCING, LOGGING_IN, VERIFYING, RECONCILING, SERVING, CEDING -> false;
    };
  }

  /**
   * 200 only where this node serves the gateway. Without a name the only gateway is meant; with
   * several a name is needed.
   */
  static HttpReply leader(NodeStatus status, boolean loopLives, Optional<String> gateway) {
    ImmutableList<CellRecord> cells = status.self().cells();
    if (gateway.isEmpty() && cells.size() != 1) {
      return HttpReply.text(
          400,
          "this node has several gateways: ask for /leader/<gateway> (%s)".formatted(names(cells)));
    }
    Optional<CellRecord> cell =
        cells.stream()
            .filter(c -> gateway.isEmpty() || c.gateway().value().equals(gateway.get()))
            .findFirst();
    if (cell.isEmpty()) {
      return HttpReply.text(404, "there is no such gateway (known: %s)".formatted(names(cells)));
    }
    if (!loopLives) {
      return live(false);
    }
    return cell.get().phase() == Phase.SERVING
        ? HttpReply.text(
            200,
            "%s serves %s under epoch %s"
                .formatted(status.self().node(), cell.get().gateway(), cell.get().epoch()))
        : HttpReply.text(
            503,
            "%s does not serve %s: %s"
                .formatted(
                    status.self().node(), cell.get().gateway(), cell.get().reason().sentence()));
  }

  private static String names(ImmutableList<CellRecord> cells) {
    return cells.stream().map(cell -> cell.gateway().value()).collect(Collectors.joining(", "));
  }

  /**
   * The status for monitoring, from cached state only. The verdict never changes the HTTP status:
   * restarting a daemon does not help against locked logins or a lost peer.
   */
  static HttpReply health(NodeStatus status, boolean loopLives) {
    ObjectNode health = JsonNodeFactory.instance.objectNode();
    health.put("status", loopLives ? "alive" : "stuck");
    health.put("cluster", status.clusterName());
    health.put("node", status.self().node().value());
    health.put("version", status.self().version());
    health.put("at", status.at().toString());
    health.put("coordination_connected", status.connected());
    health.put(
        "lease_remaining_seconds",
        status.self().leaseRemaining().map(d -> d.toMillis() / 1_000.0).orElse(0.0));
    health.put("gateway_authenticated", authenticated(status));
    put(health, "last_successful_login", lastLogin(status));
    var unusable = health.putArray("unusable_inputs");
    status.unusableInputs().forEach(input -> unusable.add(input.sentence()));
    Cluster cluster = ClusterView.of(status, ImmutableMap.of());
    health.set("advice", advice(cluster.getAdviceList()));
    var gateways = health.putArray("gateways");
    for (CellRecord cell : status.self().cells()) {
      HealthVerdict verdict = ClusterView.only(cluster, cell.gateway()).getGateways(0).getVerdict();
      gateways.add(gateway(status, cell).<ObjectNode>set("verdict", verdict(verdict)));
    }
    try {
      return HttpReply.json(loopLives ? 200 : 503, JSON.writeValueAsString(health));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree of plain values cannot be written", e);
    }
  }

  private static ObjectNode gateway(NodeStatus status, CellRecord cell) {
    ObjectNode gateway = JsonNodeFactory.instance.objectNode();
    gateway.put("gateway", cell.gateway().value());
    gateway.put("phase", cell.phase().name());
    gateway.put("since", cell.phaseSince().toString());
    gateway.put("epoch", cell.epoch().number());
    put(gateway, "leader", elected(status, cell.gateway()).map(NodeId::value));
    gateway.put("gate_open", cell.gateOpen());
    gateway.put("refuses_orders", cell.refusesOrders());
    gateway.put("ready", cell.ready());
    gateway.put("alone", status.alone(cell));
    gateway.put("manual_takeover", status.manualTakeover(cell.gateway()));
    gateway.put("gateway_authenticated", cell.session() == SessionState.ESTABLISHED);
    put(gateway, "last_successful_login", lastLogin(status, cell.gateway()).map(Instant::toString));
    put(gateway, "last_login_here", cell.access().lastLogin().map(Instant::toString));
    gateway.put("untried_standby", cell.access().untried());
    put(gateway, "shut_out_until", cell.access().shutOutUntil().map(Instant::toString));
    gateway.put("reason", cell.reason().code());
    gateway.put("why", cell.reason().sentence());
    EngineView.of(cell).ifPresent(view -> gateway.set("engine", engine(view)));
    return gateway;
  }

  private static ObjectNode engine(EngineView view) {
    ObjectNode engine = JsonNodeFactory.instance.objectNode();
    engine.put("condition", view.engine().condition().name());
    engine.put("healthy", view.engine().healthy());
    engine.put("why", view.engine().sentence());
    put(engine, "copied_at", view.copiedAt().map(Instant::toString));
    return engine;
  }

  private static ObjectNode verdict(HealthVerdict verdict) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("level", ShownMessages.word(verdict.getLevel()))
        .put("sentence", verdict.getSentence())
        .put("degraded", verdict.getDegraded())
        .set("advice", advice(verdict.getAdviceList()));
  }

  private static ArrayNode advice(List<Advice> all) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    all.forEach(advice ->
        json.addObject()
            .put("level", ShownMessages.word(advice.getLevel()))
            .put("about", advice.getAbout())
            .put("sentence", advice.getSentence())
            .put("code", advice.getCode()));
    return json;
  }

  /** Whether this node leads something and each gateway that it leads is logged in. */
  private static boolean authenticated(NodeStatus status) {
    ImmutableList<CellRecord> leading =
        status.self().cells().stream()
            .filter(cell -> cell.phase().entitled())
            .collect(ImmutableList.toImmutableList());
    return !leading.isEmpty()
        && leading.stream().allMatch(cell -> cell.session() == SessionState.ESTABLISHED);
  }

  private static Optional<String> lastLogin(NodeStatus status) {
    return status.self().cells().stream()
        .flatMap(cell -> lastLogin(status, cell.gateway()).stream())
        .max(Comparator.naturalOrder())
        .map(Instant::toString);
  }

  private static Optional<Instant> lastLogin(NodeStatus status, GatewayId gateway) {
    return status.records(gateway).flatMap(records -> records.ledger().value().lastSuccess());
  }

  private static Optional<NodeId> elected(NodeStatus status, GatewayId gateway) {
    return status.records(gateway).flatMap(records -> records.election().elected());
  }

  private static void put(ObjectNode node, String key, Optional<String> value) {
    value.ifPresentOrElse(text -> node.put(key, text), () -> node.putNull(key));
  }
}
