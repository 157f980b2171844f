package io.understudy.bundle.render;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the names to the rule of {@link NftablesRules}, in the sources of all that make rules. */
class NftablesNamesTest {
  private static final Path ROOT = Path.of("../..");
  private static final List<String> FOLDERS =
      List.of(
          "controller/bundle/src/main",
          "ops/image",
          "ops/lib",
          "ops/packages",
          "ops/proof/lab/src/main");

  private static final String FAMILY = "(?:inet|ip|ip6|bridge|netdev|arp)";
  private static final String OBJECT = "(?:chain|set|map|counter|quota|limit|flowtable)";
  private static final String NAME = "([a-zA-Z][\\w-]*)";

  /** A table, an object in a table's block, and an object that a command adds. */
  private static final List<Pattern> DECLARATIONS =
      Stream.of(
              "\\btable " + FAMILY + " " + NAME,
              "\\b" + OBJECT + " " + NAME + " *\\{",
              "\\b(?:add|create) " + OBJECT + " " + FAMILY + " \\S+ " + NAME)
          .map(Pattern::compile)
          .toList();

  @Test
  void everyNameButThatOfTheProductHasAnUnderscore() throws IOException {
    Set<String> names = new TreeSet<>();
    for (String folder : FOLDERS) {
      for (Path file : sources(ROOT.resolve(folder))) {
        names.addAll(names(Files.readString(file, ISO_8859_1)));
      }
    }

    assertThat(names).contains("understudy_gate", "from_peers", "cut_tunnels", "lab_cuts");
    assertThat(names).filteredOn(name -> !name.contains("_")).containsExactly("understudy");
  }

  @Test
  void eachFormOfADeclarationIsFound() {
    assertThat(names("table ip a { set b {}; chain c { counter } }; add counter ip a d"))
        .containsExactly("a", "b", "c", "d");
  }

  private static List<Path> sources(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file) && !file.toString().contains("node_modules"))
          .toList();
    }
  }

  private static List<String> names(String text) {
    return DECLARATIONS.stream()
        .flatMap(declaration -> declaration.matcher(text).results())
        .map(found -> found.group(1))
        .toList();
  }
}
