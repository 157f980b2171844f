package io.understudy.lab.fault;

import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.OptionalLong;

/** An operator's halt, and whether it holds. */
final class Halting {
  private static final String REASON = "stay stopped";

  /** For an answer that was on its way when the gate shut. */
  private static final Duration LAST_ANSWER = Duration.ofMillis(500);

  /** A gate that is going to open does so within this time after its node serves. */
  private static final Duration WATCHED = Duration.ofSeconds(8);

  private final ScenarioWorld world;
  private OptionalLong doneAt = OptionalLong.empty();

  Halting(ScenarioWorld world) {
    this.world = world;
  }

  void halt() {
    var _ = world.operator().types(0, Waiting.PATIENCE, "halt", "--reason", REASON, "--yes");
    doneAt = OptionalLong.of(System.nanoTime() + LAST_ANSWER.toNanos());
  }

  /** A node is logged in and could trade, but nothing has passed since the halt. */
  void expectToHold() {
    long since = doneAt.orElseThrow(() -> new LabException("There was no halt before"));
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "A leader that is logged in",
                view ->
                    view.leader()
                        .flatMap(view::cell)
                        .filter(cell -> cell.phase().equals("SERVING"))
                        .isPresent());
    Waiting.pause(WATCHED);
    for (LabNode node : world.cluster().nodes()) {
      if (world.clients().at(node).firstAfter(since).isPresent()) {
        throw new LabException("A trading client was answered through " + node.id());
      }
    }
    String history = world.operator().types(0, Waiting.PATIENCE, "history").output();
    if (history.lines().filter(line -> line.contains("halt: " + REASON)).count() != 1) {
      throw new LabException("The history does not have the halt exactly once: " + history);
    }
  }
}
