package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.fault.LabNetwork;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.RestProgram;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes each event happen, and waits until the cluster and the engine have got over it. */
final class EventRunner {
  private static final Duration NIGHTLY_RESET = Duration.ofSeconds(10);

  /** Two failed logins, with the pause between them, would fit into it. */
  private static final Duration WEEKEND = Duration.ofMinutes(3);

  private static final Duration RESUMES_AFTER_WEEKEND = Duration.ofMinutes(2);

  /** The client id is free within 30 s; the rest is for an engine that also tries the lost host. */
  private static final Duration RESUMES_WITHOUT_STANDBY = Duration.ofSeconds(60);

  /** Long enough for the nodes to compare positions again. */
  private static final Duration WATCHED = Duration.ofSeconds(20);

  /** The manual promises that a fill of this age survives midnight. */
  private static final Duration BEFORE_MIDNIGHT = Duration.ofSeconds(90);

  private static final int DEGRADED = 3;

  private static final Pattern CUT_OFF =
      Pattern.compile("Done, degraded .* under epoch \\d+; node \\w+ cut off (\\d+) ");

  private static final int PLANTED_SHARES = Market.LOT + 2;

  private final LabCluster cluster;
  private final SimulatedBroker broker;
  private final SupervisedHosts hosts;
  private final Trading trading;
  private final Narrator narrator;
  private LabNode leader;

  EventRunner(LabCluster cluster, SupervisedHosts hosts, Trading trading, Narrator narrator) {
    this.cluster = cluster;
    this.broker = cluster.broker();
    this.hosts = hosts;
    this.trading = trading;
    this.narrator = narrator;
    this.leader = cluster.nodes().getFirst();
  }

  /** The times that are shorter than in life. */
  static ImmutableList<String> shortened() {
    return ImmutableList.of(
        "The lab begins each event itself, and these times are shortened:",
        "- IBKR's nightly reset: %d s (in life: minutes)".formatted(NIGHTLY_RESET.toSeconds()),
        "- the weekend: %d s (in life: hours)".formatted(WEEKEND.toSeconds()),
        "- the time between events: seconds (in life: a day)");
  }

  /** Returns the time without trading, in words. */
  String play(Event event) {
    if (event == Event.STANDBY_LOST) {
      trading.connectThrough(cluster.other(leader));
    }
    narrator.say(event.description() + " Node " + leader.id() + " leads.");
    Instant begun = Instant.now();
    switch (event) {
      case DAILY_RESTART -> restartWithinSession();
      case WEEKLY_LOGIN -> weeklyLogin();
      case WEEKEND -> weekend();
      case SWITCHOVER -> switchover();
      case MIDNIGHT -> midnight();
      case DAEMON_KILLED -> killDaemon();
      case STANDBY_LOST ->
          loseNode(cluster.other(leader), cluster.pace().stretch(RESUMES_WITHOUT_STANDBY));
      case LEADER_LOST -> loseNode(leader, Waiting.PATIENCE);
      case WITNESS_LOST -> loseWitness();
      case PLANTED_DIFFERENCE -> {
        plantDifference();
        return "until an operator comes, as it must be";
      }
    }
    awaitWholeCluster();
    trading.awaitTrades(Instant.now(), Waiting.PATIENCE);
    String gap = trading.longestGap(begun);
    narrator.say("Without trading: " + gap.strip());
    trading.checkBooks();
    return gap;
  }

  private void restartWithinSession() {
    int before = broker.report().path("submissions").asInt();
    resumes(dailyRestart(), Waiting.PATIENCE);
    if (hasIbGateway() && broker.report().path("submissions").asInt() != before) {
      throw new LabException("The restart has cost the session: the password was submitted again");
    }
  }

  private Instant dailyRestart() {
    if (hasIbGateway()) {
      return trading.interrupt(() -> broker.restartGateway(leader.id()));
    }
    Instant noticed = trading.interrupt(() -> broker.addFault("{\"kind\": \"maintenance\"}"));
    trading.goOnFor(NIGHTLY_RESET);
    broker.removeFaults("maintenance");
    return noticed;
  }

  private void weeklyLogin() {
    int before = logins();
    resumes(trading.interrupt(this::endSessions), Waiting.PATIENCE);
    if (logins() == before) {
      throw new LabException("Trading resumed without a login, so the event shows nothing");
    }
  }

  private void weekend() {
    Instant noticed = trading.interrupt(() -> broker.addFault("{\"kind\": \"outage\"}"));
    trading.goOnFor(WEEKEND);
    broker.removeFaults("outage");
    Instant back = Instant.now();
    resumes(noticed, RESUMES_AFTER_WEEKEND);
    narrator.say(
        "Trading resumed within %d s after IBKR's return."
            .formatted(Duration.between(back, Instant.now()).toSeconds()));
  }

  private void endSessions() {
    broker.endWeek(LabCluster.USER);
    if (hasIbGateway()) {
      broker.restartGateway(leader.id());
    }
  }

