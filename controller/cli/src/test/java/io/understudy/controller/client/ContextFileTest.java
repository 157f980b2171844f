package io.understudy.controller.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ContextFileTest {
  @TempDir private Path folder;

  @Test
  void theOptionGoesBeforeTheVariableAndThatBeforeTheUsersFolder() {
    Path home = Path.of("/home/ann");
    assertThat(ContextFile.locate(Optional.empty(), Map.of(), home))
        .isEqualTo(Path.of("/home/ann/.config/understudy/config.yaml"));
    assertThat(ContextFile.locate(Optional.empty(), Map.of("XDG_CONFIG_HOME", "/x"), home))
        .isEqualTo(Path.of("/x/understudy/config.yaml"));
    Map<String, String> named = Map.of("XDG_CONFIG_HOME", "/x", "UNDERSTUDY_CONFIG", "/y.yaml");
    assertThat(ContextFile.locate(Optional.empty(), named, home)).isEqualTo(Path.of("/y.yaml"));
    assertThat(ContextFile.locate(Optional.of(Path.of("z.yaml")), named, home))
        .isEqualTo(Path.of("z.yaml"));
  }

  @Test
  void allMistakesAreReportedAtOnceWithTheNearestKnownKeys() throws IOException {
    Path file =
        write(
            """
            current-contxt: demo
            contexts:
              demo:
                endpoints: [nowhere]
                certficate: a.crt
                key: [7]
            """);
    assertThatThrownBy(() -> ContextFile.read(file))
        .isInstanceOf(Failure.class)
        .hasMessage(
            file
                + ": current-contxt (line 1): unknown key (did you mean 'current-context'?);"
                + " contexts.demo.authority (line 3): missing (expected: a text);"
                + " contexts.demo.endpoints[0] (line 4): nowhere (expected: host:port);"
                + " contexts.demo.certficate (line 5): unknown key (did you mean 'certificate'?);"
                + " contexts.demo.key (line 6): a list (expected: a text)");
  }

  @Test
  void contextsMayShareValuesThroughAliasesAndMergeKeys() throws IOException {
    Path file =
        write(
            """
            contexts:
              one: &shared {endpoints: ['a:1'], certificate: &pem a.pem, key: *pem, authority: ca}
              two:
                <<: *shared
                endpoints: ['b:2']
            """);

    assertThat(ContextFile.read(file).require("two"))
        .isEqualTo(new Contexts.Settings(List.of("b:2"), "a.pem", "a.pem", "ca"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# nothing yet\n", "---\n", "\uFEFFcontexts: {}\r\n"})
  void aFileMayHaveNoContexts(String text) throws IOException {
    assertThat(ContextFile.read(write(text)).byName()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'contexts: {}\ncontexts: {}' | contexts (line 2): appears twice (first on line 1)",
        "'contexts:\n\tdemo: {}' | line 2: not valid YAML: while scanning for the next token, found character",
        "'a: b: c' | line 1: not valid YAML: mapping values are not allowed here",
        "'a:\u00A0b\n"
            + "c: d' | line 2: not valid YAML: mapping values are not allowed here; line 1 contains a no-break space"
      })
  void aMistakeInTheYamlIsNamedWithItsLineAndCause(String text, String cause) throws IOException {
    Path file = write(text.translateEscapes());

    assertThatThrownBy(() -> ContextFile.read(file)).hasMessageStartingWith(file + ": " + cause);
  }

  @Test
  void aHugeFileIsNotRead() throws IOException {
    Path file = folder.resolve("config.yaml");
    try (RandomAccessFile huge = new RandomAccessFile(file.toFile(), "rw")) {
      huge.setLength(100L << 20);
    }

    assertThatThrownBy(() -> ContextFile.read(file))
        .isInstanceOf(Failure.class)
        .hasMessage(file + ": larger than 1 MiB (expected: a file of contexts)");
  }

  @Test
  void pathsMayBeginWithTheUsersFolder() throws IOException {
    Path file =
        write(
            "contexts: {demo: {endpoints: ['a:1'], certificate: ~/a.crt, key: b~/a.key, authority:"
                + " '~ca'}}");

    Context demo = ContextFile.read(file).select(Optional.of("demo"));

    assertThat(demo.certificate()).isEqualTo(Path.of(System.getProperty("user.home"), "a.crt"));
    assertThat(demo.key()).isEqualTo(folder.resolve("b~/a.key"));
    assertThat(demo.authority()).isEqualTo(folder.resolve("~ca"));
  }

  @Test
  void whereABundleBroughtAFileItIsNamed() throws IOException {
    assertThat(ContextFile.remedy(folder.resolve("none"))).startsWith("create it with");
    Path ready = folder.resolve("anna/config.yaml");
    Files.createDirectories(folder.resolve("anna"));
    Files.createFile(ready);
    assertThat(ContextFile.remedy(folder)).contains("--config " + ready);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1, 2]", "a: b: c", "contexts: {}\ncontexts: {}", "current-context: x"})
  void whatIsNotAFileOfContextsIsRefusedInOneLine(String text) throws IOException {
    Path file = write(text);
    assertThatThrownBy(() -> ContextFile.read(file))
        .isInstanceOf(Failure.class)
        .hasMessageStartingWith(file + ": ")
        .satisfies(failure -> assertThat(failure.getMessage()).doesNotContain("\n"));
  }

  @Test
  void aFileThatIsNoTextIsNamedAsSuch() throws IOException {
    Path file = Files.write(folder.resolve("config.yaml"), new byte[] {'a', ':', (byte) 0xff});
    assertThatThrownBy(() -> ContextFile.read(file))
        .isInstanceOf(Failure.class)
        .hasMessageStartingWith(file + ": is not UTF-8 text; ");
  }

  @Test
  void aMissingFileSaysHowToMakeIt() {
    Path file = folder.resolve("none.yaml");
    assertThatThrownBy(() -> ContextFile.read(file))
        .hasMessageContaining("no such file; create it with `understudy config set-context");
  }

  @Test
  void whatWasWrittenIsReadBackAndIsPrivate() throws IOException {
    Path file = folder.resolve("new/config.yaml");
    Contexts contexts =
        new Contexts(
            file,
            Optional.of("demo"),
            Map.of("demo", new Contexts.Settings(List.of("[::1]:7"), "a.crt", "/a.key", "ca")));
    ContextFile.write(contexts);
    assertThat(ContextFile.read(file)).isEqualTo(contexts);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    Context demo = contexts.select(Optional.empty());
    assertThat(demo.endpoints()).containsExactly(new Endpoint("::1", 7));
    assertThat(demo.certificate()).isEqualTo(folder.resolve("new/a.crt"));
    assertThat(demo.key()).isEqualTo(Path.of("/a.key"));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1:7000, 10.0.0.1, 7000",
    "a.example:1, a.example, 1",
    "[fd00::1]:65535, fd00::1, 65535"
  })
  void endpointsAreHostAndPort(String text, String host, int port) {
    assertThat(Endpoint.parse(text)).contains(new Endpoint(host, port));
    assertThat(Endpoint.parse(text).orElseThrow()).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "a:", ":7", "a:0", "a:65536", "a:7x", "fd00::1:7", " :7"})
  void anythingElseIsNoEndpoint(String text) {
    assertThat(Endpoint.parse(text)).isEmpty();
  }

  private Path write(String text) throws IOException {
    return Files.writeString(folder.resolve("config.yaml"), text);
  }

  @Test
  void anInstalledFileIsUsedWhenItIsClearWhoseItIs() throws Exception {
    Path own = folder.resolve("own.yaml");
    Path installed = folder.resolve("operators");
    Path anna = Files.createDirectories(installed.resolve("anna")).resolve("config.yaml");
    Files.createFile(anna);
    assertThat(ContextFile.orInstalled(own, Map.of(), installed)).isEqualTo(anna);
    assertThat(ContextFile.orInstalled(own, Map.of("UNDERSTUDY_CONFIG", "x"), installed))
        .isEqualTo(own);

    Files.createFile(Files.createDirectories(installed.resolve("ben")).resolve("config.yaml"));
    assertThat(ContextFile.orInstalled(own, Map.of("USER", "root"), installed)).isEqualTo(own);
    Map<String, String> sudo = Map.of("USER", "root", "SUDO_USER", "anna");
    assertThat(ContextFile.orInstalled(own, sudo, installed)).isEqualTo(anna);

    Files.createFile(own);
    assertThat(ContextFile.orInstalled(own, sudo, installed)).isEqualTo(own);
  }
}
