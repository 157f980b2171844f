package io.understudy.controller.output;

import com.google.protobuf.Timestamp;
import io.understudy.controller.text.Spans;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Directives;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.LoginBudget;
import io.understudy.v1.Node;
import io.understudy.v1.Phase;
import io.understudy.v1.ProjectVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A cluster as a table: a row for each gateway and node, and below it what else matters. */
final class StatusTable {
  private static final String NONE = "-";

  /** A lock that ends later than this does not end by itself. */
  private static final Duration LOCK_FOREVER = Duration.ofDays(3650);

  private final Canvas canvas;
  private final Cluster cluster;
  private final Remedies remedies;

  StatusTable(Canvas canvas, Cluster cluster, Remedies remedies) {
    this.canvas = canvas;
    this.cluster = cluster;
    this.remedies = remedies;
  }

  void print() {
    List<Row> rows = new ArrayList<>();
    for (Gateway gateway : cluster.getGatewaysList()) {
      cluster.getNodesList().forEach(node -> rows.add(new Row(gateway, node)));
    }
    new Table<>(rows)
        .text("GATEWAY", row -> row.gateway().getId(), _ -> Style.BOLD)
        .text("NODE", row -> row.node().getId())
        .column("ROLE", row -> row.reported(cell -> role(row.gateway(), cell)))
        .column("PHASE", row -> row.reported(StatusTable::phase))
        .number("EPOCH", row -> row.cell().map(StatusTable::epoch).orElse(NONE))
        .number("LEASE", row -> lease(row.node()))
        .column("GATE", row -> row.reported(StatusTable::gate))
        .column("SESSION", row -> row.reported(StatusTable::session))
        .column("WHY", Row::why)
        .print(canvas);
    canvas.println("");
    cluster.getGatewaysList().forEach(this::details);
    labelled("cluster", List.of(source()));
    labelled("peers", WatchLines.peers(cluster));
    labelled("servers", WatchLines.servers(cluster));
    labelled("alerts", SilenceLines.of(cluster.getSilences(), canvas));
    VerdictLines.print(canvas, cluster);
  }

  private void labelled(String label, List<String> lines) {
    String text = label;
    for (String line : lines) {
      canvas.println("  " + padded(text, 7, Style.DIM) + "  ", line);
      text = "";
    }
  }

  /** The node that answered, and when. */
  private String source() {
    return cluster.getName()
        + ", seen by "
        + cluster.getAnsweredBy()
        + " at "
        + Times.dateTime(cluster.getAt(), canvas.zone())
        + (cluster.getStale() ? ", STALE for " + Spans.text(Times.duration(cluster.getAge())) : "");
  }

  /** A gateway on a node, which may not have reported it. */
  private record Row(Gateway gateway, Node node) {
    Optional<Cell> cell() {
      return gateway.getCellsList().stream()
          .filter(cell -> cell.getNode().equals(node.getId()))
          .findFirst();
    }

    Table.Cell reported(Function<Cell, Table.Cell> shown) {
      return cell().map(shown).orElse(Table.Cell.of(NONE));
    }

    Table.Cell why() {
      return cell()
          .map(cell -> Table.Cell.of(cell.getWhy().getSentence()))
          .orElse(
              Table.Cell.of(
                  absence(gateway, node), node.getRegistered() ? Style.PLAIN : Style.BAD));
    }
  }

  private static Table.Cell role(Gateway gateway, Cell cell) {
    // With a manual takeover, a standby is elected long before it may replace a silent leader.
    boolean waits =
        gateway.getManualTakeover()
            && gateway.hasCustody()
            && !gateway.getCustody().getNode().equals(cell.getNode())
            && cell.getPhase() == Phase.PHASE_STANDBY;
    boolean leads = !waits && (cell.getLeader() || gateway.getLeader().equals(cell.getNode()));
    return leads ? Table.Cell.of("leader", Style.BOLD) : Table.Cell.of("standby");
  }

  private static Table.Cell phase(Cell cell) {
    return Table.Cell.of(PhaseWords.name(cell.getPhase()), PhaseWords.style(cell.getPhase()));
  }

  private static String epoch(Cell cell) {
    return cell.getEpoch() == 0 ? NONE : Long.toUnsignedString(cell.getEpoch());
  }

  private static String lease(Node node) {
    return node.hasLeaseRemaining() ? Spans.word(Times.duration(node.getLeaseRemaining())) : NONE;
  }

