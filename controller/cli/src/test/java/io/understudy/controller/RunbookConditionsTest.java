package io.understudy.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * On an alert's page, a command that changes something stands alone, below its condition. The
 * blocks of procedures are real sequences, which the lab executes.
 */
class RunbookConditionsTest {
  private static final Path ALERTS = Path.of("../..", "runbooks", "alerts");
  private static final Pattern CONDITION = Pattern.compile("(?i)\\b(if|when|unless|once)\\b");

  /** All that leaves cluster and hosts as they are. Any other command counts as a change. */
  private static final Pattern READS =
      Pattern.compile(
          String.join(
              "|",
              "understudy (status|history|positions|interruptions|support-bundle|alerts test)\\b.*",
              "understudy (cluster doctor|gateway windows|drill (list|plan|report|schedule))\\b.*",
              "understudy .* --dry-run",
              "journalctl -[ut] .*",
              "(systemctl status|curl -s|ip -brief|df|du|ls|ss|nc|ping|tcpdump|grep|sort|tail).*",
              "timedatectl|chronyc tracking|wg show"));

  @Test
  void eachChangeStandsAloneBelowItsCondition() throws IOException {
    List<Path> pages;
    try (Stream<Path> files = Files.list(ALERTS)) {
      pages = files.sorted().toList();
    }
    List<String> problems = new ArrayList<>();
    for (Path page : pages) {
      problems(Files.readString(page)).forEach(it -> problems.add(page.getFileName() + ": " + it));
    }
    assertThat(pages).hasSizeGreaterThan(50);
    assertThat(problems).isEmpty();
  }

  @Test
  void alternativesInOneBlockAndChangesWithoutAConditionAreFound() {
    assertThat(
            problems(
                """
                If in doubt:

                    understudy status
                    understudy pause --reason "IBKR is down"

                When it hangs:

                    wg show | grep "a|b"    # on the node
                    ssh HOST journalctl -u understudyd

                On the node:

                    df -h && sudo systemctl restart understudyd

                If the books are right:

                    understudy unhalt

                ```sh
                rsync -a \\
                  here there
                ```
                """))
        .containsExactly(
            "not alone: understudy pause --reason \"IBKR is down\"",
            "no condition: df -h && sudo systemctl restart understudyd",
            "no condition: rsync -a here there");
  }

  private static List<String> problems(String page) {
    List<String> problems = new ArrayList<>();
    String above = "";
    for (String paragraph : page.replaceAll("\\\\\n *", "").split("\n\n+", -1)) {
      if (paragraph.startsWith("    ") || paragraph.startsWith("```")) {
        List<String> commands =
            paragraph.lines().filter(line -> !line.startsWith("```")).map(String::strip).toList();
        for (String command : commands) {
          if (changes(command) && commands.size() > 1) {
            problems.add("not alone: " + command);
          } else if (changes(command) && !CONDITION.matcher(above).find()) {
            problems.add("no condition: " + command);
          }
        }
      }
      above = paragraph;
    }
    return problems;
  }

  private static boolean changes(String line) {
    return Stream.of(line.replaceAll("\"[^\"]*\"|'[^']*'| #.*", "").split("[|&;]+", -1))
        .map(command -> command.strip().replaceFirst("^(sudo|ssh \\S+) ", ""))
        .anyMatch(command -> !READS.matcher(command).matches());
  }
}
