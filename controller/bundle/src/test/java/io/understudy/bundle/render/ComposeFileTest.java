package io.understudy.bundle.render;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

class ComposeFileTest {
  @TempDir private Path folder;

  private static Map<String, Map<String, Object>> services(String compose) {
    Map<String, Map<String, Map<String, Object>>> file = new Yaml().load(compose);
    return requireNonNull(file.get("services"));
  }

  private static Map<String, Map<String, Object>> on(Host host) {
    return services(Rendered.bundle(host).compose());
  }

  @Test
  void aHostHasTheContainersOfItsRole() {
    assertThat(on(Clusters.ALPHA)).containsOnlyKeys("tunnel", "zookeeper", "node");
    assertThat(on(Clusters.GAMMA)).containsOnlyKeys("tunnel", "zookeeper");
    assertThat(on(Clusters.DESK)).containsOnlyKeys("tunnel", "understudy");
    assertThat(on(Clusters.ENGINE)).containsOnlyKeys("tunnel");
  }

  @Test
  void aNodeHasTheLimitsOfItsUnitAndTimeToLogOut() {
    assertThat(on(Clusters.ALPHA).get("node"))
        .containsEntry("mem_limit", "2048m")
        .containsEntry("pids_limit", 1280)
        .containsEntry("stop_grace_period", "57s")
        .containsEntry("network_mode", "host");
    assertThat(
            Rendered.file(
                Rendered.bundle(Clusters.ALPHA), "/etc/systemd/system/understudyd.service"))
        .contains(
            "MemoryMax=2048M\n", "TasksMax=1280\n", "CPUWeight=1000\n", "TimeoutStopSec=22500ms\n");
  }

  @Test
  void aServerHasTheLimitsOfItsUnit() {
    assertThat(on(Clusters.GAMMA).get("zookeeper"))
        .containsEntry("mem_limit", "512m")
        .containsEntry("pids_limit", 256);
    assertThat(
            Rendered.file(
                Rendered.bundle(Clusters.GAMMA),
                "/etc/systemd/system/understudy-zookeeper.service"))
        .contains("MemoryMax=512M\n", "TasksMax=256\n", "CPUWeight=1000\n");
  }

  @Test
  void togetherEachHostKeepsItsAddressAndARelayIsPublishedOncePerNode() throws Exception {
    String compose = together();
    Map<String, Map<String, Object>> services = services(compose);
    assertThat(services)
        .containsOnlyKeys(
            "alpha_network",
            "alpha_zookeeper",
            "alpha_node",
            "beta_network",
            "beta_zookeeper",
            "beta_node",
            "gamma_network",
            "gamma_zookeeper",
            "understudy");
    assertThat(services.get("alpha_network"))
        .containsEntry("networks", Map.of("tunnel", Map.of("ipv4_address", "10.77.0.1")))
        .containsEntry("ports", List.of("127.0.0.1:4001:4001", "127.0.0.1:4002:4002"));
    assertThat(services.get("beta_network"))
        .containsEntry("ports", List.of("127.0.0.1:14001:4001", "127.0.0.1:14002:4002"));
    assertThat(services.get("beta_node"))
        .as("nodes stop before any server, because a logout is recorded there")
        .containsEntry(
            "depends_on", List.of("alpha_zookeeper", "beta_zookeeper", "gamma_zookeeper"))
        .containsEntry("network_mode", "service:beta_network");
    assertThat(compose).contains("[{subnet: 10.77.0.0/24, gateway: 10.77.0.254}]");
  }

  @Test
  void aNodeSeesTheFolderOfItsPositionsFile() throws Exception {
    assertThat(together())
        .contains("\"/var/lib/understudy/positions:/var/lib/understudy/positions:ro\"");
  }

  @Test
  void everyContainerHasTimeToStop() throws Exception {
    assertThat(services(together()))
        .allSatisfy((name, service) -> {
          if (!name.equals("understudy")) {
            assertThat(service).containsKey("stop_grace_period");
          }
        });
  }

  @Test
  void noContainerCanGainRights() throws Exception {
    assertThat(services(together()))
        .allSatisfy((name, service) -> {
          if (!name.equals("understudy")) {
            assertThat(service)
                .containsEntry("cap_drop", List.of("ALL"))
                .containsEntry("security_opt", List.of("no-new-privileges"))
                .containsEntry("read_only", true);
          }
        });
  }

  private String together() throws BundleException, IOException {
    BundleWriter.writeTogether(
        folder, Clusters.MAIN, Renderer.render(Clusters.MAIN, Materials.STEADY, ""));
    return Files.readString(folder.resolve("compose.yaml"));
  }
}
