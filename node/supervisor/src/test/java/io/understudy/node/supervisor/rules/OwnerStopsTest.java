package io.understudy.node.supervisor.rules;

import static io.understudy.node.supervisor.rules.Containers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Container;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerStopsTest {
  private final OwnerStops stops = new OwnerStops();

  @ParameterizedTest
  @CsvSource({
    "a plain stop, exited, 1, true, false, true",
    "a stop and a removal, gone, 1, true, false, true",
    "a stop beside the node's Compose, exited, 1, true, true, true",
    "a replacement by the node, gone, 1, true, true, false",
    "a restart, running, 1, true, false, false",
    "a restart of Docker, exited, 2, true, false, false",
    "a shutdown, exited, 1, false, false, false"
  })
  void onlyALaterListingMakesAStopTheOwners(
      String what,
      String status,
      long stream,
      boolean deliberate,
      boolean duringOwnCommand,
      boolean stopped) {
    stops.suspect("trader", new OwnerStops.Suspicion("trader-id", NOW, 1, duringOwnCommand));
    assertThat(stops.services()).isEmpty();
    List<Container> listing =
        status.equals("gone") ? List.of() : List.of(Containers.ours("trader", status, 0));

    stops.confirm(stops.suspicions(), listing, stream, deliberate);

    assertThat(stops.services().contains("trader")).as(what).isEqualTo(stopped);
    assertThat(stops.isSuspected("trader")).isFalse();
  }

  @Test
  void aStartThatIsNewerThanTheRecordEndsItsStop() {
    stops.start("trader", NOW.plusSeconds(1));
    stops.start("web", NOW.minusSeconds(1));

    stops.begin(List.of("trader", "web", "database"), NOW);

    assertThat(stops.code(7)).isEqualTo(" [Stopped 7 " + NOW.getEpochSecond() + " database,web]");
  }
}
