package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.function.Predicate.not;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.understudy.node.supervisor.host.GitCheckout;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The version that this node holds, and the one before. It is stored as JSON, so the names of its
 * fields must stay.
 *
 * @param index what git knew here when the version came; null without git
 * @param snapshot of this version; null until the next report
 * @param former null if there is no way back
 * @param onTrial a deployment has brought it, and has not seen it come up
 */
record Holding(
    Version version,
    GitCheckout.@Nullable Index index,
    @Nullable Snapshot snapshot,
    @Nullable Former former,
    boolean onTrial) {

  /**
   * The files and images as this node had them last, with its own changes.
   *
   * @param replaced the files that the present version has added, changed or removed
   */
  record Former(Snapshot snapshot, List<String> replaced) {
    Former with(Set<String> names) {
      return new Former(
          snapshot, Stream.concat(replaced.stream(), names.stream()).distinct().toList());
    }

    Former without(Set<String> names) {
      return new Former(snapshot, replaced.stream().filter(not(names::contains)).toList());
    }
  }

  static Path fileOf(Declaration declared) {
    return Store.of(declared).versions(declared.name()).resolve("holding.json");
  }

  static Optional<Holding> read(Declaration declared) throws HostException, IOException {
    return read(fileOf(declared));
  }

  /** An empty file is damaged too. Taken for no record, it would let a sync replace changes. */
  static Optional<Holding> read(Path file) throws HostException, IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      Holding held = new Gson().fromJson(Files.readString(file, ISO_8859_1), Holding.class);
      if (held != null && held.hasVersion()) {
        return Optional.of(held);
      }
    } catch (JsonParseException _) {
      // The sentence below covers it.
    }
    throw new HostException(
        file + " is damaged (remove it; the next sync may then replace this node's own changes)");
  }

  /** Gson leaves a missing field null. */
  private boolean hasVersion() {
    return version != null
        && version.contents() != null
        && Stream.of(
                version.id(),
                version.name(),
                version.commit(),
                version.ancestors(),
                version.contents().files(),
                version.contents().spares(),
                version.contents().processor(),
                version.contents().images(),
                version.contents().tracked())
            .allMatch(Objects::nonNull);
  }

  void write(Declaration declared) throws IOException {
    Store.write(fileOf(declared), new Gson().toJson(this).getBytes(ISO_8859_1));
  }

  /**
   * The version's tracked files, and what git has changed of that list here. A node may have no git
   * at all, or an old checkout into which a sync has copied.
   */
  static Set<String> tracked(Optional<Holding> holding, Optional<GitCheckout.Index> index) {
    Set<String> tracked = new TreeSet<>();
    holding.ifPresent(held -> tracked.addAll(held.version.contents().tracked()));
    if (index.isPresent()) {
      Set<String> now = Set.copyOf(index.get().tracked());
      Set<String> before =
          Set.copyOf(holding.map(Holding::index).map(GitCheckout.Index::tracked).orElse(List.of()));
      tracked.removeIf(name -> before.contains(name) && !now.contains(name));
      now.stream().filter(not(before::contains)).forEach(tracked::add);
    }
    return tracked;
  }

  /** Those that it needs. */
  List<Snapshot> snapshots() {
    return Stream.concat(
            Stream.ofNullable(snapshot), Stream.ofNullable(former).map(Former::snapshot))
        .toList();
  }

  Holding with(Snapshot taken) {
    return new Holding(version, index, taken, former, onTrial);
  }

  Holding approved() {
    return new Holding(version, index, snapshot, former, false);
  }
}
