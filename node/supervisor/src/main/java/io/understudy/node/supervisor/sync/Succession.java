package io.understudy.node.supervisor.sync;

import static java.util.stream.Collectors.toCollection;

import io.understudy.node.supervisor.host.GitCheckout;
import io.understudy.node.supervisor.model.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a node holds once it has a new version, and above all which one a rollback reaches.
 * That stays the same after a deployment that has failed, and after a mere edit of settings.
 *
 * @param survey of the new version's files, with the holding before it
 */
record Succession(Survey survey, Version version) {

  /** Without a former version. */
  Holding plainly() {
    return new Holding(version, index(), null, null, false);
  }

  /**
   * For a version that an {@link Offer} has brought.
   *
   * @param outgoing what the node had just before, unless that is its snapshot
   */
  Holding by(Lines offer, Optional<Holding.Former> outgoing) {
    boolean onTrial = offer.value("trial").isPresent();
    if (survey.holding.isEmpty()) {
      return new Holding(version, index(), null, outgoing.orElse(null), onTrial);
    }
    Holding held = survey.holding.get();
    if (held.version().serial() > version.serial() && held.version().isRelatedTo(version)) {
      return held;
    }
    Version next = version.following(held.version());
    Version.Contents before = held.version().contents();
    if (before.isSameVersionAs(version.contents())) {
      return new Holding(next, index(), held.snapshot(), held.former(), held.onTrial());
    }
    if (version.wentBack()) {
      return new Holding(next, index(), null, null, false);
    }

    Set<String> changed = differencesTo(before.files());
    Optional<Holding.Former> former = Optional.ofNullable(held.former());
    if (isEdit(held.version(), changed, !onTrial && offer.value("runs").isPresent())) {
      return new Holding(
          next,
          index(),
          null,
          former.map(each -> each.without(changed)).orElse(null),
          held.onTrial());
    }
    Optional<Holding.Former> older = former.map(each -> each.with(changed));
    Optional<Holding.Former> last =
        outgoing.or(() ->
            Optional.ofNullable(held.snapshot())
                .map(own -> new Holding.Former(own, List.copyOf(differencesTo(own.files())))));
    return new Holding(
        next,
        index(),
        null,
        (held.onTrial() ? older.or(() -> last) : last.or(() -> older)).orElse(null),
        onTrial);
  }

  /**
   * A rollback must not take back a new password, or a limit that was lowered on the leader.
   *
   * @param isCarried the node that runs it gives it to the others, and nobody deploys
   */
  private boolean isEdit(Version last, Set<String> changed, boolean isCarried) {
    return last.contents().hasSameImagesAs(version.contents())
        && ((isCarried && last.commit().equals(version.commit()))
            || Snapshot.secretsOf(survey, changed).equals(changed));
  }

  private Set<String> differencesTo(Map<String, String> files) {
    Map<String, String> now = version.contents().files();
    return Stream.concat(files.keySet().stream(), now.keySet().stream())
        .filter(name -> !Objects.equals(files.get(name), now.get(name)))
        .collect(toCollection(TreeSet::new));
  }

  /** What git tracks beyond the version stays a change of this node's. */
  private GitCheckout.@Nullable Index index() {
    Set<String> recorded = Set.copyOf(version.contents().tracked());
    return survey
        .index
        .or(() -> survey.holding.map(Holding::index))
        .map(index ->
            new GitCheckout.Index(
                index.commit(), index.tracked().stream().filter(recorded::contains).toList()))
        .orElse(null);
  }
}
