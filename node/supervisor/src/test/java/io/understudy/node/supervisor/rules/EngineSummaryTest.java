package io.understudy.node.supervisor.rules;

import static io.understudy.node.supervisor.rules.Containers.ours;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the containers of a project to its status. */
final class EngineSummaryTest {
  private static final Container TRADER = ours("trader", "running", 0);

  private static List<Part> parts(String restart, Container... containers) {
    List<String> migrate = List.of("migrate");
    Plan plan =
        new Plan(
            List.of("migrate", "trader"),
            restart.equals("no") ? migrate : List.of(),
            restart.equals("always") ? migrate : List.of(),
            List.of(),
            Map.of("trader", migrate));
    return ContainerParts.of(List.of(containers), plan, List.of());
  }

  private static String status(List<Part> parts, String... excused) {
    return AnswerLines.format(EngineSummary.of(parts, Restarts.NONE, Set.of(excused), false));
  }

  @ParameterizedTest
  @CsvSource({
    "no, exited, 3, false, running failing: migrate has ended with status 3",
    "no, exited, 0, false, running",
    "on-failure, exited, 0, false, running",
    "on-failure, exited, 3, true, running failing: migrate has ended with status 3",
    "always, exited, 0, true, running failing: migrate has ended with status 0",
    "no, created, 0, true, running failing: migrate has not started"
  })
  void aContainerIsRestartedOnlyIfItsOwnerWouldRestartIt(
      String restart, String status, int exitCode, boolean restarted, String answer) {
    List<Part> parts = parts(restart, TRADER, ours("migrate", status, exitCode));

    assertThat(status(parts)).isEqualTo(answer);
    assertThat(Part.any(parts, Part.State.DOWN)).isEqualTo(restarted);
  }

  @Test
  void aServiceThatItsOwnersDeploymentTakesAwayIsNoFailure() {
    List<Part> parts = parts("always", ours("migrate", "running", 0));

    assertThat(status(parts)).isEqualTo("running failing: trader has not started");
    assertThat(status(parts, "trader")).isEqualTo("starting trader has not started");
  }

  @Test
  void anEngineWhoseTraderWasMadeByHandDoesNotCountAsRunning() {
    List<Part> parts =
        parts("always", ours("migrate", "running", 0), Containers.byHand("trader", Containers.NOW));

    assertThat(status(parts))
        .isEqualTo("starting failing: trader was made by hand, so the node replaces it");
  }

  @Test
  void aReplacementWaitsForAJobOfTheOwners() {
    assertThat(ContainerParts.servesOwnersJob(List.of(TRADER, Containers.job("migrate")))).isTrue();
    assertThat(
            ContainerParts.servesOwnersJob(
                List.of(TRADER, Containers.byHand("migrate", Containers.NOW))))
        .isFalse();
  }

  @Test
  void aServiceThatWaitsForAFailedJobNamesIt() {
    assertThat(status(parts("no", ours("migrate", "exited", 1), ours("trader", "created", 0))))
        .isEqualTo(
            "starting failing: trader has not started, because migrate has ended with status 1");
  }

  private static Container inspected(String service, String status, String health, boolean job) {
    String shown =
        """
        {"State": {"Status": "%s", "Health": {"Status": "%s"}}, "Config": {"Labels":
          {"com.docker.compose.service": "%s", "com.docker.compose.oneoff": "%s"}}}
        """
            .formatted(status, health, service, job);
    return Container.parse(
        Json.parse(shown).orElseThrow(), Declaration.parse("live", "run=/run/live"), _ -> false);
  }

  @Test
  void onlyTheHealthChecksOfRunningServicesCount() {
    List<Container> containers =
        List.of(
            inspected("web", "running", "healthy", false),
            inspected("db", "running", "healthy", false),
            inspected("db", "running", "healthy", false),
            inspected("feed", "running", "starting", false),
            inspected("trader", "running", "unhealthy", false),
            inspected("migrate", "exited", "unhealthy", false),
            inspected("report", "running", "unhealthy", true),
            ours("backup", "running", 0));

    assertThat(EngineSummary.checks(containers))
        .isEqualTo(new RunStatus.Checks(List.of("db", "web"), List.of("feed"), List.of("trader")));
  }
}
