package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.rules.ComposeText.Include;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ComposeTextTest {
  @Test
  void aComposeFileNamesWhatComposeReadsAndNoOtherWord() {
    ComposeText text =
        ComposeText.of(
            """
            x-files: &files [shared.env]
            x-unused: [unused.env]
            include:
            - path: [db/compose.yaml, db/more.yaml]
              env_file: "db vars"
              project_directory: db/..
            - ${MORE:-more.yaml}
            services:
              a:
                env_file:  # comment.vars
                  - one.vars

                  - {path: "${STAGE}.env", required: false}
                command: |
                  run book.yaml [ it's
                  env_file: script.env
                develop: {watch: [{include: [watched.txt]}]}
                label_file: a.labels
              b: {env_file: [two.vars], extends: {file: base.yml, service: x}, command: main.py}
              c:
                extends: a
                env_file: *files
            """);

    assertThat(text.envFiles())
        .containsExactly("one.vars", "${STAGE}.env", "two.vars", "shared.env");
    assertThat(text.labelFiles()).containsExactly("a.labels");
    assertThat(text.extended()).containsExactly("base.yml");
    assertThat(text.includes())
        .containsExactly(
            new Include(
                List.of("db/compose.yaml", "db/more.yaml"), List.of("db vars"), List.of("db/..")),
            new Include(List.of("${MORE:-more.yaml}"), List.of(), List.of()));
    assertThat(text.namesWithVariables()).containsExactly("${STAGE}.env", "${MORE:-more.yaml}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "services:\n  a:\n    env_file: it's #1",
        "services:\r\n  a:\r\n    env_file:\r\n    - 'it''s'\r\n    image: a\r\n",
        "\uFEFFservices:\n  'a':\n    \"env_file\" : \"it's\"",
        "{\"services\":{\"a\":{\"command\":\"a # ], {\",\"env_file\":[\"it's\"]}}}",
        "services:\n  a:\n    env_file: [\n      it's,\n    ]\n    image: a",
        "services:\n  a:\n    env_file: !override\n      - required: true\n        path: it's",
        "services:\n  a:\n    env_file: >-\n      it's\n",
        "x-a: &a\n  env_file: it's\nservices:\n  a:\n    <<: *a\n    image: a",
        "x-a: &a {env_file: it's}\nx-b: &b {env_file: b}\nservices: {a: {<<: [*a, *b]}}",
        "x-a: &a {env_file: a}\nservices:\n  a:\n    <<: *a\n    env_file: it's",
        "x-a:\n- &a it's\n- b\nservices:\n  a: &service\n    env_file: [*a]",
        "---\nservices: {a: {env_file: it's}}\n---\nservices: {b: {image: b}}"
      })
  void eachWayToWriteANameGivesThatName(String file) {
    assertThat(ComposeText.of(file).envFiles()).containsExactly("it's");
  }

  @Test
  void aTextThatIsNoYamlNamesNothing() {
    for (String file :
        List.of("", "[".repeat(9_000), "- ".repeat(9_000), "\"a\\\"".repeat(9_000))) {
      assertThat(ComposeText.of(file))
          .isEqualTo(new ComposeText(List.of(), List.of(), List.of(), List.of()));
    }
  }
}
