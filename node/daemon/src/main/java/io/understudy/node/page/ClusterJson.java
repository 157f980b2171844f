package io.understudy.node.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableMap;
import com.google.protobuf.Timestamp;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.records.EngineView;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.ClusterView;
import io.understudy.node.status.GatewayView;
import io.understudy.node.status.Runbooks;
import io.understudy.node.wire.ShownMessages;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Advice;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Condition;
import io.understudy.v1.ConditionStatus;
import io.understudy.v1.Custody;
import io.understudy.v1.Directives;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Gateway;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.LoginBudget;
import io.understudy.v1.Node;
import io.understudy.v1.Phase;
import io.understudy.v1.Reconciliation;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster as the page's script reads it: what {@code understudy status} shows, field by field,
 * so that a new field of a message does not appear here automatically. Times are ISO 8601 in UTC,
 * spans are seconds. Pure.
 */
final class ClusterJson {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final double MILLIS = 1_000.0;
  private static final double NANOS = 1e9;
  private static final Comparator<HealthLevel> URGENT_FIRST =
      Comparator.comparingInt(HealthLevel::getNumber).reversed();

  private ClusterJson() {}

  /**
   * The whole picture.
   *
   * @param status where {@code cluster} comes from
   */
  static ObjectNode picture(Cluster cluster, NodeStatus status, OtherPages others) {
    ObjectNode picture = JSON.objectNode();
    picture.put("cluster", cluster.getName());
    picture.put("seenBy", cluster.getAnsweredBy());
    picture.put("at", time(cluster.getAt()));
    picture.put("stale", cluster.getStale());
    picture.set("headlines", headlines(cluster));
    picture.set("attention", attention(cluster, status));
    ArrayNode nodes = picture.putArray("nodes");
    cluster.getNodesList().forEach(node -> nodes.add(node(node, cluster.getAnsweredBy())));
    ArrayNode pages = picture.putArray("pages");
    others
        .addresses()
        .forEach((node, address) ->
            pages
                .addObject()
                .put("node", node.value())
                .put("address", address)
                .put("answers", answers(status, node)));
    ArrayNode servers = picture.putArray("servers");
    status
        .servers()
        .forEach(server ->
            servers
                .addObject()
                .put("server", server.server())
                .put("host", status.installation().hostOf(server))
                .put("up", server.up())
                .put("mode", server.mode()));
    ArrayNode gateways = picture.putArray("gateways");
    for (Gateway gateway : cluster.getGatewaysList()) {
      GatewayId id = new GatewayId(gateway.getId());
      ObjectNode json = gateway(gateway, status.at());
      ArrayNode cells = json.putArray("cells");
      for (Cell cell : gateway.getCellsList()) {
        boolean old = ClusterView.onlyLastKnown(status, new NodeId(cell.getNode()));
        cells.add(
            cell(cell, old ? Optional.empty() : level(cell, gateway.getVerdict().getLevel()))
                .put("old", old));
      }
      GatewayView view = GatewayView.of(status, id);
      engines(view, json);
      ArrayNode prohibitions = json.putArray("prohibitions");
      Prohibitions.inForce(view).forEach(each -> prohibitions.add(prohibition(each)));
      gateways.add(json.put("login", status.loginProgress().getOrDefault(id, "")));
    }
    return picture;
  }

  private static boolean answers(NodeStatus status, NodeId node) {
    PeerView peer = status.peers().get(node);
    return peer != null && peer.reachable();
  }

  private static ObjectNode prohibition(Prohibition given) {
    ObjectNode json = JSON.objectNode();
    json.put("command", given.kind().command());
    json.put("operator", given.operator());
    json.put("reason", given.reason());
    json.put("at", given.at().toString());
    given.lasts().ifPresent(time -> json.put("until", given.at().plus(time).toString()));
    return json;
  }

  private static void engines(GatewayView gateway, ObjectNode json) {
    gateway
        .located()
        .forEach(located ->
            EngineView.of(located.cell())
                .map(view -> engine(view).put("node", located.node().value()))
                .ifPresent(engine -> json.withArrayProperty("engines").add(engine)));
  }

  private static ObjectNode engine(EngineView view) {
    ObjectNode json = JSON.objectNode();
    json.put("condition", view.engine().condition().name());
    json.put("health", view.engine().status().health().name());
    json.put("wrong", view.trouble().isPresent());
    view.engine().startedAt().ifPresent(at -> json.put("startedAt", at.toString()));
    if (view.engine().state().isPresent()) {
      json.put("holder", view.engine().state().orElseThrow().holder());
      json.put("copyBehind", view.copyBehind());
      json.put("follows", view.follows());
      view.copiedAt().ifPresent(at -> json.put("copiedAt", at.toString()));
    }
    return json;
  }

