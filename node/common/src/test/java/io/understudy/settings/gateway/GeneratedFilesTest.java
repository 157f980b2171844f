package io.understudy.settings.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The schema, the samples and the manual's tables say what {@link GatewayKeys} says. */
final class GeneratedFilesTest {
  static final Path ROOT = Path.of("../..");
  private static final Path CLUSTER =
      ROOT.resolve("controller/bundle/src/main/resources/io/understudy/bundle/cluster");
  static final Path SCHEMA = CLUSTER.resolve("cluster.schema.json");
  static final Path DAEMON_SAMPLE =
      ROOT.resolve("node/daemon/src/main/config/understudyd.sample.yaml");
  private static final String REWRITE = "mvn test -pl node/common -Dkeys.rewrite=true";

  @Test
  void theSchemaIsCurrent() throws IOException {
    expect(SCHEMA, Schema.into(Files.readString(SCHEMA)));
  }

  @Test
  void theSampleOfAClusterIsCurrent() throws IOException {
    expectSample(CLUSTER.resolve("cluster.sample.yaml"), Dialect.CLUSTER);
  }

  @Test
  void theSampleOfADaemonIsCurrent() throws IOException {
    expectSample(DAEMON_SAMPLE, Dialect.DAEMON);
  }

  @Test
  void theTablesOfKeysAreCurrent() throws IOException {
    expectTables("docs/reference/cluster-file.md", KeyTables.ofTheClusterFile());
  }

  @Test
  void theTableOfDerivedKeysIsCurrent() throws IOException {
    expectTables("docs/reference/daemon.md", KeyTables.ofDerivedKeys());
  }

  private static void expectSample(Path file, Dialect dialect) throws IOException {
    expectPart(
        file,
        "    # The keys of this gateway are generated.\n",
        "\n    # End of the generated keys.\n",
        Sample.of(dialect));
  }

  private static void expectTables(String page, String tables) throws IOException {
    expectPart(ROOT.resolve(page), "<!-- keys:begin -->\n", "<!-- keys:end -->\n", tables);
  }

  private static void expectPart(Path file, String begin, String end, String part)
      throws IOException {
    String text = Files.readString(file);
    assertThat(text).as(file.toString()).containsSubsequence(begin, end);
    expect(
        file,
        text.substring(0, text.indexOf(begin)) + begin + part + text.substring(text.indexOf(end)));
  }

  private static void expect(Path file, String text) throws IOException {
    if (Boolean.getBoolean("keys.rewrite")) {
      Files.writeString(file, text);
    }
    assertThat(file)
        .as("%s is stale; rewrite it with: %s", ROOT.relativize(file), REWRITE)
        .hasContent(text);
  }
}
