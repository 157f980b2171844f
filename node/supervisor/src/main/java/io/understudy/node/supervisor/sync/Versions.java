package io.understudy.node.supervisor.sync;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.host.GitCheckout;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Sha256;
import io.understudy.node.supervisor.model.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Names and records the versions of one project. What writes needs a {@link Placement}. */
final class Versions {
  private static final Path KEY = Path.of("/etc/understudy/tls/fingerprint.key");

  /**
   * What a version is called.
   *
   * @param commit the last one of git that it comes from, or empty
   */
  record Name(String text, String commit) {}

  private Versions() {}

  static Optional<String> key() {
    return HostFiles.read(KEY).filter(not(String::isEmpty));
  }

  /** Without the nodes' key, a digest would let its reader try passwords. */
  static String sealed(String key, String text, int length) {
    return Sha256.of(key + text).substring(0, length);
  }

  /** What the node has now, apart from the files that nothing uses. */
  static Version.Contents contentsOf(Survey survey, Map<String, String> files)
      throws HostException {
    Images images = new Images(survey.compose.runner());
    return new Version.Contents(
        files,
        Map.of(),
        images.processor(),
        images.of(survey),
        survey.files.scope().definition().tracked());
  }

  /** What the node has now. */
  static Version.Contents contentsOf(Survey survey) throws HostException, IOException {
    Version.Contents used = contentsOf(survey, survey.files.hashes.of(survey.files.used()));
    return new Version.Contents(
        used.files(),
        survey.files.hashes.of(survey.sharesFolder() ? List.of() : survey.files.spare()),
        used.processor(),
        used.images(),
        used.tracked());
  }

  /** Whether the node has changed its version. A new answer of the cluster file may shrink it. */
  static boolean isEdited(Survey survey, Version held, Version.Contents present) {
    Version.Contents recorded = held.contents();
    Map<String, String> files = new TreeMap<>(recorded.files());
    files.keySet().removeIf(survey.files.scope()::isExcluded);
    return !new Version.Contents(
            files, Map.of(), recorded.processor(), recorded.images(), recorded.tracked())
        .isSameVersionAs(present);
  }

  /** The commit alone is the name of the first version that is exactly that commit. */
  static Name nameOf(Survey survey, Version.Contents present) {
    Optional<Version> held = survey.holding.map(Holding::version);
    if (held.filter(version -> !isEdited(survey, version, present)).isPresent()) {
      return new Name(held.get().name(), held.get().commit());
    }
    String recorded = held.map(Version::commit).orElse("");
    String head = survey.index.map(GitCheckout.Index::commit).orElse("");
    if (!head.isEmpty() && !head.equals(recorded) && survey.checkout.isClean()) {
      return new Name(head, head);
    }
    // The checkout of a node into which a sync has copied says nothing about that version.
    String seen = survey.holding.map(Holding::index).map(GitCheckout.Index::commit).orElse("");
    return changed(head.isEmpty() || head.equals(seen) ? recorded : head, present);
  }

  static Name changed(String commit, Version.Contents contents) {
    String digest = sealed(key().orElse(""), contents.files().toString() + contents.images(), 8);
    return new Name(commit.isEmpty() ? digest : commit + "+" + digest.substring(0, 4), commit);
  }

  /** Two nodes that record the same, after the same record, get the same id. */
  static Version create(
      long serial, Name name, boolean wentBack, Version.Contents contents, Optional<Version> last) {
    String text =
        last.map(Version::id).orElse("") + contents.files() + contents.spares() + contents.images();
    String id = (serial + "-" + Sha256.of(text)).substring(0, 24);
    Version version =
        new Version(id, serial, name.text, name.commit, wentBack, List.of(), contents);
    return last.map(version::following).orElse(version);
  }

  /** Records the first version that the node sees, and takes the snapshot that a new one lacks. */
  static void complete(Survey survey) throws HostException, IOException {
    if (survey.holding.map(Holding::snapshot).isPresent()) {
      return;
    }
    Version.Contents present = contentsOf(survey);
    if (!present.images().keySet().containsAll(survey.neededImages)) {
      return;
    }
    Name name = nameOf(survey, present);
    Holding holding =
        survey.holding.orElseGet(() ->
            new Succession(survey, create(0, name, false, present, Optional.empty())).plainly());
    holding.write(survey.declared);
    try {
      holding = holding.with(Snapshot.take(survey, present, name));
      holding.write(survey.declared);
    } finally {
      Snapshot.prune(survey.declared, holding, new Images(survey.compose.runner()));
    }
  }
}
