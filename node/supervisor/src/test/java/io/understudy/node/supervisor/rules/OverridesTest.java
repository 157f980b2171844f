package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bundle's tests compare whole files. These are the cases that their project lacks. */
final class OverridesTest {
  private static Project project(String service) {
    return new Project(
        Json.parse("{\"services\": {\"a\": " + service + "}}").orElseThrow(), "engine", true);
  }

  @Test
  void theGatewayKeepsItsDeclaredPortsOfThisHostAndGetsTheSuppliedVariables() {
    Declaration declared =
        Declaration.parse(
            "live.gateway",
            """
            published=10.77.0.1:5000
            api_port=4003
            other_ports=6080
            supplied='TWS_MASTER_CLIENT_ID=10007'
            """);
    Project project =
        project(
            """
            {"ports": [{"target": 4003}, {"target": 6080}, {"target": 5900, "host_ip": "192.0.2.77"}]}\
            """);

    assertThat(new Overrides().gateway(declared, project, List.of("192.0.2.1")).text())
        .contains("\"ports\": !override [{\"target\":6080},\"10.77.0.1:5000:4003\"]")
        .contains("\"TWS_MASTER_CLIENT_ID\":\"10007\"");
  }

  @Test
  void onlyValuesThatDependOnTheEnginesVariablesAreRepeatedForTheOwner() {
    Project environment =
        project("{\"environment\": {\"IB_HOST\": \"10.77.0.1\", \"PASSWORD\": \"hunter2\"}}");
    Project withoutEngineVariables =
        project("{\"environment\": {\"IB_HOST\": \"\", \"PASSWORD\": \"hunter2\"}}");
    Overrides overrides =
        new Overrides()
            .engine(
                Declaration.parse("live", ""),
                Resolution.of(environment, environment, ""),
                EngineEnvironment.NONE,
                List.of());

    assertThat(overrides.carry(environment, environment)).isFalse();
    assertThat(overrides.carry(environment, withoutEngineVariables)).isTrue();
    assertThat(overrides.text()).contains("\"IB_HOST\":\"10.77.0.1\"").doesNotContain("hunter2");
  }
}
