package io.understudy.node.supervisor.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.core.StageTable.Trigger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StageTableTest {
  private static final String BEGIN = "<!-- stages:begin -->\n";
  private static final String END = "<!-- stages:end -->";

  @ParameterizedTest
  @EnumSource(names = {"STOP", "DAEMON_GONE", "HOLD_EXPIRED", "RELEASED"})
  void eachOfTheseEndsTheNodesRunInEveryStage(Trigger trigger) {
    assertThat(Stream.of(Stage.values()).filter(stage -> stage.hasRun() && stage != Stage.ORPHANED))
        .allSatisfy(stage -> assertThat(StageTable.next(stage, trigger)).contains(Stage.STOPPING));
  }

  @Test
  void aStopOfARunEndsOnlyWhenItsEndWasSeen() {
    assertThat(Stream.of(Trigger.values()))
        .filteredOn(trigger ->
            StageTable.next(Stage.STOPPING, trigger).orElse(Stage.STOPPING) != Stage.STOPPING)
        .containsExactly(Trigger.END_SEEN);
  }

  @Test
  void theArchitectureShowsTheTable() throws IOException {
    Map<String, List<String>> arrows = new LinkedHashMap<>();
    for (Stage from : Stage.values()) {
      for (Trigger trigger : Trigger.values()) {
        StageTable.next(from, trigger)
            .ifPresent(to ->
                arrows
                    .computeIfAbsent(from + " --> " + to, _ -> new ArrayList<>())
                    .add(trigger.name()));
      }
    }
    StringBuilder diagram =
        new StringBuilder(
            "```mermaid\nstateDiagram-v2\n    [*] --> IDLE\n    [*] --> ORPHANED: a run is on record\n");
    arrows.forEach((arrow, triggers) ->
        diagram.append("    %s: %s\n".formatted(arrow, String.join(", ", triggers))));

    assertThat(Path.of("../../ARCHITECTURE.md"))
        .content()
        .contains(BEGIN + diagram + "```\n" + END);
  }
}
