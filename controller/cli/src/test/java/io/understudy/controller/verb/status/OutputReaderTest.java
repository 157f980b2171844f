package io.understudy.controller.verb.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Main;
import io.understudy.controller.TlsNode;
import io.understudy.testing.SystemTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program as a process of its own, behind whose output somebody reads one line. */
@Timeout(60)
@SystemTier
final class OutputReaderTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"events --follow", "status --watch=1h"})
  void whatGoesOnForEverEndsWithItsReader(String command) throws Exception {
    FakeControlPlane node = new FakeControlPlane(Clusters.serving());
    node.history.add(Clusters.entry(9, "live", "Ceded", "", "one"));
    try (TlsNode server = new TlsNode(folder, node, TlsNode.Flaw.NONE)) {
      Process process = start(command, server.config());
      try {
        BufferedReader head = process.inputReader(UTF_8);
        assertThat(head.readLine()).isNotEmpty();
        // From now on nothing happens any more, so nothing is written either.
        assertThat(node.watchers.poll(30, TimeUnit.SECONDS)).isNotNull();
        head.close();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("ends").isTrue();
        assertThat(process.exitValue()).isZero();
      } finally {
        process.destroyForcibly().waitFor();
      }
    }
  }

  private static Process start(String command, Path config) throws IOException {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp"));
    words.add(System.getProperty("java.class.path"));
    words.add(Main.class.getName());
    words.addAll(List.of(command.split(" ", -1)));
    words.addAll(List.of("--config", config.toString()));
    return new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }
}
