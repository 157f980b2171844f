package io.understudy.controller.apply;

import io.understudy.v1.Advice;
import io.understudy.v1.Cell;
import io.understudy.v1.Engine;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether the version that was just deployed trades, by one status. Pure. */
record DeployVerdict(Kind kind, String sentence) {
  enum Kind {
    /** A health check shows it. */
    TRADES,
    /** Nothing has failed, and no health check shows that it trades. */
    STARTED,
    /** It may still come about by itself. */
    PENDING,
    /** Only an operator ends this. */
    HELD
  }

  /**
   * Judges one gateway.
   *
   * @param deployed the nodes that have that version
   */
  static DeployVerdict of(Gateway gateway, Set<String> deployed) {
    Optional<String> brake = brakeOf(gateway);
    if (brake.isPresent()) {
      return new DeployVerdict(Kind.HELD, brake.get());
    }
    Optional<Cell> leader = leaderOf(gateway);
    if (leader.isEmpty()) {
      return new DeployVerdict(Kind.PENDING, "no node is known to lead");
    }
    Cell cell = leader.get();
    if (!deployed.contains(cell.getNode())) {
      return new DeployVerdict(Kind.HELD, cell.getNode() + " leads, and was left out");
    }
    if (!cell.getGateOpen() || cell.getRefusesOrders() || cell.getPhase() != Phase.PHASE_SERVING) {
      boolean waits = cell.getPhase() == Phase.PHASE_NEEDS_OPERATOR;
      return new DeployVerdict(
          waits ? Kind.HELD : Kind.PENDING,
          "no order passes through %s: %s".formatted(cell.getNode(), cell.getWhy().getSentence()));
    }
    return cell.hasEngine() ? ofEngine(cell) : byChecks(cell, "");
  }

  static Optional<Cell> leaderOf(Gateway gateway) {
    return gateway.getCellsList().stream()
        .filter(cell -> cell.getNode().equals(gateway.getLeader()))
        .findFirst();
  }

  /** What its owner has done on purpose. */
  private static Optional<String> brakeOf(Gateway gateway) {
    Optional<String> byCompose =
        gateway.getVerdict().getAdviceList().stream()
            .filter(advice -> advice.getCode().matches("ProjectDown|GatewayStopped"))
            .map(Advice::getSentence)
            .findFirst();
    if (byCompose.isPresent()) {
      return byCompose.map(sentence -> "your stop or `down` stays: " + sentence);
    }
    if (gateway.getEngineTakenDown()) {
      return Optional.of("your `down` stays, until `understudy engine start`");
    }
    if (gateway.getDirectives().getLoggedOut()) {
      return Optional.of("the logout stays, until `understudy login`");
    }
    return Optional.of("the halt stays, until `understudy unhalt`")
        .filter(_ -> gateway.getDirectives().getTradingHalted());
  }

  /** Only its health URL can say that a stopped service is not the one that trades. */
  private static DeployVerdict ofEngine(Cell cell) {
    String node = cell.getNode();
    Engine engine = cell.getEngine();
    boolean healthy = engine.getHealth().equals("healthy");
    String stopped =
        "%s stays stopped, until you start it on %s or run `understudy engine start`"
            .formatted(String.join(", ", engine.getStoppedList()), node);
    if (engine.getStoppedCount() > 0 && !healthy) {
      return new DeployVerdict(
          engine.getHealth().equals("unchecked") ? Kind.HELD : Kind.PENDING, stopped);
    }
    if (!engine.getFailingService().isEmpty()) {
      return new DeployVerdict(
          Kind.PENDING,
          "a service on %s is failing: %s".formatted(node, engine.getFailingService()));
    }
    if (!engine.getCondition().equals("running")
        || !(healthy || engine.getHealth().equals("unchecked"))) {
      return new DeployVerdict(
          engine.getCondition().equals("needs_operator") ? Kind.HELD : Kind.PENDING,
          "the engine on %s is not well: %s".formatted(node, engine.getSentence()));
    }
    if (engine.getUnhealthyServicesCount() > 0) {
      return pendingCheck(engine.getUnhealthyServicesList(), node, "fails");
    }
    if (engine.getStartingServicesCount() > 0) {
      return pendingCheck(engine.getStartingServicesList(), node, "has not passed yet");
    }
    return byChecks(cell, engine.getStoppedCount() > 0 ? "; " + stopped : "");
  }

  private static DeployVerdict pendingCheck(List<String> services, String node, String result) {
    return new DeployVerdict(
        Kind.PENDING,
        "the health check of %s on %s %s".formatted(String.join(", ", services), node, result));
  }

  /**
   * No check fails. Compose's may be those of a database alone, so they count only while a program
   * is connected.
   */
  private static DeployVerdict byChecks(Cell cell, String remark) {
    boolean byUrl = cell.getEngine().getHealth().equals("healthy");
    boolean connected = cell.getRelayConnections() > 0;
    List<String> services = cell.getEngine().getHealthyServicesList();
    List<String> facts = new ArrayList<>();
    facts.add("orders can pass through " + cell.getNode());
    if (byUrl) {
      facts.add("its engine is healthy by engine.health");
    }
    if (!services.isEmpty()) {
      facts.add("the health check of %s passes".formatted(String.join(", ", services)));
    }
    if (!byUrl && services.isEmpty()) {
      facts.add("no health check says whether it trades");
    }
    if (!byUrl) {
      facts.add((connected ? "a" : "no") + " program is connected to the relay");
    }
    boolean trades = byUrl || (connected && !services.isEmpty());
    return new DeployVerdict(
        trades ? Kind.TRADES : Kind.STARTED, String.join("; ", facts) + remark);
  }
}
