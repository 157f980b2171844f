package io.understudy.node.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.ProjectWords;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.wire.ShownMessages;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Condition;
import io.understudy.v1.ConditionStatus;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Node;
import io.understudy.v1.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the status message for operators, with its verdicts, from a node's status. Pure. */
public final class ClusterView {
  private ClusterView() {}

  /**
   * The status of the whole cluster.
   *
   * @param transitions per gateway the last transition, where known
   */
  public static Cluster of(NodeStatus status, ImmutableMap<GatewayId, HistoryEntry> transitions) {
    Cluster.Builder cluster =
        Cluster.newBuilder()
            .setName(status.clusterName())
            .setAnsweredBy(status.self().node().value())
            .setAt(WireTimes.timestamp(status.at()))
            .setStale(!status.connected())
            .setAge(WireTimes.duration(status.clusterAge()));
    ImmutableSortedMap<NodeId, NodeRecord> nodes = GatewayView.nodes(status);
    nodes.values().forEach(record -> cluster.addNodes(node(status, record)));
    status.lastContact().keySet().stream()
        .filter(id -> !nodes.containsKey(id))
        .forEach(id -> cluster.addNodes(absentNode(status, id)));
    status.servers().forEach(server -> cluster.addServers(LinkView.server(status, server)));
    for (GatewayId id : status.gateways()) {
      Gateway.Builder gateway = gateway(status, GatewayView.of(status, id));
      Optional.ofNullable(transitions.get(id)).ifPresent(gateway::setLastTransition);
      cluster.addGateways(gateway);
    }
    return judged(cluster.build(), status);
  }

  /** With a verdict on each gateway, and the advice on what all of them depend on. */
  private static Cluster judged(Cluster facts, NodeStatus status) {
    ImmutableList<Attention> attention = Attention.of(facts, status);
    Cluster.Builder cluster = facts.toBuilder();
    attention.stream()
        .filter(Attention::shared)
        .map(Attention::message)
        .forEach(cluster::addAdvice);
    for (Gateway.Builder gateway : cluster.getGatewaysBuilderList()) {
      GatewayView view = GatewayView.of(status, new GatewayId(gateway.getId()));
      gateway.setVerdict(GatewayVerdict.of(view, status, attention));
    }
    return cluster.build();
  }

  /** Whether the status has only a record of that node which may be out of date. */
  public static boolean onlyLastKnown(NodeStatus status, NodeId node) {
    return !node.equals(status.self().node())
        && (!status.connected() || OrderFlow.silent(node, status));
  }

  /** The status of one gateway only. */
  public static Cluster only(Cluster cluster, GatewayId gateway) {
    return cluster.toBuilder()
        .clearGateways()
        .addAllGateways(
            cluster.getGatewaysList().stream()
                .filter(candidate -> candidate.getId().equals(gateway.value()))
                .toList())
        .build();
  }

  /** The status without values that change with time alone, to see whether anything has changed. */
  public static Cluster withoutTimes(Cluster cluster) {
    Cluster.Builder withoutTimes = cluster.toBuilder().clearAt().clearAge();
    for (Node.Builder node : withoutTimes.getNodesBuilderList()) {
      LinkView.withoutTimes(node.clearLeaseRemaining().clearLastContact());
    }
    withoutTimes
        .getGatewaysBuilderList()
        .forEach(gateway -> gateway.getCellsBuilderList().forEach(Cell.Builder::clearMayLeadIn));
    return withoutTimes.build();
  }

  private static Node node(NodeStatus status, NodeRecord record) {
    boolean self = record.node().equals(status.self().node());
    Duration contact = status.lastContact().getOrDefault(record.node(), Duration.ZERO);
    Duration silence = self ? Duration.ZERO : contact;
    Optional<Duration> lease =
        record
            .leaseRemaining()
            .map(remaining -> remaining.minus(silence))
            .filter(remaining -> remaining.isPositive());
    Node.Builder node =
        Node.newBuilder()
            .setId(record.node().value())
            .setAddress(record.peerAddress())
            .setVersion(record.version())
            .setRegistered(registered(status, record.node()))
            .setLastContact(WireTimes.duration(silence))
            .addConditions(registeredCondition(status, record.node()))
            .addConditions(leaseCondition(lease))
            .addConditions(readyCondition(record))
            .addConditions(untriedCondition(record));
    if (self) {
      node.addConditions(connectedCondition(status));
    }
    unusableInputs(status, record).map(ClusterView::unusableInput).forEach(node::addConditions);
    LinkView.add(node, status, record.node());
    lease.map(WireTimes::duration).ifPresent(node::setLeaseRemaining);
    return node.build();
  }

  /** A node that was seen before and has no record now. */
  private static Node absentNode(NodeStatus status, NodeId id) {
    Node.Builder node =
        Node.newBuilder().setId(id.value()).addConditions(registeredCondition(status, id));
    Optional.ofNullable(status.lastContact().get(id))
        .map(WireTimes::duration)
        .ifPresent(node::setLastContact);
    LinkView.add(node, status, id);
    return node.build();
  }

  private static boolean registered(NodeStatus status, NodeId node) {
    return status.cluster().map(cluster -> cluster.nodes().containsKey(node)).orElse(false);
  }

  private static Condition registeredCondition(NodeStatus status, NodeId node) {
    if (!status.connected() || status.cluster().isEmpty()) {
      return condition(
          "Registered",
          ConditionStatus.CONDITION_STATUS_UNKNOWN,
          "NoQuorum",
          "this node sees no quorum");
    }
    return registered(status, node)
        ? met("Registered", "SessionLives", "its coordination session is alive")
        : unmet("Registered", "NoRecord", "it has no record in coordination");
  }

