package io.understudy.node.supervisor.rules;

import static io.understudy.node.supervisor.rules.Containers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.model.Container;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerStopsTest {
  private static final StopEvent STOP = new StopEvent("trader", "trader-id", NOW, 1, 0);

  @ParameterizedTest
  @CsvSource({
    "a plain stop, exited, 1, true, STOP",
    "a stop and a removal, gone, 1, true, STOP",
    "a restart, running, 1, true, RESTART",
    "a restart of Docker, exited, 2, true, SHUTDOWN",
    "a shutdown, exited, 1, false, SHUTDOWN"
  })
  void onlyALaterListingMakesAStopTheOwners(
      String what, String status, long stream, boolean settled, StopEvent.Verdict verdict) {
    List<Container> listing =
        status.equals("gone") ? List.of() : List.of(Containers.ours("trader", status, 0));
    assertThat(STOP.judge(listing, stream, settled)).as(what).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "a replacement that was interrupted, -10, RESTART",
    "a new version for a service that stays stopped, 1, STOP",
    "what a replacement has left long ago, -600, STOP"
  })
  void aNewContainerCountsIfItWasMadeJustBeforeTheStop(
      String what, long seconds, StopEvent.Verdict verdict) {
    List<Container> listing = List.of(Containers.createdAt("trader", NOW.plusSeconds(seconds)));
    assertThat(STOP.judge(listing, 1, true)).as(what).isEqualTo(verdict);
  }

  @Test
  void aStartThatIsNewerThanTheRecordEndsItsStop() {
    OwnerStops stops =
        OwnerStops.NONE
            .start("trader", NOW.plusSeconds(1))
            .start("web", NOW.minusSeconds(1))
            .begin(List.of("trader", "web", "database"), NOW);

    assertThat(stops.report(7))
        .isEqualTo(new RunStatus.Stopped(7, NOW, List.of("database", "web")));
  }
}
