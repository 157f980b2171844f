package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A recorded version of the owner's project. Nodes store and exchange it as JSON, so the names of
 * its fields must stay.
 *
 * @param id tells it from each other record
 * @param serial grows with each change of its files or images
 * @param name for people
 * @param commit the last one of git that it comes from, or empty
 * @param wentBack a rollback has made it
 * @param ancestors the ids of the records that it has followed, newest first
 */
public record Version(
    String id,
    long serial,
    String name,
    String commit,
    boolean wentBack,
    List<String> ancestors,
    Contents contents) {
  private static final int ANCESTORS_MAX = 1_000;

  /**
   * The digests, by name.
   *
   * @param spares of the files that nothing uses. They are no part of the version
   * @param processor for which the images are
   * @param tracked the files that git tracks
   */
  public record Contents(
      Map<String, String> files,
      Map<String, String> spares,
      String processor,
      Map<String, String> images,
      List<String> tracked) {

    public boolean isSameVersionAs(Contents other) {
      return files.equals(other.files) && hasSameImagesAs(other);
    }

    /** An image that was pruned, or that a profile does not need yet, is no difference. */
    public boolean hasSameImagesAs(Contents other) {
      return other.imagesFor(processor).entrySet().stream()
          .allMatch(
              each -> images.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }

    public Map<String, String> imagesFor(String wanted) {
      return processor.equals(wanted) ? images : Map.of();
    }
  }

  /** Whether that is the id of this record, or of one that it has followed. */
  public boolean includes(String other) {
    return id.equals(other) || ancestors.contains(other);
  }

  public boolean isRelatedTo(Version other) {
    return includes(other.id)
        || other.includes(id)
        || other.ancestors.stream().anyMatch(this::includes);
  }

  public Version following(Version former) {
    List<String> all =
        Stream.of(List.of(former.id), ancestors, former.ancestors)
            .flatMap(List::stream)
            .filter(not(id::equals))
            .distinct()
            .limit(ANCESTORS_MAX)
            .toList();
    return new Version(id, serial, name, commit, wentBack, all, contents);
  }
}
