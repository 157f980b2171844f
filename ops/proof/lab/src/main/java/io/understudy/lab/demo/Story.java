package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Differences;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.demo.PageCamera.Picture;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.HaltedOrders;
import io.understudy.lab.trading.Handovers;
import io.understudy.lab.trading.OrderStream;
import io.understudy.lab.trading.RestingOrder;
import io.understudy.lab.trading.TakeoverFigures;
import io.understudy.lab.trading.TradingClient;
import io.understudy.lab.trading.TradingClients;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * The chapters of the demo, each run against the real programs and with a limit. A chapter that
 * does not go as expected ends the story with one sentence.
 */
final class Story implements AutoCloseable {
  private static final int ANSWERS_MIN = 20;
  private static final int BOUGHT_SHARES = 10;
  private static final int SOLD_SHARES = 20;

  private final LabCluster cluster;
  private final Narrator narrator;
  private final Operator operator;
  private final TradingClients clients;
  private final Handovers handovers;

  /** Is told the moment for each picture, and the node whose page shows it. */
  private final BiConsumer<Picture, LabNode> camera;

  /** What the engine's books say. */
  private int shares = LabPositions.expectedShares();

  private Story(LabCluster cluster, Narrator narrator, BiConsumer<Picture, LabNode> camera) {
    this.camera = camera;
    this.cluster = cluster;
    this.narrator = narrator;
    this.operator = new Operator(cluster.commandLine(), narrator);
    this.clients = TradingClients.start(cluster);
    this.handovers = new Handovers(cluster, clients, operator, narrator);
  }

  /** What the story measured, and with which settings. */
  record Figures(
      TakeoverFigures crash,
      TakeoverFigures switchover,
      int logins,
      int violations,
      Differences differences) {}

  static Figures tell(LabCluster cluster, Narrator narrator, BiConsumer<Picture, LabNode> camera) {
    try (Story story = new Story(cluster, narrator, camera)) {
      LabNode leader = story.logIn();
      RestingOrder order = story.trade(leader);
      LabNode successor = cluster.other(leader);
      TakeoverFigures crash = story.crash(leader, successor, order);
      story.recover(leader, successor);
      TakeoverFigures switchover = story.switchBack(successor, leader);
      camera.accept(Picture.CALM, leader);
      // Only the node that replaced a lost leader knows that takeover's whole time.
      camera.accept(Picture.README, successor);
      story.mismatch(leader);
      story.halt(leader);
      return story.judge(crash, switchover);
    }
  }

  @Override
  public void close() {
    clients.close();
  }

  private LabNode logIn() {
    narrator.chapter("Log in");
    narrator.say(
        "Two nodes share one login at IBKR. A new cluster stays logged out until an operator types"
            + " this command.");
    // A daemon that has just started needs time until it reaches the others, on a busy machine
    // much.
    var _ =
        operator.waits(
            Waiting.PATIENCE,
            "A start of both nodes",
            each ->
                each.cells().size() == cluster.nodes().size()
                    && each.cells().stream()
                        .noneMatch(cell -> cell.phase().equals("SELF_FENCING")));
    var _ = operator.types(0, Waiting.PATIENCE, "login", "--reason", "start of the day", "--yes");
    ClusterView view =
        operator.waits(
            Waiting.PATIENCE,
            "A login with an open trading gate, and a standby that is ready,",
            this::allReady,
            each ->
                each.leader().filter(each::serves).isPresent()
                    && cluster.nodes().stream().anyMatch(node -> each.standsBy(node.id())));
    var _ = operator.status(0);
    return cluster.node(view.leader().orElseThrow());
  }

  private boolean allReady() {
    return cluster.nodes().stream().allMatch(node -> node.answers("/readyz"));
  }

