package io.understudy.node.supervisor.installed;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import com.google.common.io.Resources;
import io.understudy.bundle.cluster.Timings;
import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.node.supervisor.played.PlayedHost;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** For tests that know root's agents only by their lines, and by what then runs on the host. */
abstract class AgentOnPlayedHost {
  static final String ENGINE_AGENT = "live";
  static final String GATEWAY_AGENT = "live.gateway";

  static final String TRADER = "trader";
  static final String DATABASE = "database";
  static final String COMPOSE =
      "container-network: br-engine, engine: {compose: /opt/engine/compose.yaml}";

  /** The keys of a gateway that shares its compose project with the engine. */
  static final String SHARED_PROJECT =
      COMPOSE + ", driver: external, external: {compose: /opt/engine/compose.yaml}";

  PlayedHost host;
  Duration sessionTimeout = Timings.DEFAULT.sessionTimeout();

  /** A timeout alone does not say whether the agent was slow, or has given up. */
  @RegisterExtension
  final TestExecutionExceptionHandler journalOfFailure =
      (_, failure) -> {
        failure.addSuppressed(new AssertionError("The agents' journal:\n" + host.journal()));
        throw failure;
      };

  @BeforeEach
  void makeHost(@TempDir Path root) throws IOException {
    host = new PlayedHost(root);
  }

  @AfterEach
  void endHost() throws IOException {
    host.close();
  }

  void install(String keys) throws IOException {
    host.install(SupervisorFiles.render(host.path(""), keys, sessionTimeout));
  }

  /** Sets a value of that agent's declaration that no cluster file could. */
  void declare(String agent, String key, long value) throws IOException {
    host.run(
        "sed -i 's/^%s=.*/%1$s=%d/' etc/understudy/engine-%s.conf".formatted(key, value, agent));
  }

  AgentUnit startEngine(String keys) throws IOException {
    install(keys);
    AgentUnit control = host.connect(ENGINE_AGENT);
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    return control;
  }

  static void startGateway(AgentUnit control) {
    control.send("start 7 clean\nhold 600000");
    assertThat(control.answer()).isEqualTo("ok");
    assertThat(control.answer()).isEqualTo("ok");
  }

  /** Returns when the gateway of the installed bundle has logged in. */
  AgentUnit logInGateway() throws IOException {
    AgentUnit control = host.connect(GATEWAY_AGENT);
    startGateway(control);
    control.awaitLook("running");
    await("the login").until(() -> !host.sessions().isEmpty());
    return control;
  }

  /**
   * Compares the whole file with its tags and types. Only layout and the order of keys may differ.
   */
  void assertOverrideIs(String name) throws IOException {
    String expected =
        Resources.toString(
            Resources.getResource("io/understudy/node/supervisor/overrides/" + name + ".yaml"),
            UTF_8);
    assertThat(nodesOf(host.compose.override().replace(host.path("").toString(), "")))
        .containsExactlyInAnyOrderElementsOf(nodesOf(expected));
  }

  private static List<String> nodesOf(String yaml) {
    return nodesOf("", new Yaml().compose(new StringReader(yaml))).toList();
  }

  private static Stream<String> nodesOf(String path, Node node) {
    Stream<String> content =
        switch (node) {
          case ScalarNode scalar -> Stream.of(path + " = " + scalar.getValue());
          case SequenceNode list ->
              Streams.mapWithIndex(
                      list.getValue().stream(), (item, at) -> nodesOf(path + "/" + at, item))
                  .flatMap(lines -> lines);
          case MappingNode map ->
              map.getValue().stream()
                  .flatMap(pair ->
                      nodesOf(
                          path + "/" + ((ScalarNode) pair.getKeyNode()).getValue(),
                          pair.getValueNode()));
          default -> throw new AssertionError(node);
        };
    return Stream.concat(Stream.of(path + " is " + node.getTag()), content);
  }
}
