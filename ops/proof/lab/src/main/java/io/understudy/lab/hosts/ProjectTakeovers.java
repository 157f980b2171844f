package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import io.understudy.lab.hosts.ProjectFigures.Column;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Times a compose project's way from its last order to the first one after a new login, with a
 * cluster and on its twin. Docker and the broker say when each step has ended.
 */
record ProjectTakeovers(KeptGateway stack, ProjectFigures figures, Column column) {
  private static final Duration POLL = Duration.ofMillis(100);

  /**
   * The gateway's script passes no signal on. So the twin asks IB Gateway itself, as a node does,
   * and does not wait ten seconds for Docker's kill.
   */
  private static final String TWINS_STOP =
      """
      cd %s
      docker compose stop $(docker compose config --services | grep -vx ib-gateway)
      pkill -f 'desktop[.]LoginTool'
      while pgrep -f 'desktop[.]LoginTool'; do sleep 0.05; done
      docker stop -t 0 %s
      """
          .formatted(KeptGateway.HOME, KeptGateway.GATEWAY);

  /** On the first machine, while it has no cluster. */
  void restartTwin() {
    DebianHost twin = stack.day().first();
    KeptGateway.awaitNextCode();
    int logins = logins().size();
    var _ = twin.shell(TWINS_STOP);
    stack.project().compose("up -d --no-deps ib-gateway");
    require(Waiting.until(FirstDay.LIMIT, POLL, () -> logins().size() > logins), "No login");
    stack.project().compose("up -d");
    addSwitchover(twin, twin);
  }

  void switchOver() {
    DebianHost from = stack.leader();
    KeptGateway.awaitNextCode();
    var _ =
        stack
            .day()
            .operatorOn(from)
            .types(0, FirstDay.LIMIT, "failover", "--reason", "bench", "--yes");
    addSwitchover(from, stack.world().other(from));
  }

  void loseLeader() {
    DebianHost to = stack.world().other(stack.leader());
    Recorders.awaitInStep(stack.leader());
    stack.day().terminal().close();
    var _ = stack.powerCut();
    List<Instant> marks = marksOfStart(to);
    add(ProjectFigures.LOST, marks.getFirst(), marks.getLast());
    addStart("lost host", "detection, claim and start of the gateway's container", marks);
  }

  private void addSwitchover(DebianHost from, DebianHost to) {
    List<Instant> marks = marksOfStart(to);
    add(ProjectFigures.GAP, marks.getFirst(), marks.getLast());
    Instant stopped = container(from, KeptGateway.GATEWAY, "FinishedAt");
    add(ProjectFigures.STOP, marks.getFirst(), stopped);
    marks.set(0, stopped);
    addStart("switchover", "handover and start of the gateway's container", marks);
  }

  /** From the last order before the gateway's start to the first one after it. */
  private List<Instant> marksOfStart(DebianHost node) {
    Instant gateway = container(node, KeptGateway.GATEWAY, "StartedAt");
    Instant first =
        stack.awaitOrder("the new gateway", each -> each.sent().isAfter(gateway)).sent();
    return new ArrayList<>(
        List.of(
            stack.traded().reverse().stream()
                .map(TraderOrder::sent)
                .filter(gateway::isAfter)
                .findFirst()
                .orElseThrow(),
            gateway,
            Instant.parse(Iterables.getLast(logins()).path("at").asText()),
            container(node, "algo-trader-db-1", "StartedAt"),
            container(node, KeptGateway.ENGINE, "StartedAt"),
            first));
  }

  private void addStart(String kind, String firstStep, List<Instant> marks) {
    List<String> steps =
        List.of(
            firstStep,
            "the gateway's own start and login",
            "verification, comparison and start of the database",
            "its health check and start of the trader",
            "the trader's first order");
    for (int i = 0; i < steps.size(); i++) {
      add("%s: %d. %s".formatted(kind, i + 2, steps.get(i)), marks.get(i), marks.get(i + 1));
    }
  }

  private void add(String row, Instant from, Instant to) {
    figures.add(row, column, Duration.between(from, to));
  }

  private JsonNode logins() {
    return stack.world().broker().report().path("loginList");
  }

  private static Instant container(DebianHost node, String name, String moment) {
    return Instant.parse(node.says("docker", "inspect", "-f", "{{.State." + moment + "}}", name));
  }
}
