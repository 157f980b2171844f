package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ComposeCallsTest {
  private static final Path HOME = Path.of("/home/anna");
  private static final ComposeCalls CALLS =
      new ComposeCalls(HOME.resolve("bot"), HOME, HOME.resolve("bot/paper")::equals);

  private static boolean fails(String line) {
    return CALLS.failsIn("0 9 * * * " + line, HOME, List.of());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker compose --project-directory /home/anna/bot exec trader report",
        "/usr/bin/docker compose --ansi never --project-directory=bot logs -f trader",
        "docker-compose --env-file \"$HOME/bot/.env\" ps",
        "cd ~/bot/scripts && docker compose exec trader report",
        "sh -c 'cd bot; cd scripts; docker compose ps'",
        "set -a; . ~/bot/.env; docker compose ps"
      })
  void aCallThatReadsTheLineFromAnotherFolderFails(String line) {
    assertThat(fails(line)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cd /home/anna/bot/ && docker compose exec trader report",
        "cd bot && docker compose --project-directory /home/anna/bot ps",
        "docker compose -f bot/compose.yaml --env-file bot/.env ps",
        "docker compose --project-directory bot --env-file other.env ps",
        "cd ~/bot2 && docker compose ps",
        "cd ~/bot/paper && docker compose ps",
        "cd ~/bot/scripts && ./report | docker exec -i trader cat",
        "set -a; . bot/.env; unset COMPOSE_FILE; cd other && docker compose ps"
      })
  void otherCallsAreNotAffected(String line) {
    assertThat(fails(line)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "true, cd bot && docker compose --env-file paper.env -p paper down",
    "true, docker compose --project-directory bot --env-file=other.env ps",
    "false, cd bot && docker compose ps",
    "false, cd bot && docker compose --env-file paper.env --env-file .env ps",
    "false, cd bot && docker compose --env-file paper.env -f compose.yaml -p paper down",
    "false, cd bot && docker compose --env-file files.env ps",
    "false, cd bot && COMPOSE_FILE=compose.yaml docker compose --env-file paper.env ps",
    "false, cd bot/paper && docker compose --env-file paper.env ps"
  })
  void aCallWithOtherVariablesSearchesForTheFiles(boolean searches, String line) {
    assertThat(CALLS.searchesIn(line, HOME, List.of(), HOME.resolve("bot/files.env")::equals))
        .isEqualTo(searches);
  }
}
