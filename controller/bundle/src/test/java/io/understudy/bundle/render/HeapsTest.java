package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.SystemTier;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The heaps that the start scripts derive from the rendered units. */
@SystemTier
final class HeapsTest {
  private static final String LIMIT = "\nEnvironment=UNDERSTUDY_MEMORY_MIB=";

  @Test
  void aServersHeapAndBuffersLeaveRoomForTheJvm() {
    for (ClusterFile cluster : List.of(Clusters.ONE_GATEWAY_WITH_ALERTS, Clusters.MAIN)) {
      String unit = unit(cluster, ZooKeeperUnit.NAME);
      String options = options("zookeeper", after(LIMIT, unit));

      assertThat(
              after("MemoryMax=", unit)
                  - after("-Xmx", options)
                  - after("MaxDirectMemorySize=", options))
          .isBetween(64, 96);
    }
  }

  @Test
  void withoutAUnitAProgramHasTheHeapOfAClusterWithOneGateway() {
    ClusterFile cluster = Clusters.ONE_GATEWAY_WITH_ALERTS;

    assertThat(options("zookeeper", ""))
        .isEqualTo(options("zookeeper", after(LIMIT, unit(cluster, ZooKeeperUnit.NAME))));
    assertThat(options("daemon", ""))
        .isEqualTo(options("daemon", after(LIMIT, unit(cluster, NodeUnit.NAME))));
  }

  private static String unit(ClusterFile cluster, String name) {
    return Rendered.file(
        Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), "/etc/systemd/system/" + name);
  }

  private static String options(String program, Object limit) {
    String script = ". ../../node/bin/memory.sh; fit_memory $0; echo \"${memory_options[@]}\"";
    String options =
        Tool.run("env", "UNDERSTUDY_MEMORY_MIB=" + limit, "bash", "-c", script, program).output();
    assertThat(options).contains("-Xmx");
    return options;
  }

  private static int after(String label, String text) {
    return Integer.parseInt(
        Pattern.compile(label + "(\\d+)")
            .matcher(text)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }
}
