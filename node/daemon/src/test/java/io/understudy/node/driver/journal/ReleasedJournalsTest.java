package io.understudy.node.driver.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.understudy.testing.Release;
import io.understudy.testing.Release.Stored;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The journal of each release's leader, from its start to its stop. */
final class ReleasedJournalsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The fields that {@link OlderLines} drops or converts. */
  private static final ImmutableSet<String> GONE =
      ImmutableSet.of(
          "asksSuccessor",
          "atUnknownWindow",
          "drains",
          "lastStep",
          "listings",
          "readsClientAddress",
          "served",
          "stuck",
          "trades");

  /** Those that it moves into inner records. */
  private static final ImmutableSet<String> MOVED =
      ImmutableSet.of(
          "backoff",
          "cedes",
          "clockSkewMax",
          "epoch",
          "failuresMax",
          "nextProbeAt",
          "relay",
          "report",
          "since",
          "sinceEffect",
          "sinceWall",
          "standAgainAt");

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void eachLineIsReadWithAllItsValues(Release release) throws Exception {
    List<String> lines = lines(release.unpack(folder).resolve("state/journal"));
    Set<String> kinds = new TreeSet<>();
    Set<String> lost = new TreeSet<>();
    for (String line : lines) {
      JournalLine read = JournalCodec.decode(line);
      kinds.add(read.getClass().getSimpleName());
      collectLost("", JSON.readTree(withTodaysNames(line)), written(read), lost);
    }

    assertThat(kinds).containsExactly("Begin", "Pass", "Resume");
    assertThat(lines.stream().filter(line -> line.contains("an odd fill")).count()).isPositive();
    assertThat(lost)
        .isSubsetOf(release.has(Stored.GROUPED_JOURNAL_FIELDS) ? GONE : Sets.union(GONE, MOVED));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theLastWholeStateHasTheLeadersEpochAndBudget(Release release) throws Exception {
    String line =
        lines(release.unpack(folder).resolve("state/journal")).stream()
            .filter(each -> each.startsWith("{\"type\":\"Resume\""))
            .toList()
            .getLast();
    JsonNode printed = JSON.readTree(folder.resolve("printed/status.json").toFile());

    JsonNode read = written(JournalCodec.decode(line));

    assertThat(read.requiredAt("/state/cells/live/term/epoch").asLong())
        .isEqualTo(printed.requiredAt("/gateways/0/epoch").asLong());
    assertThat(read.requiredAt("/settings/cells/0/loginBudget/failuresMax"))
        .isEqualTo(printed.requiredAt("/gateways/0/loginBudget/failuresMax"));
  }

  private static String withTodaysNames(String line) {
    return line.replace("\"reach\":\"THERE\"", "\"reach\":\"UP\"")
        .replace("\"ibkrFault\":", "\"ranToEnd\":")
        .replace("\"mark\":", "\"fingerprint\":");
  }

  private static List<String> lines(Path journal) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : JournalFiles.inOrder(journal)) {
      try (BufferedReader reader = JournalFiles.reader(file)) {
        lines.addAll(reader.lines().toList());
      }
    }
    return lines;
  }

  private static JsonNode written(JournalLine line) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      new LineWriter(out, UnaryOperator.identity()).write(line);
    }
    return JSON.readTree(text.toString());
  }

  /** Adds the field of each value that the release has written, and that was not read. */
  private static void collectLost(String field, JsonNode stored, JsonNode read, Set<String> lost) {
    if (stored.isObject() && read.isObject()) {
      stored.forEachEntry((key, value) -> collectLost(key, value, read.path(key), lost));
    } else if (stored.isArray() && read.isArray() && stored.size() == read.size()) {
      for (int i = 0; i < stored.size(); i++) {
        collectLost(field, stored.get(i), read.get(i), lost);
      }
    } else if (!stored.equals(read) && !(stored.isNull() && read.isMissingNode())) {
      lost.add(field);
    }
  }
}
