package io.understudy.lab.alert;

import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Signals;
import io.understudy.lab.process.Waiting;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * From a fault to the telephone, with the real programs: real nodes, their own metrics, a
 * Prometheus and an Alertmanager beside each, configured as bundles have it. Only Telegram is a
 * stand-in.
 */
@Command(
    name = "phone",
    mixinStandardHelpOptions = true,
    description =
        "A lost node, its return, a push that waits and a stopped gateway are one message each.")
public final class Phone implements Callable<Integer> {
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(90);

  /** The longest way from a lost node to its message, with room. */
  private static final Duration MESSAGE_LIMIT = Duration.ofMinutes(4);

  /** What the manual promises from a push to its message. */
  private static final Duration TAP_LIMIT = Duration.ofSeconds(45);

  /** What the manual promises from a shut gate to its message. */
  private static final Duration GATE_LIMIT = Duration.ofMinutes(5);

  /** The second Alertmanager's patience and the time that a group waits, with room. */
  private static final Duration DUPLICATE_LIMIT = Duration.ofSeconds(75);

  private final PrintStream out = System.out;

  private Phone() {}

  public static void main(String[] arguments) {
    System.exit(new picocli.CommandLine(new Phone()).execute(arguments));
  }

  @Override
  public Integer call() {
    try (StandInTelegram telegram = StandInTelegram.start(Host.loopback("telegram"))) {
      return LoopbackRun.of(out, (processes, directory) -> tell(processes, directory, telegram));
    }
  }

  private void tell(LabProcesses processes, LabDirectory directory, StandInTelegram telegram) {
    Narrator narrator = new Narrator(out);
    narrator.chapter("Start a cluster, and the monitoring of both nodes");
    try (LabCluster cluster =
        LabCluster.start(
            processes,
            Installation.find(),
            directory.path(),
            LabSettings.loopback(LabSettings.SecondFactor.PUSH))) {
      cluster.differences().lines().forEach(narrator::say);
      Operator operator = new Operator(cluster.commandLine(), narrator);
      Quieting owner = new Quieting(cluster, operator, narrator);
      owner.deposit();
      LabNode leader = logIn(cluster, operator);
      MonitoringPair pair = MonitoringPair.start(cluster, telegram);
      hearHeartbeat(telegram);
      narrator.say("Prometheus of node %s: %s".formatted(leader.id(), pair.prometheus(leader)));
      LabNode successor = cluster.other(leader);
      owner.withdrawAndReset(leader);
      lose(narrator, telegram, leader, successor);
      owner.expectNoDrawdown(successor);
      bringBack(narrator, telegram, operator, leader, successor);
      owner.silenceNodeDown(pair, successor);
      askForATap(narrator, telegram, operator, cluster, successor);
      owner.expectNoDrawdown(leader);
      owner.unsilenceNodeDown(pair, telegram, leader);
      stopGateway(narrator, telegram, cluster, leader);
    }
  }

  private static LabNode logIn(LabCluster cluster, Operator operator) {
    var _ = operator.types(0, LOGIN_LIMIT, "login", "--reason", "start of the day", "--yes");
    ClusterView view =
        operator.waits(
            LOGIN_LIMIT,
            "A login with an open trading gate, and a standby that is ready,",
            each ->
                each.leader().filter(each::serves).isPresent()
                    && cluster.nodes().stream().anyMatch(node -> each.standsBy(node.id())));
    return cluster.node(view.leader().orElseThrow());
  }

  /** The dead-man's switch goes all the way, so the pair sees the nodes and can send. */
  private static void hearHeartbeat(StandInTelegram telegram) {
    if (!Waiting.until(MESSAGE_LIMIT, () -> telegram.heartbeats() > 0)) {
      throw new LabException("The dead-man's switch was not heard");
    }
    if (telegram.count("CRITICAL") > 0) {
      throw new LabException("A healthy cluster sent messages: " + telegram.messages());
    }
  }

