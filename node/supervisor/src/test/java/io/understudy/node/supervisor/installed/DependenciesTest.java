package io.understudy.node.supervisor.installed;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;

/** The conditions of {@code depends_on} hold for a first start, and not for a restart. */
@SystemTier
final class DependenciesTest extends AgentOnPlayedHost {
  private static final String MIGRATION = "migrate";
  private static final String DASHBOARD = "dashboard";

  private AgentUnit takeOverWithoutDashboard(int statusOfMigration) throws IOException {
    host.compose.edit(
        project -> project.withObject("/services/dashboard").put("restart", "always"));
    host.compose.addJobOfTrader(MIGRATION, statusOfMigration);
    install(SHARED_PROJECT);
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("leave 1700000000 " + DASHBOARD)).isEqualTo("ok");
    assertThat(control.ask("start 7 unclean")).isEqualTo("ok");
    return control;
  }

  @IndependentTest
  void aTraderWaitsForItsMigrationAlsoBesideAStoppedService() throws IOException {
    AgentUnit control = takeOverWithoutDashboard(1);
    control.awaitLook(
        "running failing: trader has not started, because migrate has ended with status 1.*");
    await("a second run of the migration")
        .until(() -> !control.look().isEmpty() && host.docker.container(MIGRATION).starts() > 1);
    assertThat(host.docker.container(TRADER).starts()).isZero();

    host.compose.addJobOfTrader(MIGRATION, 0);
    control.awaitLook("running recovering: .*");
    assertThat(host.docker.running()).containsExactlyInAnyOrder(DATABASE, TRADER);
  }

  @IndependentTest
  void aRestartAfterACrashRepeatsNoJob() throws IOException {
    AgentUnit control = takeOverWithoutDashboard(0);
    control.awaitLook("running \\[Stopped .*");
    var _ = host.compose.takeUps();

    host.docker.container(TRADER).crash();
    control.awaitLook("running recovering: trader has ended with status 1 .*");
    assertThat(host.compose.takeUps()).containsExactly("up --no-deps trader");
    assertThat(host.docker.container(MIGRATION).starts()).isOne();
  }
}
