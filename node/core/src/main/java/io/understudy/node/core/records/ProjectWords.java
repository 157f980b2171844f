package io.understudy.node.core.records;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The words KEY=VALUE that a node's supervisor reports about the owner's project. */
public record ProjectWords(ImmutableMap<String, String> values) {
  private static final Pattern KNOWN =
      Pattern.compile("([a-z-]+/\\w+|base|edited)=\\w+|version=[\\w+./-]{1,60}|serial=\\d{1,18}");

  public static ProjectWords of(CellRecord cell) {
    return new ProjectWords(
        cell
            .engine()
            .flatMap(engine -> engine.status().project())
            .or(() -> cell.recorded().program().flatMap(ProgramReport::project))
            .stream()
            .flatMap(Splitter.on(' ')::splitToStream)
            .filter(KNOWN.asMatchPredicate())
            .map(word -> word.split("=", 2))
            .collect(
                ImmutableMap.toImmutableMap(
                    word -> word[0], word -> word[1], (first, _) -> first)));
  }

  /** Empty if the node has recorded none. */
  public Optional<ProjectVersion> version() {
    String name = values.get("version");
    String serial = values.get("serial");
    return name == null || serial == null
        ? Optional.empty()
        : Optional.of(new ProjectVersion(name, Long.parseLong(serial), isEdited()));
  }

  boolean isEdited() {
    return Objects.equals(values.get("edited"), "yes");
  }

  /** False unless both have a version. */
  boolean isNewerThan(ProjectWords other) {
    return version()
        .flatMap(own -> other.version().filter(theirs -> theirs.serial() < own.serial()))
        .isPresent();
  }

  /** No clock decides this. If both were edited, neither is ahead. */
  boolean isEditOf(ProjectWords other) {
    return Objects.equals(values.get("base"), other.values.get("base"))
        && isEdited()
        && Objects.equals(other.values.get("edited"), "no");
  }
}
