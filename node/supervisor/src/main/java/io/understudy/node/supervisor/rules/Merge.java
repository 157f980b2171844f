package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Version;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says which side has changed a file or an image, by the last version that both nodes have had.
 * Something that does not exist has the digest {@link #ABSENT}.
 */
public final class Merge {
  public static final String ABSENT = "";

  /** Who has made the difference. */
  public enum Change {
    NONE,
    SOURCE,
    TARGET,
    BOTH,
    /** The nodes have no version in common. */
    UNKNOWN
  }

  /** The two records are the same one if either node has had that of the other. */
  private final Optional<Version> ofSource;

  private final Optional<Version> ofTarget;
  private final boolean isRelated;

  /** Takes the version that each node holds, if it has recorded one. */
  public Merge(Optional<Version> source, Optional<Version> target) {
    Optional<Version> common =
        target
            .filter(own -> source.filter(other -> other.includes(own.id())).isPresent())
            .or(() ->
                source.filter(other -> target.filter(own -> own.includes(other.id())).isPresent()));
    ofSource = common.or(() -> source);
    ofTarget = common.or(() -> target);
    isRelated = source.flatMap(other -> target.filter(other::isRelatedTo)).isPresent();
  }

  public Change ofFile(String name, String source, String target) {
    return of(
        contents ->
            Optional.of(
                contents.files().getOrDefault(name, contents.spares().getOrDefault(name, ABSENT))),
        source,
        target);
  }

  /** A prune is no change, and neither is an image that no record has. */
  public Change ofImage(String name, String processor, String source, String target) {
    return target.equals(ABSENT)
        ? Change.SOURCE
        : of(
            contents -> Optional.ofNullable(contents.imagesFor(processor).get(name)),
            source,
            target);
  }

  private Change of(
      Function<Version.Contents, Optional<String>> recorded, String source, String target) {
    if (source.equals(target)) {
      return Change.NONE;
    }
    Optional<String> before = ofTarget.map(Version::contents).flatMap(recorded);
    if (before.isEmpty()) {
      return Change.UNKNOWN;
    }
    String sourceBefore = ofSource.map(Version::contents).flatMap(recorded).orElse(source);
    boolean targetHasChanged = !target.equals(before.get());
    if (!sourceBefore.equals(before.get())) {
      if (isRelated || targetHasChanged) {
        return Change.BOTH;
      }
      // The source has never had it, so it has not deleted it either.
      return source.equals(ABSENT) && sourceBefore.equals(ABSENT) ? Change.TARGET : Change.UNKNOWN;
    }
    if (!targetHasChanged) {
      return Change.SOURCE;
    }
    return source.equals(sourceBefore) ? Change.TARGET : Change.BOTH;
  }
}
