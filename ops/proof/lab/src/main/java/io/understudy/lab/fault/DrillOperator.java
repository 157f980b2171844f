package io.understudy.lab.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.DrillOutage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An operator who drills, with the real command line. What the drill says of itself is held against
 * what the lab's own trading clients saw; what the broker saw is judged at the end of the scenario.
 */
final class DrillOperator {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** Each poll is a command, thus a JVM of its own. */
  private static final Duration POLL_PAUSE = Duration.ofSeconds(2);

  private static final int PASSED = 0;
  private static final int FAILED = 3;
  private static final JsonMapper JSON = new JsonMapper();

  private final ScenarioWorld world;
  private final Expectations expectations;

  DrillOperator(ScenarioWorld world, Expectations expectations) {
    this.world = world;
    this.expectations = expectations;
  }

  /**
   * It passes, comes back, and both sides measure the same. Only the nodes measure with IB Gateway,
   * whose API the drill's client does not speak.
   */
  void passes(String kind) {
    LabNode origin = world.hosts().awaitService();
    long begun = System.nanoTime();
    JsonNode report = run(kind, PASSED);
    expect(report.path("verdict").path("passed").asBoolean(), "The report says that it failed");
    Duration seen = world.clients().longestPause(begun);
    String outage =
        world.cluster().settings().drivers().getFirst() == Driver.CLIENT_PORTAL
            ? "longest outage "
                + Narrator.seconds(DrillOutage.confirmed(report, seen))
                + " (the lab's clients: "
                + Narrator.seconds(seen)
                + ")"
            : "longest outage for the lab's clients " + Narrator.seconds(seen);
    expectBack(origin);
    expectations.note(
        "drill %s passed, recovery %s, %s"
            .formatted(
                kind,
                Narrator.seconds(DrillOutage.seconds(report.path("verdict").path("recovery"))),
                outage));
  }

  /** It misses an impossible objective, and the cluster is as whole as after any other drill. */
  void missed(String kind, Duration objective) {
    LabNode origin = world.hosts().awaitService();
    JsonNode report = run(kind, FAILED, "--rto", objective.toSeconds() + "s");
    expect(
        !report.path("verdict").path("passed").asBoolean(true), "The report says that it passed");
    expectBack(origin);
    expectations.note(
        "drill "
            + kind
            + " failed as it should: "
            + report.path("verdict").path("sentence").asText());
  }

  /** It is ended by an operator as soon as it is recorded. */
  void aborted(String kind) {
    abort(kind, _ -> {});
  }

  /** It is ended by an operator when another node leads already and does not serve yet. */
  void abortedMidway(String kind) {
    abort(kind, this::awaitOtherLeader);
  }

  private void awaitOtherLeader(LabNode origin) {
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "That another node than " + origin.id() + " leads, and does not serve",
                view ->
                    view.leader()
                        .filter(leader -> !leader.equals(origin.id()) && !view.serves(leader))
                        .isPresent());
  }

  /**
   * The expected positions are wrong until the abort is recorded. So no new leader serves, with any
   * driver, and the drill is still under way however slowly the command starts.
   */
  private void abort(String kind, Consumer<LabNode> awaitMoment) {
    LabNode origin = world.hosts().awaitService();
    Path books = world.cluster().expectedPositions();
    var _ = PrivateFiles.write(books, LabPositions.expected(LabPositions.expectedShares() + 1));
    try {
      begin(kind);
      awaitMoment.accept(origin);
      var _ =
          world
              .operator()
              .types(PASSED, Waiting.PATIENCE, "drill", "abort", "--reason", "fault lab", "--yes");
    } finally {
      var _ = PrivateFiles.write(books, LabPositions.expected());
    }
    String stage = awaitEnd();
    expect(stage.equals("DRILL_STAGE_ABORTED"), "The drill ended as " + stage);
    expectBack(origin);
    expectations.note(
        "drill " + kind + " aborted, then " + world.hosts().awaitService().id() + " serves");
  }

  /** Its operator disconnects; the cluster completes it all the same. */
  void disconnected(String kind) {
    LabNode origin = world.hosts().awaitService();
    LabProcess operator =
        world
            .cluster()
            .processes()
            .start(
                "the operator who drills",
                world.cluster().commandLine().command(words(kind)),
                world.cluster().directory().resolve("operator.log"));
    boolean begun =
        Waiting.until(Waiting.PATIENCE, () -> latest().filter(d -> !ended(d)).isPresent());
    expect(begun, "The drill did not begin" + operator.last());
    operator.kill();
    String stage = awaitEnd();
    expect(stage.equals("DRILL_STAGE_PASSED"), "The drill ended as " + stage);
    expectBack(origin);
  }

  void nothingCut() {
    for (LabNode node : world.cluster().nodes()) {
      expect(world.cuts(node.id()) == 0, "The tunnel of " + node.id() + " was cut");
    }
  }

  private void begin(String kind) {
    var _ = world.operator().types(PASSED, Waiting.PATIENCE, words(kind, "--no-wait"));
  }

  private JsonNode run(String kind, int status, String... options) {
    var _ = world.operator().types(status, LIMIT, words(kind, options));
    try (Stream<Path> files = Files.list(reports())) {
      Path file =
          files
              .filter(each -> each.toString().endsWith(kind + ".json"))
              .max(Path::compareTo)
              .orElseThrow(() -> new LabException("The drill left no report"));
      return JSON.readTree(Files.readString(file));
    } catch (IOException e) {
      throw new LabException("Cannot read the report of the drill", e);
    }
  }

  private String[] words(String kind, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "drill",
                "run",
                "--kind",
                kind,
                // In the lab every takeover is recent.
                "--overrule",
                "RECENT_TAKEOVER",
                "--report",
                reports().toString(),
                "--reason",
                "fault lab",
                "--yes"));
    words.addAll(List.of(options));
    return words.toArray(String[]::new);
  }

  private Path reports() {
    return world.cluster().directory().resolve("drills");
  }

  private String awaitEnd() {
    boolean ended =
        Waiting.until(LIMIT, POLL_PAUSE, () -> latest().filter(DrillOperator::ended).isPresent());
    expect(ended, "The drill did not end");
    return latest().orElseThrow().path("stage").asText();
  }

  private Optional<JsonNode> latest() {
    CommandLine.Ran ran =
        world.cluster().commandLine().run(Waiting.PATIENCE, "drill", "list", "-o", "json");
    if (ran.exitCode() != PASSED) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(JSON.readTree(ran.output()).path("drills").get(0));
    } catch (IOException e) {
      throw new LabException("The list of drills is not JSON: " + ran.output(), e);
    }
  }

  private static boolean ended(JsonNode drill) {
    return ImmutableList.of("DRILL_STAGE_PASSED", "DRILL_STAGE_FAILED", "DRILL_STAGE_ABORTED")
        .contains(drill.path("stage").asText());
  }

  private void expectBack(LabNode origin) {
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "That " + origin.id() + " serves again after the drill",
                view -> view.serves(origin.id()));
  }

  private static void expect(boolean holds, String otherwise) {
    if (!holds) {
      throw new LabException(otherwise);
    }
  }
}