  private static Condition leaseCondition(Optional<Duration> lease) {
    return lease.isPresent()
        ? met("LeaseHeld", "Renewed", "its lease is renewed")
        : unmet("LeaseHeld", "NoLease", "it holds no lease");
  }

  private static Condition readyCondition(NodeRecord record) {
    Optional<CellRecord> hindered =
        record.cells().stream()
            .filter(cell -> !cell.ready() && !cell.phase().entitled())
            .findFirst();
    return hindered
        .map(cell ->
            unmet("Ready", cell.reason().code(), cell.gateway() + ": " + cell.reason().sentence()))
        .orElseGet(() -> met("Ready", "CellsReady", "each gateway here leads or could take over"));
  }

  /** Only a warning, which a login from the node ends. */
  private static Condition untriedCondition(NodeRecord record) {
    return record.cells().stream()
        .filter(cell -> cell.access().untried())
        .findFirst()
        .map(cell ->
            met(
                "UntriedStandby",
                "UntriedStandby",
                cell.gateway()
                    + ": "
                    + cell.access()
                        .lastLogin()
                        .map(at -> "the last login from this node was at " + at)
                        .orElse("no login from this node is known")
                    + ", so IBKR may refuse it when it must take over: practise a switchover"))
        .orElseGet(() ->
            unmet(
                "UntriedStandby",
                "Tried",
                "each gateway here leads or was logged in from here recently"));
  }

  /** For another node, only what it reports as a standby, because that is when it matters. */
  private static Stream<String> unusableInputs(NodeStatus status, NodeRecord record) {
    return record.node().equals(status.self().node())
        ? status.unusableInputs().stream().map(UnusableInput::sentence)
        : record.cells().stream()
            .map(CellRecord::reason)
            .filter(reason -> reason.is(ReasonCode.UNUSABLE_INPUT))
            .map(io.understudy.node.core.model.Reason::sentence);
  }

  /** A warning that is present only while it holds. */
  private static Condition unusableInput(String sentence) {
    String type = ReasonCode.UNUSABLE_INPUT.text();
    return met(type, type, sentence);
  }

  private static Condition connectedCondition(NodeStatus status) {
    return status.connected()
        ? met("Connected", "QuorumAnswers", "coordination answers")
        : unmet("Connected", "NoQuorum", "coordination does not answer");
  }

  static Condition met(String type, String code, String sentence) {
    return condition(type, ConditionStatus.CONDITION_STATUS_TRUE, code, sentence);
  }

  static Condition unmet(String type, String code, String sentence) {
    return condition(type, ConditionStatus.CONDITION_STATUS_FALSE, code, sentence);
  }

  private static Condition condition(
      String type, ConditionStatus status, String code, String sentence) {
    return Condition.newBuilder()
        .setType(type)
        .setStatus(status)
        .setReason(Reason.newBuilder().setCode(code).setSentence(sentence))
        .build();
  }

  private static Gateway.Builder gateway(NodeStatus status, GatewayView view) {
    Gateway.Builder gateway = Gateway.newBuilder().setId(view.gateway().value());
    view.elected().map(NodeId::value).ifPresent(gateway::setLeader);
    view.located().forEach(located -> gateway.addCells(cell(status, view, located)));
    gateway.setEpoch(epoch(view).number());
    gateway.setManualTakeover(status.manualTakeover(view.gateway()));
    gateway.setUnadopted(status.installation().unadopted().contains(view.gateway()));
    Optional.ofNullable(status.installation().orderIds().get(view.gateway()))
        .filter(ids -> ids.read() && ids.term().equals(epoch(view)))
        .ifPresent(ids -> gateway.putAllUsedOrderIds(ids.used().clients()));
    // Before the first read of coordination, a node knows only what it holds itself.
    status
        .self()
        .cell(view.gateway())
        .map(CellRecord::held)
        .filter(held -> !held.isEmpty())
        .ifPresent(held ->
            gateway.setDirectives(ShownMessages.directives(Directives.NONE.withHeld(held))));
    view.records().ifPresent(records -> fill(gateway, records, status.failuresMax()));
    return gateway;
  }

  private static void fill(Gateway.Builder gateway, GatewayRecords records, int failuresMax) {
    LoginLedger ledger = records.ledger().value();
    records.custody().value().map(ShownMessages::custody).ifPresent(gateway::setCustody);
    gateway.setLoginBudget(ShownMessages.loginBudget(ledger, failuresMax));
    gateway.setDirectives(ShownMessages.directives(records.directives().value()));
    ledger.lastSuccess().map(WireTimes::timestamp).ifPresent(gateway::setLastLogin);
    gateway.setEngineTakenDown(
        records.engine().value().filter(holder -> holder.downAt().isPresent()).isPresent());
  }

  private static Epoch epoch(GatewayView view) {
    return view.records()
        .flatMap(records -> records.claim().value())
        .map(Claim::epoch)
        .orElse(Epoch.NONE);
  }

  private static Cell cell(NodeStatus status, GatewayView view, GatewayView.LocatedCell located) {
    Cell.Builder cell =
        ShownMessages.cell(located.node(), located.cell()).toBuilder()
            .setLeader(view.elected().filter(located.node()::equals).isPresent());
    Optional<Duration> leaseLeft =
        Optional.ofNullable(status.mayLeadIn().get(view.gateway()))
            .filter(_ -> !status.manualTakeover(view.gateway()));
    if (!cell.getLeader() && located.cell().phase() == Phase.STANDBY && leaseLeft.isPresent()) {
      cell.setMayLeadIn(WireTimes.duration(leaseLeft.get()));
    }
    ProjectWords.of(located.cell())
        .version()
        .ifPresent(version ->
            cell.getProjectVersionBuilder()
                .setName(version.name())
                .setSerial(version.serial())
                .setEdited(version.edited()));
    return cell.build();
  }
}