  private static void lose(
      Narrator narrator, StandInTelegram telegram, LabNode leader, LabNode successor) {
    narrator.chapter("Node " + leader.id() + ", which leads, goes without a word");
    long start = System.nanoTime();
    leader.kill();
    String message =
        telegram.await(
            MESSAGE_LIMIT,
            "CRITICAL NodeDown",
            "Node " + leader.id() + " of cluster " + LabCluster.NAME,
            "Now: " + LabCluster.GATEWAY + ": Orders pass through node " + successor.id(),
            "node " + leader.id() + ": it is down",
            "/runbooks/alerts/NodeDown.html");
    Duration taken = Duration.ofNanos(System.nanoTime() - start);
    narrator.say("After " + Narrator.seconds(taken) + " the telephone shows:");
    show(narrator, message);
    if (Waiting.until(DUPLICATE_LIMIT, () -> telegram.count("CRITICAL") > 1)) {
      throw new LabException("One fault was several messages: " + telegram.messages());
    }
    narrator.say("Two Prometheus and two Alertmanagers saw it, and one message came.");
  }

  private static void bringBack(
      Narrator narrator,
      StandInTelegram telegram,
      Operator operator,
      LabNode fallen,
      LabNode leader) {
    narrator.chapter("Node " + fallen.id() + " comes back");
    bury(fallen);
    fallen.restart();
    show(narrator, telegram.await(MESSAGE_LIMIT, "RESOLVED NodeDown", "Node " + fallen.id()));
    var _ =
        operator.waits(
            LOGIN_LIMIT,
            "The return of node " + fallen.id() + " as a standby that is ready",
            view -> view.serves(leader.id()) && view.standsBy(fallen.id()));
    if (telegram.count("CRITICAL") != 1 || telegram.count("RESOLVED NodeDown") != 1) {
      throw new LabException("There should be two messages of it: " + telegram.messages());
    }
    narrator.say("One message said so.");
  }

  private static void askForATap(
      Narrator narrator,
      StandInTelegram telegram,
      Operator operator,
      LabCluster cluster,
      LabNode leader) {
    narrator.chapter("Node " + leader.id() + " is lost, and the next login needs a tap");
    LabNode successor = cluster.other(leader);
    cluster.broker().change(LabCluster.USER, "{\"secondFactor\": {\"kind\": \"push\"}}");
    int before = submissions(cluster);
    leader.kill();
    // The password brings the push, so the node's own time to notice it counts too.
    if (!Waiting.until(MESSAGE_LIMIT, () -> submissions(cluster) > before)) {
      throw new LabException("Node " + successor.id() + " began no login");
    }
    long start = System.nanoTime();
    String message =
        telegram.await(TAP_LIMIT, "CRITICAL LoginAwaitsTap", "waits for a tap", "IBKR Mobile");
    narrator.say(
        "After "
            + Narrator.seconds(Duration.ofNanos(System.nanoTime() - start))
            + " the telephone shows:");
    show(narrator, message);
    cluster.broker().tap(LabCluster.USER);
    var _ =
        operator.waits(LOGIN_LIMIT, "Service after the tap", view -> view.serves(successor.id()));
    show(narrator, telegram.await(MESSAGE_LIMIT, "RESOLVED LoginAwaitsTap"));
    if (telegram.count("CRITICAL LoginAwaitsTap") != 1) {
      throw new LabException("One push was several messages: " + telegram.messages());
    }
    bury(leader);
  }

  private static void stopGateway(
      Narrator narrator, StandInTelegram telegram, LabCluster cluster, LabNode leader) {
    narrator.chapter("The gateway of node " + leader.id() + " stops, and cannot log in again");
    cluster.broker().addFault("{\"kind\": \"maintenance\"}");
    long start = System.nanoTime();
    Signals.send("KILL", leader.daemon().children().stream().map(ProcessHandle::pid).toList());
    String message = telegram.await(GATE_LIMIT, "CRITICAL LeaderWithoutGate");
    Duration taken = Duration.ofNanos(System.nanoTime() - start);
    narrator.say("After " + Narrator.seconds(taken) + " the telephone shows:");
    show(narrator, message);
  }

  private static int submissions(LabCluster cluster) {
    return cluster.broker().report().path("submissions").asInt();
  }

  private static void bury(LabNode fallen) {
    if (fallen.bury() != 0) {
      throw new LabException("The undertaker failed" + fallen.daemon().last());
    }
  }

  private static void show(Narrator narrator, String message) {
    message.lines().forEach(line -> narrator.say("| " + line));
  }
}