  /** The verdict on each gateway, the most urgent first. */
  private static ArrayNode headlines(Cluster cluster) {
    ArrayNode headlines = JSON.arrayNode();
    cluster.getGatewaysList().stream()
        .sorted(Comparator.comparing(gateway -> gateway.getVerdict().getLevel(), URGENT_FIRST))
        .forEach(gateway ->
            headlines
                .addObject()
                .put("gateway", gateway.getId())
                .put("level", ShownMessages.word(gateway.getVerdict().getLevel()))
                .put("sentence", gateway.getVerdict().getSentence()));
    if (headlines.isEmpty()) {
      headlines
          .addObject()
          .put("level", ShownMessages.word(HealthLevel.HEALTH_LEVEL_WARNING))
          .put(
              "sentence",
              "Not known whether orders pass: node %s does not know any gateway yet"
                  .formatted(cluster.getAnsweredBy()));
    }
    return headlines;
  }

  private static ArrayNode attention(Cluster cluster, NodeStatus status) {
    ImmutableMap<Advice, String> runbooks = Runbooks.of(cluster, status);
    ArrayNode notes = JSON.arrayNode();
    Stream.concat(
            cluster.getGatewaysList().stream()
                .flatMap(gateway -> gateway.getVerdict().getAdviceList().stream()),
            cluster.getAdviceList().stream())
        .sorted(Comparator.comparing(Advice::getLevel, URGENT_FIRST))
        .forEach(advice -> {
          ObjectNode note =
              notes
                  .addObject()
                  .put("level", ShownMessages.word(advice.getLevel()))
                  .put("about", advice.getAbout())
                  .put("sentence", advice.getSentence());
          Optional.ofNullable(runbooks.get(advice))
              .flatMap(Manual::runbook)
              .ifPresent(path -> note.put("runbook", path));
        });
    return notes;
  }

  /** The card that orders depend on has the verdict's colour; a waiting standby's has none. */
  private static Optional<HealthLevel> level(Cell cell, HealthLevel verdict) {
    if (cell.getLeader() || cell.getPhase() == Phase.PHASE_SERVING) {
      return Optional.of(verdict);
    }
    return cell.getPhase() == Phase.PHASE_STANDBY
        ? Optional.empty()
        : Optional.of(Comparators.min(verdict, HealthLevel.HEALTH_LEVEL_WARNING, URGENT_FIRST));
  }

  /** The values that change with time alone. */
  static ObjectNode pulse(Cluster cluster, NodeStatus status) {
    ObjectNode pulse = JSON.objectNode();
    pulse.put("at", time(cluster.getAt()));
    pulse.put("age", seconds(cluster.getAge()));
    ObjectNode nodes = pulse.putObject("nodes");
    for (Node node : cluster.getNodesList()) {
      ObjectNode own = nodes.putObject(node.getId());
      if (node.hasLeaseRemaining()) {
        own.put("lease", seconds(node.getLeaseRemaining()));
      }
      if (node.hasLastContact()) {
        own.put("contact", seconds(node.getLastContact()));
      }
      Optional.ofNullable(status.peers().get(new NodeId(node.getId())))
          .ifPresent(peer -> measures(own, peer));
    }
    return pulse;
  }

  private static void measures(ObjectNode own, PeerView peer) {
    peer.roundTrip().ifPresent(span -> own.put("roundTrip", span.toNanos() / NANOS));
    peer.clockOffset().ifPresent(span -> own.put("clockOffset", span.toNanos() / NANOS));
    peer.handshakeAge().ifPresent(span -> own.put("handshake", span.toMillis() / MILLIS));
  }

  private static ObjectNode node(Node node, String self) {
    ObjectNode json = JSON.objectNode();
    json.put("id", node.getId());
    json.put("self", node.getId().equals(self));
    json.put("address", node.getAddress());
    json.put("version", node.getVersion());
    json.put("registered", node.getRegistered());
    ArrayNode wrong = json.putArray("wrong");
    node.getConditionsList().stream()
        .filter(ClusterJson::wrong)
        .filter(condition -> node.getRegistered() || !condition.getType().equals("LeaseHeld"))
        .forEach(condition -> wrong.add(condition.getReason().getSentence()));
    return json;
  }

  /**
   * Most conditions are healthy when true. Warnings and the findings of probes are the opposite.
   */
  private static boolean wrong(Condition condition) {
    boolean badNews =
        condition.getType().equals("UntriedStandby")
            || condition.getType().equals(ReasonCode.UNUSABLE_INPUT.text())
            || Arrays.stream(PeerCondition.Type.values())
                .anyMatch(type -> type.text().equals(condition.getType()));
    return condition.getStatus()
        == (badNews
            ? ConditionStatus.CONDITION_STATUS_TRUE
            : ConditionStatus.CONDITION_STATUS_FALSE);
  }