  private void switchover() {
    LabNode successor = cluster.other(leader);
    LabProcess command =
        cluster
            .processes()
            .start(
                "understudy failover",
                cluster
                    .commandLine()
                    .command("failover", "--to", successor.id(), "--reason", "planned", "--yes"),
                cluster.directory().resolve("failover.log"));
    Instant noticed =
        trading.interrupt(() -> {
          trading.await(
              "the handover", Waiting.PATIENCE, () -> !command.isAlive() || !serves(leader));
          expectNoFailure(command);
        });
    resumes(noticed, Waiting.PATIENCE);
    trading.await("the end of the command", Waiting.PATIENCE, () -> !command.isAlive());
    expectNoFailure(command);
    int unanswered = trading.log().unansweredAtLoss(noticed);
    if (cutOff(command) > unanswered) {
      throw new LabException(
          "The engine had only %d orders without an answer, but %s reports more%s"
              .formatted(unanswered, command.name(), command.last()));
    }
  }

  /** After midnight, only what the first leader has learnt explains the fill to its successor. */
  private void midnight() {
    trading.whileMarketRests(() -> {
      trading.holdBooks(leader);
      trading.fill();
      trading.goOnFor(BEFORE_MIDNIGHT);
      if (trading.hasCurrentBooks(leader)) {
        throw new LabException("The books have the fill, so the event shows nothing");
      }
      broker.passMidnight(LabCluster.USER);
    });
    switchover();
    trading.releaseBooks();
  }

  /** The engine never pauses, and the TWS API has no refusal for its last few orders. */
  private void expectNoFailure(LabProcess command) {
    int status = command.isAlive() ? 0 : command.awaitExit(Waiting.PATIENCE);
    boolean onlyLate = status == DEGRADED && cluster.settings().speaksTws() && cutOff(command) > 0;
    if (status != 0 && !onlyLate) {
      throw new LabException(command.name() + " failed" + command.last());
    }
  }

  /** The number in a result that has no other fault. */
  private static int cutOff(LabProcess command) {
    Matcher result = CUT_OFF.matcher(command.last());
    return result.find() ? Integer.parseInt(result.group(1)) : 0;
  }

  /** With the Web API, IBKR has just placed an order whose answer the engine never gets. */
  private void killDaemon() {
    if (!hasIbGateway()) {
      broker.addFault(
          "{\"kind\": \"answer-withheld\", \"path\": \"%s\", \"count\": 1}"
              .formatted(RestProgram.ORDERS));
      trading.await("an order", Waiting.PATIENCE, () -> !broker.hasFault("answer-withheld"));
    }
    resumes(trading.interrupt(leader::killDaemon), Waiting.PATIENCE);
  }

  private void loseNode(LabNode node, Duration limit) {
    resumes(trading.interrupt(() -> hosts.powerOff(node.id())), limit);
    narrator.say("The engine trades again, and the host gets its power back.");
    powerOn(node.id());
  }

  private void loseWitness() {
    hosts.powerOff(LabNetwork.WITNESS);
    trading.goOnFor(cluster.sessionTimeout());
    trading.awaitTrades(Instant.now(), Waiting.PATIENCE);
    powerOn(LabNetwork.WITNESS);
  }

  /** The next host may be lost only when this one votes again. */
  private void powerOn(String host) {
    hosts.powerOn(host);
    trading.await(
        "the ZooKeeper server of " + host,
        Waiting.PATIENCE,
        () -> cluster.zookeeper().serves(host));
  }

  private void plantDifference() {
    trading.pager().expectOperator();
    broker.sellByHand(LabCluster.USER, LabPositions.AAPL, PLANTED_SHARES);
    Instant noticed = dailyRestart();
    BooleanSupplier traded = () -> trading.tradesAfter(noticed) > 0;
    trading.await(
        "the refusal of orders",
        Waiting.PATIENCE,
        () -> traded.getAsBoolean() || trading.pager().shows(leader, Pager.REFUSES_ORDERS));
    int orders = orders();
    trading.goOnFor(WATCHED);
    if (traded.getAsBoolean()
        || orders() != orders
        || !trading.pager().shows(leader, Pager.REFUSES_ORDERS)) {
      throw new LabException(
          "Orders could pass although no fill explains "
              + PLANTED_SHARES
              + " shares"
              + leader.daemon().last());
    }
    trading.pager().expectAlert(leader, "ReconciliationMismatch");
    trading.checkOrdersAndLogins();
    narrator.say("Orders are refused, and the node's rules raise ReconciliationMismatch.");
  }

  private void resumes(Instant noticed, Duration limit) {
    trading.awaitTrades(noticed, limit);
    trading.expectFillInGap(noticed);
  }

  private void awaitWholeCluster() {
    trading.await(
        "a leader that serves and a standby that is ready",
        Waiting.PATIENCE,
        () -> cluster.nodes().stream().allMatch(node -> node.answers("/readyz")));
    leader = hosts.awaitService();
  }

  private static boolean serves(LabNode node) {
    return node.answers("/leader/" + LabCluster.GATEWAY);
  }

  private int orders() {
    return broker.book(LabCluster.USER).path("orders").size();
  }

  private int logins() {
    return broker.report().at("/logins/succeeded").asInt();
  }

  private boolean hasIbGateway() {
    return cluster.settings().drivers().contains(Driver.IB_GATEWAY);
  }
}