  private RestingOrder trade(LabNode leader) {
    narrator.chapter("Trade through the relay");
    TradingClient client = clients.at(leader);
    int before = client.answered();
    if (!Waiting.until(Waiting.PATIENCE, () -> client.answered() >= before + ANSWERS_MIN)) {
      throw new LabException("The trading client gets no answers through node " + leader.id());
    }
    LabNode standby = cluster.other(leader);
    if (clients.at(standby).answered() > 0) {
      throw new LabException("The gateway of the standby answered a trading client");
    }
    try (TradingClient other = TradingClients.passedOn(cluster, standby)) {
      if (!Waiting.until(Waiting.PATIENCE, () -> other.answered() > 0)) {
        throw new LabException("The relay of the standby does not pass a trading client on");
      }
    }
    narrator.say(
        "A trading client sends %d bytes at a time through the relay of node %s and is answered. The relay of node %s passes clients on to it."
            .formatted(client.requestBytes(), leader.id(), standby.id()));
    RestingOrder order = RestingOrder.place(cluster, leader, BOUGHT_SHARES);
    narrator.say(
        "The engine holds %d shares, and places a limit order for %d more. It rests at the broker."
            .formatted(LabPositions.expectedShares(), BOUGHT_SHARES));
    return order;
  }

  private TakeoverFigures crash(LabNode leader, LabNode successor, RestingOrder order) {
    narrator.chapter("The leader dies");
    narrator.say(
        "Node %s crashes, with its daemon and its gateway. No operator steps in."
            .formatted(leader.id()));
    narrator.say(
        "The standby waits for the session timeout of %d s, because a short silence must not cost a login."
            .formatted(cluster.sessionTimeout().toSeconds()));
    narrator.say("Meanwhile the resting order is filled, and the engine cannot learn of it.");
    TakeoverFigures figures =
        handovers.crash(
            leader,
            successor,
            () -> {
              leader.kill();
              order.fill();
              camera.accept(Picture.TAKEOVER, successor);
            });
    explain("Orders pass through node " + successor.id(), "after the crash", figures);
    explainFill();
    return figures;
  }

  private void explainFill() {
    String entry =
        cluster
            .commandLine()
            .run(Waiting.PATIENCE, "history")
            .output()
            .lines()
            .filter(line -> line.contains("FillsExplained"))
            .findFirst()
            .orElseThrow(() -> new LabException("The history does not record the fill"));
    narrator.say(
        "The fill explains why positions differ from the engine's books, so no command is needed.");
    narrator.details().say("  " + entry.strip());
    book(BOUGHT_SHARES);
    narrator.details().say("The engine books the fill.");
  }

  private void book(int change) {
    shares += change;
    var _ = PrivateFiles.write(cluster.expectedPositions(), LabPositions.expected(shares));
  }

  private void recover(LabNode fallen, LabNode leader) {
    narrator.chapter("Bring the lost node back");
    int buried = fallen.bury();
    if (buried != 0) {
      throw new LabException("The undertaker ended with status " + buried);
    }
    fallen.restart();
    narrator.say(
        "As systemd would, the demo cleans up after the crash, and starts node "
            + fallen.id()
            + " again. It becomes the standby.");
    var _ =
        operator.waits(
            Waiting.PATIENCE,
            "The return of node " + fallen.id() + " as a standby that is ready",
            this::allReady,
            view -> view.serves(leader.id()) && view.standsBy(fallen.id()));
    var _ = new Operator(cluster.commandLine(), narrator.details()).status(0);
  }

  private TakeoverFigures switchBack(LabNode from, LabNode to) {
    narrator.chapter("Planned switchover back");
    TakeoverFigures figures = handovers.switchover(from, to, "back to the preferred node");
    explain(
        "Orders pass through node " + to.id(),
        "after the last answer through node " + from.id(),
        figures);
    return figures;
  }

