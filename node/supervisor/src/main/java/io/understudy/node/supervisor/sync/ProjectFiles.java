package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.FileNames;
import io.understudy.node.supervisor.rules.Merge;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The files of a project on this host, without the attachment of the override. */
final class ProjectFiles {
  static final String ENV = "./.env";

  /** For each entry of the project's folder. More than this is an archive, or a machine's own. */
  private static final Tree.Limit SPARE = new Tree.Limit(1_000, 16 << 20);

  private static final int SPARE_FILES_MAX = 10_000;

  final Hashes hashes;

  /** What the last searches have left out for its name. */
  final Set<String> unlistable = new TreeSet<>();

  /** What nothing uses, and is too large for a copy. */
  final Set<String> oversized = new TreeSet<>();

  private final Declaration declared;
  private final Tree tree;
  private final Scope scope;

  ProjectFiles(Declaration declared, Tree tree, Scope scope) throws IOException {
    this.declared = declared;
    this.tree = tree;
    this.scope = scope;
    hashes = new Hashes(declared);
  }

  Tree tree() {
    return tree;
  }

  Scope scope() {
    return scope;
  }

  /** Those of the version, with the folders that were searched for them. */
  List<Entry> used() throws IOException, HostException {
    Predicate<Entry> wanted =
        entry ->
            entry.isFolder() ? scope.mayHaveUsedFiles(entry.name()) : has(Scope.Role.USED, entry);
    return tree.walk(Scope.ROOT, wanted.and(this::isListable), Tree.Limit.PROJECT)
        .orElseThrow(() -> tree.tooLarge("name large data in engine.local"));
  }

  /** A file that only its owner may read goes to no other host unless the project needs it. */
  List<Entry> spare() throws IOException {
    Predicate<Entry> wanted = entry -> !entry.isPrivate() && isSpare(entry) && isListable(entry);
    List<Entry> spare = new ArrayList<>();
    for (Entry top : tree.list(tree.find(Scope.ROOT).orElseThrow())) {
      tree.walk(top.name(), wanted, SPARE)
          .map(ProjectFiles::filesOf)
          .filter(found -> spare.size() + found.size() <= SPARE_FILES_MAX)
          .ifPresentOrElse(spare::addAll, () -> oversized.add(top.name()));
    }
    return spare;
  }

  private boolean isListable(Entry entry) {
    if (FileNames.isUnlistable(entry.name())) {
      unlistable.add(entry.name());
      return false;
    }
    return true;
  }

  boolean isSpare(Entry entry) {
    return entry.isFolder() ? scope.mayHaveSpareFiles(entry.name()) : has(Scope.Role.SPARE, entry);
  }

  static List<Entry> filesOf(List<Entry> entries) {
    return entries.stream().filter(Entry::isFileOrLink).toList();
  }

  /** The file or link of that name, whatever its role. */
  Optional<Entry> find(String name) {
    return tree.find(name)
        .filter(file -> file.isFileOrLink() && !isAttachment(file) && tree.leadsTo(name));
  }

  String digestOf(String name) throws IOException {
    Optional<Entry> file = find(name);
    return file.isPresent() ? hashes.of(file.get()) : Merge.ABSENT;
  }

  private boolean has(Scope.Role role, Entry file) {
    return scope.roleOf(file.name()) == role && !isAttachment(file);
  }

  private boolean isAttachment(Entry file) {
    if (file.isLink()) {
      return Compose.isOurs(declared, HostFiles.linkTarget(file.path()).orElse(file.path()));
    }
    // The node may have made .env for its line alone.
    return file.name().equals(ENV)
        && declared.madeEnv().filter(Files::exists).isPresent()
        && HostFiles.read(file.path()).map(Attachment::withoutLine).orElse("").isEmpty();
  }

  static byte[] ownersEnv(Path env) throws IOException {
    return Attachment.withoutLine(Files.readString(env, ISO_8859_1)).getBytes(ISO_8859_1);
  }
}