  private static Table.Cell gate(Cell cell) {
    if (!cell.getGateOpen()) {
      return Table.Cell.of(cell.getReadsOnly() ? "reads" : "shut");
    }
    return cell.getRefusesOrders()
        ? Table.Cell.of("reads", Style.BAD)
        : Table.Cell.of("open", Style.GOOD);
  }

  private static String absence(Gateway gateway, Node node) {
    if (node.getRegistered()) {
      return "has not reported this gateway yet";
    }
    if (gateway.getManualTakeover() && gateway.getCustody().getNode().equals(node.getId())) {
      return "not registered in ZooKeeper; it may still be trading";
    }
    return node.hasLastContact()
        ? "away: last heard from "
            + Spans.text(Times.duration(node.getLastContact()))
            + " ago; is understudyd running there?"
        : "away: not registered; is understudyd running there?";
  }

  private void details(Gateway gateway) {
    List<Map.Entry<String, String>> lines = new ArrayList<>();
    lines.add(Map.entry("directives", directives(gateway.getDirectives())));
    HeldLines.of(gateway, canvas.zone()).forEach(text -> lines.add(Map.entry("unrecorded", text)));
    lines.add(Map.entry("custody", custody(gateway)));
    lines.add(Map.entry("login budget", budget(gateway)));
    lines.add(
        Map.entry(
            "last login",
            gateway.hasLastLogin()
                ? Times.ago(gateway.getLastLogin(), cluster.getAt(), canvas.zone())
                : "none yet"));
    lines.add(
        Map.entry(
            "last change",
            gateway.hasLastTransition() ? transition(gateway.getLastTransition()) : "none yet"));
    lines.add(
        Map.entry("takeover", (gateway.getManualTakeover() ? "manual; " : "") + takeover(gateway)));
    gateway.getCellsList().stream()
        .filter(cell -> cell.getLeader() && cell.hasRelayConnections())
        .forEach(cell -> lines.add(Map.entry("relay", relay(cell))));
    gateway.getCellsList().stream()
        .filter(cell -> !cell.getProgramVersion().isEmpty())
        .map(cell -> cell.getProgramVersion() + " on " + cell.getNode())
        .reduce((first, second) -> first + ", " + second)
        .ifPresent(text -> lines.add(Map.entry("program", text)));
    gateway.getCellsList().stream()
        .filter(Cell::hasProjectVersion)
        .forEach(cell -> lines.add(Map.entry("version", version(cell))));
    EngineLines.engines(gateway, cluster.getAt(), canvas)
        .forEach(text -> lines.add(Map.entry("engine", text)));
    EngineLines.state(gateway, cluster.getAt(), canvas)
        .forEach(text -> lines.add(Map.entry("engine state", text)));
    PositionLines.of(gateway, cluster.getAt(), remedies, canvas)
        .forEach(text -> lines.add(Map.entry("positions", text)));
    OrderLines.of(gateway, cluster.getAt(), canvas)
        .forEach(text -> lines.add(Map.entry("orders", text)));
    int width = Math.max(7, gateway.getId().length());
    String last = "";
    for (int index = 0; index < lines.size(); index++) {
      String label = lines.get(index).getKey();
      canvas.println(
          "  "
              + padded(index == 0 ? gateway.getId() : "", width, Style.BOLD)
              + "  "
              + padded(label.equals(last) ? "" : label, 12, Style.DIM)
              + "  ",
          lines.get(index).getValue());
      last = label;
    }
  }

  private String version(Cell cell) {
    ProjectVersion version = cell.getProjectVersion();
    return cell.getNode()
        + ": "
        + version.getName()
        + (version.getEdited() ? ", " + canvas.paint(Style.BUSY, "changed on this node") : "");
  }

  private String relay(Cell leader) {
    int count = leader.getRelayConnections();
    return (count == 1 ? "1 program is" : count + " programs are")
        + " connected; "
        + (leader.hasLastOrder()
            ? "the last order through node "
                + leader.getNode()
                + " passed "
                + Times.ago(leader.getLastOrder(), cluster.getAt(), canvas.zone())
            : "no order has passed since node " + leader.getNode() + " started");
  }

  private String padded(String text, int width, Style style) {
    return (text.isEmpty() ? "" : canvas.paint(style, text))
        + " ".repeat(Math.max(0, width - text.length()));
  }

  private String directives(Directives directives) {
    List<String> active = new ArrayList<>();
    if (directives.getPaused()) {
      active.add("paused");
    }
    if (directives.getLoggedOut()) {
      active.add("logged out");
    }
    if (directives.getTradingHalted()) {
      active.add("trading halted");
    }
    if (!directives.getSwitchoverTo().isEmpty()) {
      active.add("switchover to " + directives.getSwitchoverTo());
    }
    return active.isEmpty() ? "none" : canvas.paint(Style.BUSY, String.join(", ", active));
  }

