package io.understudy.node.supervisor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MergeTest {
  private static final Version FIRST = version("1", "1");
  private static final Version SECOND = version("2", "2").following(FIRST);

  /** By name. The "other" ones were made without the second. */
  private static final Map<String, Version> RECORDS =
      Map.of(
          "first", FIRST,
          "second", SECOND,
          "other", version("2b", "3").following(FIRST),
          "stranger", version("0b", "9"),
          "twin", version("0c", "1"));

  private static Version version(String id, String digest) {
    return new Version(
        id,
        0,
        id,
        "",
        false,
        List.of(),
        new Version.Contents(
            Map.of("./f", digest), Map.of(), "x86_64", Map.of("trader", digest), List.of()));
  }

  private static Merge between(String source, String target) {
    return new Merge(
        Optional.ofNullable(RECORDS.get(source)), Optional.ofNullable(RECORDS.get(target)));
  }

  @ParameterizedTest
  @CsvSource({
    "first, first, 5, 5, NONE",
    "first, first, 5, 1, SOURCE",
    "first, first, '', 1, SOURCE",
    "first, first, 1, 5, TARGET",
    "first, first, 1, '', TARGET",
    "first, first, 5, 6, BOTH",
    "first, first, '', 6, BOTH",
    // The target was skipped, or the source was.
    "second, first, 2, 1, SOURCE",
    "second, first, 2, 6, BOTH",
    "first, second, 1, 2, TARGET",
    "first, second, 5, 2, BOTH",
    "second, other, 2, 3, BOTH",
    // Each has recorded its first version by itself.
    "first, twin, 1, 5, TARGET",
    "first, twin, 5, 1, SOURCE",
    "first, stranger, 1, 9, UNKNOWN",
    "first, stranger, 1, 5, BOTH",
    "none, first, 1, 5, TARGET",
    "none, first, '', 1, TARGET",
    "first, none, 1, 5, UNKNOWN"
  })
  void theLastCommonVersionSaysWhoHasChangedAFile(
      String sourceHolds, String targetHolds, String source, String target, Merge.Change change) {
    assertThat(between(sourceHolds, targetHolds).ofFile("./f", source, target)).isEqualTo(change);
  }

  @Test
  void aFileThatOnlyTheTargetHasAddedIsItsChange() {
    assertThat(between("second", "first").ofFile("./new", "", "5")).isEqualTo(Merge.Change.TARGET);
  }

  @Test
  void aBuildIsAChangeAndAPruneIsNone() {
    Merge merge = between("first", "first");

    assertThat(merge.ofImage("trader", "x86_64", "1", "5")).isEqualTo(Merge.Change.TARGET);
    assertThat(merge.ofImage("trader", "x86_64", "1", "")).isEqualTo(Merge.Change.SOURCE);
    assertThat(merge.ofImage("trader", "aarch64", "1", "5")).isEqualTo(Merge.Change.UNKNOWN);
  }
}