  private void mismatch(LabNode leader) {
    narrator.chapter("Positions that do not match");
    cluster.broker().sellByHand(LabCluster.USER, LabPositions.AAPL, SOLD_SHARES);
    narrator.say(
        "Somebody sells %d shares by telephone; the engine's books do not know."
            .formatted(SOLD_SHARES));
    var _ = operator.types(3, Waiting.PATIENCE, "reconcile", "--reason", "daily check", "--yes");
    ClusterView refusing =
        operator.waits(
            Waiting.PATIENCE,
            "The refusal of orders",
            view -> view.cell(leader.id()).filter(ClusterView.Cell::refusesOrders).isPresent());
    var _ = clients.awaitFirst(leader, System.nanoTime());
    narrator.say(
        "Programs can still read. An order gets: " + RestingOrder.refused(cluster, leader));
    var _ = operator.status(3);
    camera.accept(Picture.PHONE, leader);
    narrator.say("The engine could correct its books now. Here the operator accepts instead.");
    String discrepancy =
        refusing.cell(leader.id()).orElseThrow().discrepancies().stream()
            .findFirst()
            .orElseThrow(() -> new LabException("The status names no discrepancy to accept"));
    var _ =
        operator.types(
            0,
            Waiting.PATIENCE,
            "reconcile",
            "--accept",
            discrepancy,
            "--reason",
            "sold by telephone, ticket 4711",
            "--yes");
    var _ =
        operator.waits(
            Waiting.PATIENCE, "The end of the refusal", view -> view.serves(leader.id()));
    narrator.say("Orders pass again.");
    book(-SOLD_SHARES);
    narrator.details().say("The engine books the sale.");
  }

  private void halt(LabNode leader) {
    narrator.chapter("A halt, and its request id again");
    String[] halt = {"halt", "--request-id", "risk-1", "--reason", "risk limit", "--yes"};
    var _ = operator.types(0, Waiting.PATIENCE, halt);
    HaltedOrders orders = new HaltedOrders(cluster);
    narrator.say("Programs can still read. An order gets: " + orders.expectOnlyReads(leader));
    var _ = orders.expectOnlyReads(cluster.other(leader));
    var _ = operator.types(0, Waiting.PATIENCE, "unhalt", "--reason", "all is well");
    try (OrderStream allowed = OrderStream.start(cluster.settings().drivers().getFirst(), leader)) {
      allowed.awaitNext();
    }
    narrator.say(
        "Orders pass again. An id acts only once, so the same halt must not report success.");
    if (!operator.types(3, Waiting.PATIENCE, halt).output().contains("NOT halted")) {
      throw new LabException("The repeated halt does not say that trading is not halted");
    }
    orders.expectNoneAtBroker();
  }

  private Figures judge(TakeoverFigures crash, TakeoverFigures switchover) {
    narrator.chapter("What the broker saw");
    JsonNode report = cluster.broker().report();
    int violations = report.path("violations").asInt(-1);
    int logins = report.path("logins").path("total").asInt();
    report
        .path("violationsByPromise")
        .properties()
        .forEach(entry ->
            narrator
                .details()
                .say("%-16s %d violations".formatted(entry.getKey(), entry.getValue().asInt())));
    narrator.say("%d logins, and %d violations of its rules.".formatted(logins, violations));
    if (violations != 0) {
      throw new LabException(
          "The broker counted " + violations + " violations: " + report.path("violationList"));
    }
    if (report.path("bans").asInt() > 0) {
      throw new LabException(
          "The broker shut an address out: " + report.path("pacingAnswersByCaller"));
    }
    return new Figures(crash, switchover, logins, violations, cluster.differences());
  }

  private void explain(String before, String after, TakeoverFigures figures) {
    narrator.say("%s, %s %s.".formatted(before, Narrator.seconds(figures.total()), after));
    Duration forCode = figures.phases().getOrDefault(TakeoverFigures.TIME_STEP, Duration.ZERO);
    if (!forCode.isZero()) {
      narrator.say(
          "That includes a wait of %s for a new one-time code."
              .formatted(Narrator.seconds(forCode)));
    }
    figures
        .phases()
        .forEach((name, duration) ->
            narrator
                .details()
                .say("  %-10s %8s".formatted(name.replace('_', ' '), Narrator.seconds(duration))));
  }
}