  private String custody(Gateway gateway) {
    if (gateway.getCustody().getNode().isEmpty()) {
      return "none";
    }
    return gateway.getCustody().getNode()
        + ", epoch "
        + Long.toUnsignedString(gateway.getCustody().getEpoch())
        + ", since "
        + Times.ago(gateway.getCustody().getSince(), cluster.getAt(), canvas.zone());
  }

  private String budget(Gateway gateway) {
    LoginBudget budget = gateway.getLoginBudget();
    String failures =
        budget.getFailuresInRow() + " of " + budget.getFailuresMax() + " failures in a row";
    if (!locked(budget)) {
      return failures;
    }
    Duration left =
        Duration.between(Times.instant(cluster.getAt()), Times.instant(budget.getLockedUntil()));
    String until =
        left.compareTo(LOCK_FOREVER) > 0
            ? "LOCKED until " + remedies.command("unlock", gateway)
            : "LOCKED until "
                + Times.dateTime(budget.getLockedUntil(), canvas.zone())
                + " (in "
                + Spans.text(left)
                + ")";
    String reason = budget.getLockReason().isEmpty() ? "" : ": " + budget.getLockReason();
    return failures + ", " + canvas.paint(Style.BAD, until + reason);
  }

  private String transition(HistoryEntry entry) {
    return Times.ago(entry.getAt(), cluster.getAt(), canvas.zone())
        + "  "
        + entry.getKind()
        + " on "
        + entry.getNode()
        + operator(entry).map(who -> " by " + who).orElse("")
        + (entry.getSentence().isEmpty() ? "" : ": " + entry.getSentence());
  }

  /** The operator, unless the node acted by itself. */
  static Optional<String> operator(HistoryEntry entry) {
    return Optional.of(entry.getActor())
        .filter(actor -> !actor.isEmpty() && !actor.equals(entry.getNode()));
  }

  private String takeover(Gateway gateway) {
    String ready =
        gateway.getCellsList().stream()
            .filter(cell -> cell.getReady() && !cell.getNode().equals(gateway.getLeader()))
            .map(cell -> "node " + cell.getNode())
            .collect(Collectors.joining(", "));
    if (cluster.getStale()) {
      return canvas.paint(
          Style.BUSY, "not known: node " + cluster.getAnsweredBy() + " has no quorum");
    }
    String holder = gateway.getCustody().getNode();
    if (gateway.getManualTakeover()
        && !holder.isEmpty()
        && gateway.getCellsList().stream().noneMatch(cell -> cell.getNode().equals(holder))) {
      return canvas.paint(Style.BUSY, "no node replaces node " + holder + " by itself");
    }
    if (ready.isEmpty()) {
      return canvas.paint(Style.BUSY, "no other node could take over now");
    }
    if (locked(gateway.getLoginBudget())) {
      return canvas.paint(Style.BUSY, ready + " is ready, and cannot log in: logins are locked");
    }
    if (gateway.getDirectives().getLoggedOut()) {
      return canvas.paint(Style.BUSY, ready + " is ready, and waits for a login: logged out");
    }
    return gateway.getDirectives().getPaused()
        ? canvas.paint(Style.BUSY, ready + " is ready, and waits for a command: paused")
        : ready + " could take over now" + (gateway.getManualTakeover() ? ", at your command" : "");
  }

  private boolean locked(LoginBudget budget) {
    return budget.hasLockedUntil() && after(budget.getLockedUntil(), cluster.getAt());
  }

  private static Table.Cell session(Cell cell) {
    return switch (cell.getSession()) {
      case BROKERAGE_SESSION_ESTABLISHED -> Table.Cell.of("established", Style.GOOD);
      case BROKERAGE_SESSION_LOGGED_OUT -> Table.Cell.of("logged-out");
      case BROKERAGE_SESSION_NOT_ESTABLISHED -> Table.Cell.of("not-established");
      case BROKERAGE_SESSION_COMPETING -> Table.Cell.of("competing", Style.BAD);
      case BROKERAGE_SESSION_UNKNOWN -> Table.Cell.of("unknown");
      case BROKERAGE_SESSION_UNSPECIFIED, UNRECOGNIZED -> Table.Cell.of(NONE);
    };
  }

  private static boolean after(Timestamp one, Timestamp other) {
    return Times.instant(one).isAfter(Times.instant(other));
  }
}
