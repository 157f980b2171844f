package io.understudy.node.supervisor.rules;

import static io.understudy.node.supervisor.rules.Containers.ours;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeployRulesTest {
  @Test
  void aDeploymentStartsNothingThatItsOwnerMayHaveStopped() {
    Json services =
        Json.parse(
                """
                {"services": {"db": {"restart": "always"}, "new": {}, "migrate": {}, "removed": {},
                  "trader": {"restart": "always"}, "signalled": {}}}
                """)
            .orElseThrow();
    Project project = new Project(services, "trading", true);
    List<Container> containers =
        List.of(
            ours("db", "running", 0),
            ours("migrate", "exited", 0),
            ours("trader", "exited", 0),
            ours("signalled", "exited", 143),
            ours("former", "running", 0));

    DeployRules.Changes changes =
        DeployRules.changes(Resolution.of(project, project, ""), containers, List.of("removed"));

    assertThat(changes.started()).containsExactly("db", "new", "migrate");
    assertThat(changes.created()).containsExactly("removed", "trader", "signalled");
    assertThat(changes.orphans()).map(Container::service).containsExactly("former");
  }

  @Test
  void itLeavesAProjectThatIsDownAndAGatewayThatDoesNotRun() {
    Declaration gateway = Declaration.parse("live.gateway", "");

    assertThat(DeployRules.runs(Declaration.parse("live", ""), List.of())).isFalse();
    assertThat(DeployRules.runs(gateway, List.of(ours("gateway", "exited", 0)))).isFalse();
    assertThat(DeployRules.runs(gateway, List.of(ours("gateway", "running", 0)))).isTrue();
  }

  @Test
  void itRepeatsAJobThatHasFailed() {
    Json services =
        Json.parse(
                """
                {"services": {"once": {"restart": "no"}, "awaited": {},
                  "trader": {"depends_on": {"awaited": {"condition": "service_completed_successfully"}}}}}
                """)
            .orElseThrow();
    Project project = new Project(services, "trading", true);
    List<Container> failed = List.of(ours("once", "exited", 1), ours("awaited", "exited", 1));

    assertThat(
            DeployRules.changes(Resolution.of(project, project, ""), failed, List.of()).started())
        .containsExactly("once", "awaited", "trader");
  }
}
