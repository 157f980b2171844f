package io.understudy.lab.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.hosts.HostStories;
import io.understudy.lab.hosts.HostStory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What can be said of the procedures without executing them. */
final class RunbooksTest {
  private static final Path RUNBOOKS = Path.of("..", "..", "..", "runbooks");
  private static final Path PROCEDURES = RUNBOOKS.resolve("procedures");
  private static final double EXECUTED_MIN = 0.9;
  private static final Pattern HEADING = Pattern.compile("(?m)^\\*\\*(\\w[\\w ]*)\\.\\*\\*");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern TITLE = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| \\[[^\\]]+\\]\\(procedures/([a-z-]+)\\.md\\) \\|");

  @Test
  void everyProcedureHasTheHeadingsOfATemplate() throws IOException {
    List<String> incident = found(HEADING, text(PROCEDURES.resolve("_template.md")));
    List<String> howTo = found(HEADING, text(PROCEDURES.resolve("_how-to.md")));
    assertThat(incident).hasSize(7);
    assertThat(howTo).hasSize(5);
    for (Path page : procedures()) {
      assertThat(List.of(incident, howTo)).as(page.toString()).contains(found(HEADING, text(page)));
    }
  }

  @Test
  void everyScenarioAndStoryThatAPageNamesExists() throws IOException {
    for (Path file : procedures()) {
      RunbookPage page = RunbookPage.read(file);
      page.scenario()
          .ifPresent(
              name -> assertThat(RunbookScenes.SCENARIOS).as(file.toString()).containsKey(name));
      assertThat(page.scenario().isPresent())
          .as(file + " has steps and a scenario, or neither")
          .isEqualTo(!page.steps().isEmpty());
      assertThat(RunbookScenes.HAPPENINGS.keySet())
          .as(file.toString())
          .containsAll(page.happenings());
      assertThat(HostStories.all().stream().map(HostStory::name).toList())
          .as(file.toString())
          .containsAll(page.stories());
    }
  }

  @Test
  void everyScenarioAndHappeningIsUsed() throws IOException {
    List<RunbookPage> pages = procedures().stream().map(RunbookPage::read).toList();
    assertThat(pages.stream().flatMap(page -> page.scenario().stream()).toList())
        .containsAll(RunbookScenes.SCENARIOS.keySet());
    assertThat(pages.stream().flatMap(page -> page.happenings().stream()).toList())
        .containsAll(RunbookScenes.HAPPENINGS.keySet());
  }

  @Test
  void theOverviewNamesEveryProcedure() throws IOException {
    assertThat(found(ROW, text(RUNBOOKS.resolve("README.md"))))
        .containsExactlyInAnyOrderElementsOf(
            procedures().stream().map(file -> RunbookPage.read(file).name()).toList());
  }

  @Test
  void nearlyEveryProcedureIsExecuted() throws IOException {
    long executed =
        procedures().stream()
            .map(RunbookPage::read)
            .filter(page -> page.scenario().isPresent() || !page.stories().isEmpty())
            .count();
    assertThat((double) executed / procedures().size()).isGreaterThanOrEqualTo(EXECUTED_MIN);
  }

  @Test
  void everyLinkLeadsSomewhere() throws IOException {
    try (Stream<Path> files = Files.walk(RUNBOOKS)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".md")).sorted().toList()) {
        for (String link : found(LINK, text(file))) {
          if (!link.startsWith("https://") && !file.getFileName().toString().startsWith("_")) {
            expectTarget(file, link);
          }
        }
      }
    }
  }

  @Test
  void anAlertLeadsToTheProceduresThatItIsNamedIn() throws IOException {
    Pattern alert = Pattern.compile("\\(\\.\\./alerts/(\\w+)\\.md\\)");
    for (Path file : procedures()) {
      String text = text(file);
      for (String name : found(alert, HEADING.split(text, 2)[0])) {
        assertThat(text(RUNBOOKS.resolve("alerts").resolve(name + ".md")))
            .as(name)
            .contains("](../procedures/" + file.getFileName() + ")");
      }
    }
  }

  private static void expectTarget(Path file, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? file : file.resolveSibling(parts[0]);
    assertThat(target).as("the link %s of %s", link, file).exists();
    if (parts.length > 1) {
      assertThat(anchors(target)).as("the link %s of %s", link, file).contains(parts[1]);
    }
  }

  /** As GitHub makes them of titles. */
  private static ImmutableSet<String> anchors(Path file) throws IOException {
    return found(TITLE, text(file)).stream()
        .map(title ->
            title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 _-]", "").replace(' ', '-'))
        .collect(ImmutableSet.toImmutableSet());
  }

  private static ImmutableList<Path> procedures() throws IOException {
    try (Stream<Path> files = Files.list(PROCEDURES)) {
      return files
          .filter(file -> !file.getFileName().toString().startsWith("_"))
          .sorted()
          .collect(ImmutableList.toImmutableList());
    }
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file);
  }

  private static List<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map((MatchResult match) -> match.group(1)).toList();
  }
}
