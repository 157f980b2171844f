package io.understudy.node.input;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.testing.RealDaemon;
import io.understudy.testing.SystemTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class GrowingDaemonTest {
  private static final String NOTICE = "Found that the cluster grows";

  @Test
  void aSingleNodesDaemonNoticesThatItsFileAllowsOtherNodes(@TempDir Path folder) throws Exception {
    List<String> coordination = List.of("connect: 127.0.0.1:1", "start-timeout: 5m", "alone: true");
    try (RealDaemon daemon = RealDaemon.start(folder, coordination, Map.of())) {
      awaitLine(daemon, "Configured ");
      assertThat(daemon.log()).doesNotContain(NOTICE);

      Path file = folder.resolve("understudyd.yaml");
      Files.writeString(file, Files.readString(file).replace("alone: true", ""));

      awaitLine(daemon, NOTICE);
    }
  }

  private static void awaitLine(RealDaemon daemon, String text) {
    await(text)
        .atMost(RealDaemon.START_MAX)
        .timeoutMessage(daemon::log)
        .until(() -> daemon.log().contains(text));
  }
}
