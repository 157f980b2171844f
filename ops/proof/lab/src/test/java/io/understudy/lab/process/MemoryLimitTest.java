package io.understudy.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.CoordinationProgram;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The heap that the JVM gets from each start script. */
@SystemTier
final class MemoryLimitTest {
  @ParameterizedTest
  @CsvSource({
    "understudyd, 1024, '', 256",
    "understudyd, 384, -Xmx512m, 512",
    "understudy-zookeeper, 512, '', 368",
    "understudy-zookeeper, 320, -Xmx100m, 100",
    "understudy-copier, '', '', 512",
    "understudy-copier, 256, '', 128"
  })
  void theHeapFollowsTheLimitUnlessTheUserSetsIt(
      String script, String limit, String own, int heap) {
    assertThat(start(script, limit, own).output())
        .contains("-XX:MaxHeapSize=" + (heap << 20) + " ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1G", "255", "0512", "16385"})
  void anUnusableLimitIsRefused(String limit) {
    Finished start = start("understudyd", limit, "");

    assertThat(start.exitCode()).isEqualTo(1);
    assertThat(start.output()).contains("UNDERSTUDY_MEMORY_MIB is \"" + limit + "\"; set it to");
  }

  /**
   * The writes of REST orders without a cOID. TLS and three servers take much longer, and are in
   * {@code ZooKeeperEnsembleTest}.
   */
  @Test
  void garbageDoesNotTakeAServerBeyondItsLimit(@TempDir Path directory) throws Exception {
    int port = FreePorts.next();
    Path config =
        PrivateFiles.write(
            directory.resolve("zoo.cfg"),
            """
            dataDir=%s
            clientPort=%d
            clientPortAddress=127.0.0.1
            serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
            admin.enableServer=false
            forceSync=no
            """
                .formatted(directory, port));
    ImmutableList<String> command =
        JavaCommand.script(
            Installation.find().coordinationServer(),
            "UNDERSTUDY_MEMORY_MIB",
            ImmutableList.of("320"),
            config.toString());
    try (LabProcesses processes = new LabProcesses();
        CuratorFramework client = CoordinationProgram.connect("127.0.0.1:" + port)) {
      LabProcess server = processes.start("the server", command, directory.resolve("server.log"));
      server.awaitReady(Waiting.PATIENCE, client.getZookeeperClient()::isConnected);

      for (int order = 0; order < 2_000; order++) {
        client
            .transaction()
            .forOperations(client.transactionOp().setData().forPath("/", new byte[70_000]));
      }

      assertThat(server.residentKilobytesMax() / 1024).isBetween(100L, 320L);
    }
  }

  private static Finished start(String script, String limit, String own) {
    return Finished.run(
        Waiting.PATIENCE,
        script,
        List.of(
            "env",
            "JAVA_HOME=" + System.getProperty("java.home"),
            "JAVA_TOOL_OPTIONS=-XX:+PrintCommandLineFlags",
            "UNDERSTUDY_MEMORY_MIB=" + limit,
            "UNDERSTUDYD_JAVA_OPTIONS=--dry-run " + own,
            "UNDERSTUDY_ZOOKEEPER_JAVA_OPTIONS=--dry-run " + own,
            Installation.find().root().resolve("node/bin/" + script).toString(),
            "/dev/null"));
  }
}
