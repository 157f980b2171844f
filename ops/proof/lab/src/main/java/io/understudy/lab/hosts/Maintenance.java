package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * One {@link Chore} on the first machine. Before {@code setup}, that machine is the twin without
 * Understudy. Its figures are kept in the lab's folder, and the leader must match them.
 */
final class Maintenance {
  private static final Duration LONGER_MAX = Duration.ofSeconds(15);

  /** So many orders must follow the last command, because a node may act some seconds after it. */
  private static final int STEADY_ORDERS = 10;

  private static final String PRELUDE =
      """
      cd /opt/trading || exit
      export DOCKER_BUILDKIT=0
      PG=$(echo /usr/lib/postgresql/*/bin)
      sql() { docker exec algo-trader-db-1 "$PG/psql" -h /tmp -Atc "$1"; }
      """;
  private static final String STARTS =
      "docker inspect -f '{{.Name}} {{.Id}} {{.State.StartedAt}}' $(docker ps -aq) | sort";

  /**
   * What came of a chore.
   *
   * @param facts one line, which must be the same on both
   * @param gap the longest time between two orders
   */
  private record Result(String facts, Duration gap) {
    String note() {
      return "%s; longest gap %s".formatted(facts, Narrator.seconds(gap));
    }
  }

  private final KeptGateway stack;
  private final Chore chore;
  private final DebianHost node;
  private final String column = "added_" + Instant.now().getEpochSecond();
  private final StringBuilder transcript = new StringBuilder();
  private final List<String> mistakes = new ArrayList<>();

  Maintenance(KeptGateway stack, Chore chore) {
    this.stack = stack;
    this.chore = chore;
    this.node = stack.day().first();
  }

  String onTwin() {
    require(!Files.exists(node.disk(FirstDay.FOLDER)), "After setup, this machine is no twin");
    return explained(() -> {
      stack.awaitOrders(node, Instant.now());
      Result result = carryOut();
      var _ = PrivateFiles.write(figures(), result.facts + "\n" + result.gap + "\n");
      require(mistakes.isEmpty(), String.join("; ", mistakes));
      return result.note();
    });
  }

  String onLeader() {
    return explained(() -> {
      stack.leadOnFirst();
      Result result = carryOut();
      Result twin = twin();
      check(result.facts.equals(twin.facts), "the leader differs from the twin");
      check(
          result.gap.compareTo(twin.gap.plus(LONGER_MAX)) <= 0,
          "its gap is over %d s longer than the twin's".formatted(LONGER_MAX.toSeconds()));
      require(
          mistakes.isEmpty(),
          "%s\nleader: %s\ntwin:   %s"
              .formatted(String.join("; ", mistakes), result.note(), twin.note()));
      KeptGateway.expectOverride(node);
      return "%s, and %s on the twin".formatted(result.note(), Narrator.seconds(twin.gap));
    });
  }

  private Result carryOut() {
    if (chore.restartsGateway()) {
      stack.awaitUnusedCode(node);
    }
    int version =
        chore.deploys() ? stack.project().nextVersion() : stack.lastOrder().orElseThrow().version();
    List<String> before = node.shell(STARTS).lines().toList();
    int logins = stack.day().scene().logins();
    Instant begun = stack.lastOrder().orElseThrow().sent();

    List<Integer> statuses = new ArrayList<>();
    for (String line : chore.lines()) {
      statuses.add(types(line).exitCode());
    }
    Instant ended = Instant.now();
    EngineCluster.await(
        STEADY_ORDERS + " orders after the last command",
        () -> stack.orders("engine-", ended).size() >= STEADY_ORDERS);

    List<TraderOrder> orders =
        stack.traded().stream().filter(order -> !order.sent().isBefore(begun)).toList();
    boolean whole = types(chore.dataCheck()).output().strip().equals("t");
    int jobs = stack.orders("job", begun).size();
    check(statuses.stream().allMatch(status -> status == 0), "a command has failed");
    check(whole, "the data are wrong");
    check(
        jobs == chore.jobs(),
        "jobs have placed %d orders, and not %d".formatted(jobs, chore.jobs()));
    check(orders.getLast().version() == version, "version %d does not trade".formatted(version));
    check(
        orders.stream().allMatch(order -> order.node().equals(node.id())),
        "another node has traded");
    judgeNumbers();
    return new Result(
        "statuses %s, data %s, %d logins, started %s"
            .formatted(
                statuses,
                whole ? "whole" : "wrong",
                stack.day().scene().logins() - logins,
                startedSince(before)),
        longestGap(orders));
  }

  private void judgeNumbers() {
    try {
      TraderOrder.judge(stack.traded());
    } catch (LabException e) {
      mistakes.add(String.valueOf(e.getMessage()));
    }
  }

  private List<String> startedSince(List<String> before) {
    return node.shell(STARTS)
        .lines()
        .filter(line -> !before.contains(line))
        .map(line -> line.replaceFirst("^/algo-trader-(\\S+)-1 .*", "$1"))
        .toList();
  }

  private static Duration longestGap(List<TraderOrder> orders) {
    Duration longest = Duration.ZERO;
    for (int i = 1; i < orders.size(); i++) {
      Duration gap = Duration.between(orders.get(i - 1).sent(), orders.get(i).sent());
      longest = gap.compareTo(longest) > 0 ? gap : longest;
    }
    return longest;
  }

  private void check(boolean holds, String otherwise) {
    if (!holds) {
      mistakes.add(otherwise);
    }
  }

  private Finished types(String line) {
    stack.day().scene().narrator().typed(line);
    transcript.append("%s $ %s\n".formatted(Instant.now(), line));
    Finished typed =
        node.run(
            HostsScene.SERVICE_LIMIT,
            "bash",
            "-o",
            "pipefail",
            "-c",
            PRELUDE + "COLUMN=" + column + "\n" + line);
    transcript.append(
        "%s[status %d after %s]\n"
            .formatted(typed.output(), typed.exitCode(), Narrator.seconds(typed.wall())));
    return typed;
  }

  /** A failure gets all that was typed. The stack is then brought up for the next step. */
  private String explained(Supplier<String> step) {
    try {
      return step.get();
    } catch (LabException e) {
      var _ = types("docker ps -a; docker compose logs --tail 5 engine ib-gateway db");
      if (Files.exists(node.disk(FirstDay.FOLDER))) {
        transcript.append(KeptGateway.status(node));
      }
      var _ = types("docker compose up -d");
      throw new LabException(e.getMessage() + "\n" + transcript, e);
    }
  }

  private Result twin() {
    try {
      List<String> lines = Files.readAllLines(figures());
      return new Result(lines.getFirst(), Duration.parse(lines.getLast()));
    } catch (IOException e) {
      throw new LabException("The twin has left no figures; the leader's mistakes: " + mistakes, e);
    }
  }

  private Path figures() {
    return PrivateFiles.directory(stack.world().folder().resolve("twin")).resolve(chore.step());
  }
}
