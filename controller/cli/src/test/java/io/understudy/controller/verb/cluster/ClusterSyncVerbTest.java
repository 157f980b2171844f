package io.understudy.controller.verb.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.controller.Harness;
import io.understudy.controller.apply.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Its questions, with played nodes. ProjectSyncTest runs the real steps. */
final class ClusterSyncVerbTest {
  private final List<String> steps = new ArrayList<>();
  private final List<String> reached = new ArrayList<>();
  @TempDir private Path top;
  private Harness harness;
  private String plan = "Replace\t./.env\n";
  private String installedCluster = "main";

  @BeforeEach
  void start() throws IOException {
    harness = new Harness(top);
    Files.writeString(
        top.resolve("cluster.yaml"),
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        hosts:
          a: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
          b: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
          c: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
        gateways:
          live: {driver: external, mode: live, relay-port: 4001, external: {compose: /opt/t/compose.yaml}}
        operators:
          anna: {role: operator, host: a}
        """);
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private void sync(String... options) throws InterruptedException {
    ClusterSyncVerb verb =
        new ClusterSyncVerb(harness.root(), (_, host) -> Optional.of(new Played(host.id())));
    new CommandLine(verb)
        .parseArgs(
            Stream.concat(Stream.of("--file=" + top.resolve("cluster.yaml")), Stream.of(options))
                .toArray(String[]::new));
    assertThat(verb.call()).isZero();
  }

  @Test
  void nothingIsCopiedBeforeThePlanIsConfirmedAndNoWitnessIsReached() throws Exception {
    assertThatThrownBy(() -> sync("--from=c")).hasMessageContaining("one of a, b");
    assertThatThrownBy(() -> sync("--from=a")).hasMessageContaining("add --yes");
    sync("--from=a", "--yes", "--dry-run");
    assertThat(harness.printed()).contains("b, in /opt/t: replace .env", "Dry run");
    assertThat(steps).containsOnly("a describe", "b plan");

    sync("--from=a", "--yes");

    assertThat(steps).endsWith("b receive", "b place", "a report", "b report", "b check");
    assertThat(reached).containsOnly("a", "b");
  }

  @Test
  void theLeaderIsChangedOnlyByItsName() throws Exception {
    plan += "Runs\t/opt/t/compose.yaml\n";
    harness.terminal.types("y", "b");
    assertThatThrownBy(() -> sync("--from=a")).hasMessageContaining("does not match");
    assertThat(steps).containsOnly("a describe", "b plan");

    sync("--from=a");
    assertThat(steps).endsWith("b place running", "a report", "b report", "b check");

    steps.clear();
    sync("--from=a", "--yes");
    assertThat(steps).as("a script answers as for failover").contains("b place running");
  }

  @Test
  void aMachineOfAnotherClusterIsRefused() {
    installedCluster = "second";
    assertThatThrownBy(() -> sync("--from=a", "--yes")).hasMessageContaining("another machine");
    assertThat(steps).isEmpty();
  }

  private final class Played implements Shell {
    private final String host;

    Played(String host) {
      this.host = host;
      reached.add(host);
    }

    @Override
    public Reply run(String script, Duration limit, Input input, Consumer<String> lines) {
      return new Reply(
          0, "{\"cluster\": \"%s\", \"host\": \"%s\"}".formatted(installedCluster, host));
    }

    @Override
    public Reply copy(String script, Input input, OutputStream output) {
      String step = script.replaceFirst("(?s).* live.gateway sync ", "").strip();
      steps.add(host + " " + step);
      try {
        Map<String, String> answers = Map.of("describe", "file\t./.env\n", "plan", plan);
        output.write(answers.getOrDefault(step, "").getBytes(UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return new Reply(0, "");
    }

    @Override
    public void close() {}
  }
}