  private static ObjectNode gateway(Gateway gateway, Instant now) {
    ObjectNode json = JSON.objectNode();
    json.put("id", gateway.getId());
    json.put("leader", gateway.getLeader());
    json.put("epoch", gateway.getEpoch());
    if (gateway.hasCustody()) {
      json.set("custody", custody(gateway.getCustody()));
      if (SilentLeader.of(gateway).isPresent() || SilentLeader.heard(gateway)) {
        json.put("heldBy", gateway.getCustody().getNode());
      }
    }
    json.set("budget", budget(gateway.getLoginBudget(), now));
    json.set("wishes", wishes(gateway.getDirectives()));
    if (gateway.hasLastLogin()) {
      json.put("lastLogin", time(gateway.getLastLogin()));
    }
    return json;
  }

  private static ObjectNode cell(Cell cell, Optional<HealthLevel> level) {
    ObjectNode json = JSON.objectNode();
    level.map(ShownMessages::word).ifPresent(name -> json.put("level", name));
    json.put("node", cell.getNode());
    json.put("phase", phase(cell.getPhase()));
    json.put("epoch", cell.getEpoch());
    json.put("since", time(cell.getSince()));
    json.put("why", cell.getWhy().getSentence());
    json.put("leader", cell.getLeader());
    json.put("ready", cell.getReady());
    json.put("gateOpen", cell.getGateOpen());
    json.put("readsOnly", cell.getReadsOnly());
    json.put("refusesOrders", cell.getRefusesOrders());
    json.put("session", cell.getSession().name().replace("BROKERAGE_SESSION_", ""));
    json.put("process", cell.getProcess().name().replace("GATEWAY_PROCESS_", ""));
    if (cell.hasProjectVersion()) {
      json.put("version", cell.getProjectVersion().getName());
      json.put("edited", cell.getProjectVersion().getEdited());
    }
    json.put("notCompared", cell.hasComparisonFailure());
    if (cell.hasReconciliation()) {
      json.set("positions", positions(cell.getReconciliation()));
    }
    return json;
  }

  private static String phase(Phase phase) {
    return phase.name().replace("PHASE_", "");
  }

  private static ObjectNode positions(Reconciliation report) {
    ObjectNode json = JSON.objectNode();
    json.put("compared", report.getCompared());
    json.put("differing", report.getDiffering());
    json.put("unchecked", report.getUnchecked());
    json.put("openOrders", report.getOpenOrders());
    if (report.hasExpectedOpenOrders()) {
      json.put("expectedOpenOrders", report.getExpectedOpenOrders());
    }
    if (report.hasAt()) {
      json.put("at", time(report.getAt()));
    }
    if (report.hasBooksAt()) {
      json.put("booksAt", time(report.getBooksAt()));
    }
    if (report.hasBooksCarriedFrom()) {
      json.put("booksCarriedFrom", report.getBooksCarriedFrom());
    }
    json.put("explained", report.getExplanation().getPassed() + report.getExplanation().getHeld());
    ArrayNode discrepancies = json.putArray("discrepancies");
    report.getDiscrepanciesList().forEach(each -> discrepancies.add(discrepancy(each)));
    return json;
  }

  private static ObjectNode discrepancy(Discrepancy discrepancy) {
    return JSON.objectNode()
        .put("id", discrepancy.getId())
        .put("account", discrepancy.getAccount())
        .put("instrument", discrepancy.getInstrument())
        .put("symbol", discrepancy.getSymbol())
        .put("expected", discrepancy.getExpected())
        .put("actual", discrepancy.getActual())
        .put("tolerance", discrepancy.getTolerance());
  }

  private static ObjectNode custody(Custody custody) {
    return JSON.objectNode()
        .put("node", custody.getNode())
        .put("epoch", custody.getEpoch())
        .put("since", time(custody.getSince()));
  }

  private static ObjectNode budget(LoginBudget budget, Instant now) {
    ObjectNode json = JSON.objectNode();
    json.put("failures", budget.getFailuresInRow());
    json.put("max", budget.getFailuresMax());
    Instant until = WireTimes.instant(budget.getLockedUntil());
    if (budget.hasLockedUntil() && until.isAfter(now)) {
      json.put("lockedUntil", until.equals(Instant.MAX) ? "" : until.toString());
      json.put("lockReason", budget.getLockReason());
    }
    return json;
  }

  private static ObjectNode wishes(Directives wishes) {
    return JSON.objectNode()
        .put("paused", wishes.getPaused())
        .put("loggedOut", wishes.getLoggedOut())
        .put("halted", wishes.getTradingHalted())
        .put("switchoverTo", wishes.getSwitchoverTo());
  }

  private static String time(Timestamp timestamp) {
    return WireTimes.instant(timestamp).toString();
  }

  private static double seconds(com.google.protobuf.Duration duration) {
    return WireTimes.duration(duration).toMillis() / MILLIS;
  }
}
