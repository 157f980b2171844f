package io.understudy.node.supervisor.rules;

import static io.understudy.node.supervisor.rules.Containers.NOW;
import static io.understudy.node.supervisor.rules.Containers.byHand;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.OwnerCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerRulesTest {
  private static DownWatch.Gone goneAt(long millis) {
    return new DownWatch.Gone(
        Duration.ofMillis(millis),
        new OwnerAction(OwnerAction.Kind.DOWN, 7, NOW.plusMillis(millis)));
  }

  @ParameterizedTest
  @CsvSource({
    "down, 599, 3600, true",
    "down, 600, 3600, false",
    "stop, 59, 3600, true",
    "rm, 60, 3600, false",
    "up, 30, 29, true",
    "up, 30, 31, false",
    "up, 3600, 59, true",
    "up, 3600, 61, false",
    "logs, 1, 0, false"
  })
  void aCommandIsBusyOnlyWhileItMayBeChangingTheProject(
      String verb, int age, int containersAge, boolean busy) {
    OwnerCommand command = new OwnerCommand(verb, List.of(), Duration.ofSeconds(age), true);
    List<Container> listing = List.of(byHand("trader", NOW.minusSeconds(containersAge)));

    assertThat(OwnerRules.isBusy(List.of(command), listing, NOW)).isEqualTo(busy);
  }

  @ParameterizedTest
  @CsvSource({
    "--build, 30, true",
    "--build, 3600, false",
    "--no-deps, 3600, false",
    "-d, 3600, true",
    "--detach, 3600, true",
    "--wait, 3600, true"
  })
  void anUpThatStaysAttachedDoesNotMakeTheNodesOwnStartsADeployment(
      String option, int age, boolean busy) {
    OwnerCommand up = new OwnerCommand("up", List.of(option), Duration.ofSeconds(age), false);
    List<Container> listing = List.of(Containers.oursSince("trader", NOW.minusSeconds(5)));

    assertThat(OwnerRules.isBusy(List.of(up), listing, NOW)).isEqualTo(busy);
  }

  @ParameterizedTest
  @CsvSource({
    "running, 5, true",
    "degraded, 5, true",
    "stopping, 9999, false",
    "starting, 600, false",
    "starting, 601, true"
  })
  void neitherABootNorAShutdownIsADecision(String system, int uptime, boolean deliberate) {
    assertThat(OwnerRules.isDeliberate(system, Duration.ofSeconds(uptime))).isEqualTo(deliberate);
  }

  @Test
  void aProjectIsDownOnceItHasBeenGoneForThreeSeconds() {
    DownWatch gone =
        DownWatch.present(true).vanished(goneAt(0), true).vanished(goneAt(2_999), true);

    assertThat(gone.down()).isEmpty();
    assertThat(gone.vanished(goneAt(3_000), true).down()).contains(goneAt(0).down());
    assertThat(gone.vanished(goneAt(3_000), false).down()).isEmpty();
    assertThat(gone.notGone().vanished(goneAt(3_000), true).down()).isEmpty();
  }

  @Test
  void onlyAWholeUpCountsFromItsFirstServiceThatFollowsTheLeader() {
    List<String> services = List.of("proxy", "database", "trader");
    Container proxy = byHand("proxy", NOW.minusSeconds(99));
    Container database = byHand("database", NOW.minusSeconds(5));

    assertThat(
            OwnerRules.upAt(
                List.of(proxy, database, Containers.job("trader")), services, _ -> true))
        .isEmpty();
    assertThat(
            OwnerRules.upAt(
                List.of(proxy, database, byHand("trader", NOW)), services, not("proxy"::equals)))
        .contains(NOW.minusSeconds(5));
  }
}
