package io.understudy.settings.gateway;

import static io.understudy.settings.gateway.GeneratedFilesTest.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No message or page tells an operator about a key that {@code cluster.yaml} refuses, unless it
 * says that the key belongs to {@code understudyd.yaml}.
 */
final class NamedKeysTest {
  /** The manual of understudyd.yaml, and a class that writes such a file for itself. */
  private static final Set<String> ABOUT_THE_DAEMON =
      Set.of(
          "docs/reference/daemon.md",
          "node/daemon/src/main/java/io/understudy/node/rehearsal/DaemonRehearsal.java");

  /** Comments and characters are matched so that the quotes in them start no string. */
  private static final Pattern JAVA_TOKEN =
      Pattern.compile(
          "(?s)//[^\\n]*+|/\\*.*?\\*/|'(?:\\\\.|[^'])++'|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\]++)*+\"");

  private static final Pattern SHELL_MESSAGE = Pattern.compile("\\b(?:echo|fail|wrong) .*");

  private static final Pattern WORD =
      Pattern.compile("(?<![\\w./$-])[a-z][\\w%-]*+(?:\\.[\\w%-]++)*+");
  private static final Pattern FILE_NAME =
      Pattern.compile(".*\\.(md|json|csv|crt|key|txt|html|proto|service|timer)");
  private static final Pattern GATEWAY = Pattern.compile("^gateways\\.[^.]+\\.");
  private static final List<String> SECTIONS =
      GatewayKeys.below("").stream().filter(Key::isSection).map(key -> key.path() + ".").toList();

  private final Set<String> accepted = new HashSet<>();
  private final Set<String> refused = new HashSet<>();

  @BeforeEach
  void learnTheKeys() throws IOException {
    JsonNode schema = new ObjectMapper().readTree(GeneratedFilesTest.SCHEMA.toFile());
    schema
        .path("properties")
        .properties()
        .forEach(section ->
            section
                .getValue()
                .path("properties")
                .fieldNames()
                .forEachRemaining(name -> accepted.add(section.getKey() + "." + name)));
    for (Key<?> key : GatewayKeys.all()) {
      if (key.acceptedIn(Dialect.CLUSTER)) {
        accepted.add(key.path());
      } else {
        refuse(key.path(), key.name());
      }
    }
    String sample = Files.readString(GeneratedFilesTest.DAEMON_SAMPLE);
    String section = "";
    for (MatchResult key :
        Pattern.compile("(?m)^(?:# )?( *)(?:# )?([a-z-]+):(?= |$)")
            .matcher(sample.substring(0, sample.indexOf("\ngateways:")))
            .results()
            .toList()) {
      if (key.group(1).isEmpty()) {
        section = key.group(2);
        refuse(section);
      } else if (!accepted.contains(section + "." + key.group(2))
          && !FILE_NAME.matcher("." + key.group(2)).matches()) {
        refused.add(section + "." + key.group(2));
      }
    }
  }

  /** A name without dot or hyphen, like {@code key}, is also an ordinary word. */
  private void refuse(String... names) {
    Stream.of(names).filter(name -> name.matches(".*[.-].*")).forEach(refused::add);
  }

  private boolean isRefused(String word) {
    String path = GATEWAY.matcher(word).replaceFirst("");
    boolean inSection = SECTIONS.stream().anyMatch(path::startsWith);
    return refused.contains(path)
        || (inSection
            && !accepted.contains(path)
            && !path.startsWith(GatewayKeys.TOLERANCE.path() + ".")
            && !FILE_NAME.matcher(path).matches());
  }

  /** The parts of a file that an operator may get to read. */
  private static Stream<String> passages(String file, String text) {
    if (file.endsWith(".java")) {
      return JAVA_TOKEN
          .matcher(text)
          .results()
          .map(MatchResult::group)
          // A single word is a key that the code reads or writes.
          .filter(token -> token.startsWith("\"") && !token.matches("\"[a-z-]*\""));
    }
    return file.endsWith(".sh")
        ? SHELL_MESSAGE.matcher(text).results().map(MatchResult::group)
        : Splitter.onPattern("\\n\\n|\\n(?=[|-] )").splitToStream(text);
  }

  private List<String> refusedIn(String file, String text) {
    return passages(file, text)
        .filter(passage -> !passage.contains("understudyd.yaml"))
        .flatMap(passage -> WORD.matcher(passage).results())
        .map(MatchResult::group)
        .filter(this::isRefused)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node/daemon/src/main",
        "node/core/src/main",
        "node/copier/src/main",
        "node/undertaker/src/main",
        "controller/cli/src/main",
        "controller/bundle/src/main",
        "docs",
        "runbooks",
        "README.md",
        "controller/README.md"
      })
  void nothingNamesARefusedKey(String folder) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(ROOT.resolve(folder))) {
      files =
          all.filter(file -> file.toString().matches(".*\\.(java|md|sh|yml|html)"))
              .sorted()
              .toList();
    }
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      String name = ROOT.relativize(file).toString();
      if (!ABOUT_THE_DAEMON.contains(name)) {
        refusedIn(name, Files.readString(file)).forEach(key -> found.add(name + ": " + key));
      }
    }

    assertThat(files).isNotEmpty();
    assertThat(found)
        .as(
            "cluster.yaml refuses these keys; in a message use Dialect.name, in a page name understudyd.yaml too")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          A.java | fail("choose another gateways.%s.relay.listen"); | gateways.%s.relay.listen
          A.java | x('"', "another" + " web-api.listen-port.");     | web-api.listen-port
          A.java | say("correct client-portal.selector");           | client-portal.selector
          a.sh   | wg show listen-port; fail "set relay.listen"      | relay.listen
          a.md   | Set `listen-port` and `web-api.key`.             | listen-port web-api.key
          a.md   | Raise `coordination.session-timeout`.            | coordination.session-timeout
          """)
  void aRefusedKeyIsFound(String file, String text, String keys) {
    assertThat(String.join(" ", refusedIn(file, text))).isEqualTo(keys);
  }

  @Test
  void acceptedKeysFilesAndCommentsAreNot() {
    assertThat(refusedIn("A.java", "// \"a relay.listen\"\nsay(\"fix client-portal.selectors\");"))
        .isEmpty();
    assertThat(
            refusedIn(
                "a.md",
                "`timings.tick`, [it](web-api.md), `relay.key`\n\n`listen-port` in `understudyd.yaml`"))
        .isEmpty();
  }
}
