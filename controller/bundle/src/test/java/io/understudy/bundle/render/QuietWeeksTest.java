package io.understudy.bundle.render;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Sets;
import io.understudy.bundle.render.Routing.Message;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three weeks of each {@link Owner}, in steps of 15 minutes. Promtool evaluates all rendered rules,
 * and {@link Routing} turns the alerts into messages, for the usual channels and an own receiver.
 */
@SystemTier
final class QuietWeeksTest {
  private static final Bundle BUNDLE =
      Rendered.bundle(Clusters.WITH_RECEIVER, Materials.STEADY, Clusters.ALPHA);
  private static final ImmutableList<Instant> MOMENTS =
      Stream.iterate(Instant.EPOCH, Owner.END::isAfter, now -> now.plus(Owner.STEP))
          .collect(toImmutableList());
  private static final ImmutableList<String> RECEIVERS = ImmutableList.of("people", "own");
  private static final Pattern SAMPLE = Pattern.compile("\\{([^{}]*alertname=[^}]*)} ([\\d.E+]+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private static ImmutableList<Message> messages = ImmutableList.of();

  @BeforeAll
  static void play(@TempDir Path root) throws IOException {
    if (!Tool.isInstalled("promtool")) {
      return;
    }
    ImmutableSetMultimap<Instant, ImmutableMap<String, String>> firing = firing(root);
    Routing routing = new Routing(BUNDLE);
    messages =
        MOMENTS.stream()
            .flatMap(now -> routing.messages(now, firing.get(now)).stream())
            .collect(toImmutableList());
  }

  @Test
  void aNewClusterSendsNothingButItsHeartbeat() {
    assertThat(messages(Owner.NEW, "heartbeat")).isNotEmpty();
    for (String receiver : List.of("people", "notes", "own")) {
      assertThat(messages(Owner.NEW, receiver)).isEmpty();
    }
  }

  /** Each of these owners has one cause, so every message counts, also that of an end. */
  @ParameterizedTest
  @CsvSource({
    "NEW_WITHOUT_A_DRILL, UntriedStandby, 1970-01-01T01:00:00Z",
    "ON_DAY_400, CertificateExpiring, 1970-01-01T00:15:00Z",
    "ON_DAY_370, CertificateExpiring, 1970-01-01T00:15:00Z",
    "WITHDRAWS, Drawdown, 1970-01-02T00:15:00Z",
    "LOSES, Drawdown, 1970-01-01T00:00:00Z",
    "WITH_AN_OVERDUE_DRILL, DrillOverdue, 1970-01-02T01:15:00Z",
    "TRADES_ON_MONDAYS, NoOrders, 1970-01-07T16:15:00Z"
  })
  void aCauseIsToldOnceAndThenEachWeekAndIsNeverCritical(Owner owner, String alert, Instant first) {
    for (String receiver : RECEIVERS) {
      ImmutableList<Message> got = messages(owner, receiver);
      assertThat(got)
          .extracting(Message::at)
          .containsExactly(first, first.plus(Duration.ofDays(7)), first.plus(Duration.ofDays(14)));
      assertThat(got.stream().flatMap(QuietWeeksTest::alerts))
          .allSatisfy(labels ->
              assertThat(labels)
                  .containsEntry("alertname", alert)
                  .containsEntry("severity", "warning"));
    }
    assertThat(messages(owner, "notes")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"TAPS, 3", "TAPS_AFTER_THE_WINDOW, 6"})
  void anOwnerWhoTapsIsCalledOnlyForALoginOutsideTheWindow(Owner owner, int taps) {
    for (String receiver : RECEIVERS) {
      ImmutableList<Message> got = messages(owner, receiver);
      assertThat(got.stream().flatMap(QuietWeeksTest::alerts))
          .allSatisfy(labels -> assertThat(labels).containsEntry("alertname", "LoginAwaitsTap"));
      assertThat(begun(got, "LoginAwaitsTap"))
          .hasSize(taps)
          .isEqualTo(MOMENTS.stream().filter(owner::awaitsTap).toList());
    }
  }

  @Test
  void aDeadNodeRingsEachHalfHourEvenInTheWindowAndAPauseIsRemindedTwiceADay() {
    for (String receiver : RECEIVERS) {
      ImmutableList<Message> got = messages(Owner.UNLUCKY, receiver);
      assertThat(begun(got, "NodeDown")).hasSize(8).allMatch(Owner::isWindow);
      assertThat(begun(got, "StillPaused"))
          .containsExactly(
              Instant.parse("1970-01-04T01:15:00Z"), Instant.parse("1970-01-04T13:15:00Z"));
    }
  }

  private static List<Instant> begun(List<Message> got, String alert) {
    return got.stream()
        .filter(each -> each.firing().stream().anyMatch(labels -> labels.containsValue(alert)))
        .map(Message::at)
        .toList();
  }

  private static ImmutableList<Message> messages(Owner owner, String receiver) {
    Tool.assumeInstalled("promtool", "prometheus");
    return messages.stream()
        .filter(each -> each.receiver().equals(receiver))
        .filter(each -> alerts(each).anyMatch(labels -> labels.containsValue(owner.name())))
        .collect(toImmutableList());
  }

  private static Stream<ImmutableMap<String, String>> alerts(Message message) {
    return Sets.union(message.firing(), message.resolved()).stream();
  }

  /** Promtool prints a query's result only if it is not the expected one, so none is expected. */
  private static ImmutableSetMultimap<Instant, ImmutableMap<String, String>> firing(Path root)
      throws IOException {
    JsonMapper json = new JsonMapper();
    Map<String, Object> rules = RuleFile.yaml(Rendered.file(BUNDLE, PrometheusConf.RULES));
    List<Map<String, Object>> groups = RuleFile.list(rules, "groups");
    // Texts decide nothing, and would take most of the time.
    groups.forEach(
        group -> RuleFile.list(group, "rules").forEach(rule -> rule.remove("annotations")));
    json.writeValue(root.resolve("rules.yml").toFile(), rules);
    String step = Owner.STEP.toMinutes() + "m";
    String query = "max without (alertstate) (ALERTS{alertstate=\"firing\"}) * time()";
    Map<String, Object> test =
        Map.of(
            "interval", step,
            "input_series", Stream.of(Owner.values()).flatMap(QuietWeeksTest::series).toList(),
            "promql_expr_test",
                MOMENTS.stream()
                    .map(now -> Map.of("expr", query, "eval_time", now.getEpochSecond() + "s"))
                    .toList());
    Path file = root.resolve("weeks.yml");
    json.writeValue(
        file.toFile(),
        Map.of(
            "rule_files", List.of("rules.yml"),
            "evaluation_interval", step,
            "group_eval_order", groups.stream().map(each -> RuleFile.text(each, "name")).toList(),
            "tests", List.of(test)));
    String output = Tool.testRules(file).output();

    // The dead-man's switch fires at each moment, so a run that failed or ended early is noticed.
    assertThat(Pattern.compile("got: ").matcher(output).results().count())
        .as("%.2000s", output)
        .isEqualTo(MOMENTS.size());
    return SAMPLE
        .matcher(output)
        .results()
        .collect(
            ImmutableSetMultimap.toImmutableSetMultimap(
                sample -> Instant.ofEpochSecond(Math.round(Double.parseDouble(sample.group(2)))),
                sample ->
                    LABEL
                        .matcher(sample.group(1))
                        .results()
                        .collect(
                            ImmutableMap.toImmutableMap(
                                label -> label.group(1), label -> label.group(2)))));
  }

  private static Stream<Map<String, String>> series(Owner owner) {
    return Stream.of("a", "b")
        .flatMap(node -> {
          List<ImmutableMap<String, Double>> scrapes =
              MOMENTS.stream().map(now -> owner.metrics(node, now)).toList();
          String where = "cluster=\"%s\", gateway=\"live\", node=\"%s\"".formatted(owner, node);
          return scrapes.stream()
              .flatMap(scrape -> scrape.keySet().stream())
              .distinct()
              .map(name ->
                  Map.of(
                      "series",
                      name.contains("{")
                          ? name.replace("{", "{" + where + ", ")
                          : name + "{" + where + "}",
                      "values",
                      scrapes.stream().map(scrape -> sample(scrape, name)).collect(joining(" "))));
        });
  }

  private static String sample(Map<String, Double> scrape, String name) {
    Double value = scrape.get(name);
    return value == null ? "stale" : Long.toString(value.longValue());
  }
}
