package io.understudy.lab.alert;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Probe;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The chapters of {@link Phone} in which the owner resets the drawdown and silences an alert. */
record Quieting(LabCluster cluster, Operator operator, Narrator narrator) {
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(90);

  /** A lost node's alert, a read of the account, or an exchange of Alertmanagers, with room. */
  private static final Duration LIMIT = Duration.ofMinutes(4);

  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final String MARK = "understudy_account_nav_high_water";
  private static final String DRAWDOWN = "strategy_drawdown_pct";

  /** Gives the account so much that its positions do not matter. */
  void deposit() {
    cash(100_000_000);
  }

  private void cash(long amount) {
    cluster
        .broker()
        .change(LabCluster.USER, "{\"cash\": {\"%s\": %d}}".formatted(LabCluster.ACCOUNT, amount));
  }

  /** The silence keeps the withdrawal out of the messages that the other chapters count. */
  void withdrawAndReset(LabNode leader) {
    narrator.chapter("The owner withdraws 12 %, and resets the high-water mark");
    await("A first mark", () -> metric(leader, MARK).isPresent());
    says(0, "Done", "alerts", "silence", "Drawdown", "--for", "1d", "-m", "withdrawal");
    cash(88_000_000);
    await("The drawdown", () -> metric(leader, DRAWDOWN).orElse(0.0) > 11);
    says(0, "(before: ", "drawdown", "reset", "--dry-run");
    says(0, "(before: ", "drawdown", "reset", "-m", "withdrawal", "--yes");
    expectNoDrawdown(leader);
    says(0, "drawdown reset: withdrawal", "history");
  }

  void expectNoDrawdown(LabNode leader) {
    await("A read of the account", () -> metric(leader, DRAWDOWN).isPresent());
    double percent = metric(leader, DRAWDOWN).orElseThrow();
    if (percent > 1) {
      throw new LabException(
          "Node %s measures a drawdown of %s %%".formatted(leader.id(), percent));
    }
    narrator.say("Node " + leader.id() + " measures from the new mark.");
  }

  /** Before a node is lost: its Alertmanager misses the command, and learns it from the other. */
  void silenceNodeDown(MonitoringPair pair, LabNode away) {
    narrator.chapter("The owner silences NodeDown while one Alertmanager is away");
    says(1, "heartbeat", "alerts", "silence", "Watchdog", "--for", "1h");
    says(1, "did you mean 'NodeDown'", "alerts", "silence", "NodeDwn", "--for", "1h");
    pair.killAlertmanager(away);
    says(
        3,
        away.id() + ": not changed",
        "alerts",
        "silence",
        "NodeDown",
        "--for",
        "2h",
        "--node",
        away.id());
    says(0, "silences on " + away.id() + " are not known", "status");
    pair.restartAlertmanager(away);
    String shown = "NodeDown with node=~\"%s|\" is silenced until".formatted(away.id());
    await(
        "The silence on both nodes",
        () -> {
          String status = cluster.commandLine().run(COMMAND_LIMIT, "status").output();
          return status.contains(shown) && !status.contains("not known");
        });
    says(0, shown, "status");
  }

  /** After a node was lost for the second time. */
  void unsilenceNodeDown(MonitoringPair pair, StandInTelegram telegram, LabNode survivor) {
    narrator.chapter("The lost node is reported only when the silence has ended");
    await(
        "An alert that both Alertmanagers hold back",
        () -> cluster.nodes().stream().allMatch(node -> pair.holdsBack(node, "NodeDown")));
    if (telegram.count("CRITICAL NodeDown") != 1) {
      throw new LabException("A silenced alert was sent: " + telegram.messages());
    }
    // The takeover follows from the loss, and only an alert that is sent may hold it back.
    var _ = telegram.await(LIMIT, "WARNING TakeoverHappened", "Node " + survivor.id() + " took");
    says(0, "has ended", "alerts", "unsilence", "NodeDown");
    await("The message", () -> telegram.count("CRITICAL NodeDown") > 1);
    narrator.say("Now the message came.");
  }

  private void says(int exitCode, String words, String... arguments) {
    String output = operator.types(exitCode, COMMAND_LIMIT, arguments).output();
    if (!output.contains(words)) {
      throw new LabException("The answer lacks \"" + words + "\": " + output.strip());
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(LIMIT, PAUSE, condition)) {
      throw new LabException(what + " did not come within " + LIMIT.toSeconds() + " s");
    }
  }

  private static Optional<Double> metric(LabNode node, String name) {
    return Probe.read(node.host(), node.endpoints().http(), "/metrics").stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(name + "{"))
        .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst();
  }
}
