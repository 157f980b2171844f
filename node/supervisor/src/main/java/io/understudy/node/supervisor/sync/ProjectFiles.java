package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Sha256;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The files of a project on this host, without the attachment of the override. */
record ProjectFiles(Declaration declared, Tree tree, Scope scope) {
  static final String ENV = "./.env";

  /** For each entry of the project's folder. More than this is an archive, or a machine's own. */
  private static final Tree.Limit SPARE = new Tree.Limit(1_000, 16 << 20);

  private static final int SPARE_FILES_MAX = 10_000;

  /** With the folders that were searched for them. */
  List<Entry> used() throws IOException, HostException {
    return tree.walk(
            Scope.ROOT,
            entry ->
                entry.isFolder()
                    ? scope.mayHaveUsedFiles(entry.name())
                    : has(Scope.Role.USED, entry),
            Tree.Limit.PROJECT)
        .orElseThrow(() -> tree.tooLarge("keep large data outside that folder"));
  }

  /** A file that only its owner may read goes to no other host unless the project needs it. */
  List<Entry> spare() throws IOException {
    Predicate<Entry> wanted = entry -> !entry.isPrivate() && isSpare(entry);
    List<Entry> spare = new ArrayList<>();
    for (Entry top : tree.list(tree.find(Scope.ROOT).orElseThrow())) {
      List<Entry> found = filesOf(tree.walk(top.name(), wanted, SPARE).orElse(List.of()));
      if (spare.size() + found.size() <= SPARE_FILES_MAX) {
        spare.addAll(found);
      }
    }
    return spare;
  }

  boolean isSpare(Entry entry) {
    return entry.isFolder() ? scope.mayHaveSpareFiles(entry.name()) : has(Scope.Role.SPARE, entry);
  }

  static List<Entry> filesOf(List<Entry> entries) {
    return entries.stream().filter(Entry::isFileOrLink).toList();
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

  static String digest(Entry file) throws IOException {
    if (file.isLink()) {
      return Sha256.of("-> " + Files.readSymbolicLink(file.path()));
    }
    return file.name().equals(ENV) ? Sha256.of(ownersEnv(file.path())) : Sha256.of(file.path());
  }

  static byte[] ownersEnv(Path env) throws IOException {
    return Attachment.withoutLine(Files.readString(env, ISO_8859_1)).getBytes(ISO_8859_1);
  }
}
