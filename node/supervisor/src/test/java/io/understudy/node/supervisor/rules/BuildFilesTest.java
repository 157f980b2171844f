package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Dockerfiles, their ignore files and compose files name. */
final class BuildFilesTest {
  @ParameterizedTest
  @CsvSource({
    "temp?, tempa, true",
    "temp?, a/tempa, false",
    "*/temp*, a/temporary/b, true",
    "**/*.go, main.go, true",
    "**/*.go, a/b/main.go, true",
    "**.tmp, a/b.tmp, true",
    "/a/./b/, a/b/c, true",
    "a/**, a/b/c, true",
    "[a-c].txt, b.txt, true",
    "[^a-c].txt, b.txt, false",
    "a+b(, a+b(, true",
    "*.md;!README*.md, README-1.md, false",
    "*.md;!README*.md;README-1.md, README-1.md, true",
    "*;! src, src/a, false",
    "'#a; b ', b, true",
    "'#a; b ', #a, false"
  })
  void anIgnoreFileMatchesAsInDocker(String lines, String path, boolean ignored) {
    String text = "\u00ef\u00bb\u00bf" + lines.replace(";", "\r\n");
    assertThat(new PathPatterns(PathPatterns.inIgnoreFile(text)).matches(path)).isEqualTo(ignored);
  }

  @Test
  void aDockerfileNamesItsSources() {
    String text =
        """
        FROM python AS base
        # COPY secret /
        copy --chown=1:1 ./a.txt \\
          # a comment

          src/ /app/
        ADD ["with space", "/b"]
        COPY --from=base /usr /usr
        RUN --mount=type=cache,target=/c --mount=type=bind,source=uv.lock,target=uv.lock uv sync
        """;
    for (String each : new String[] {text, text.replace("\n", "\r\n")}) {
      assertThat(Dockerfile.sources(each)).containsExactly("a.txt", "src", "with space", "uv.lock");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "COPY . .",
        "COPY * /",
        "COPY $DIR /",
        "RUN --mount=target=. make",
        "# escape=`\nCOPY a /"
      })
  void inDoubtABuildTakesEverything(String text) {
    assertThat(Dockerfile.sources(text)).isEqualTo(Dockerfile.EVERYTHING);
  }
}
