package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.util.List;
import java.util.Optional;

/**
 * In a subfolder, or with {@code --env-file}, Compose may ignore the line in {@code .env} and
 * search for the project's files. On a standby it then finds this link, whose file refuses each
 * command. The leader has no such link, because there those commands must work. Neither has a
 * single node, because the link also refuses another project that uses the same files.
 */
public record StandbyLink(Declaration declared, Path folder) {
  /** Compose prefers each of them to all other names of its kind. */
  private static final List<String> NAMES =
      List.of(Compose.OVERRIDE_NAMES.getFirst(), Compose.DEFAULT_NAMES.getFirst());

  private static final String REFUSAL =
      "only-the-leader-may-start-this--run-other-compose-commands-in-the-folder-of-the-project";

  private Path target() {
    return declared.sharedOverride().orElseThrow().resolveSibling("standby.yaml");
  }

  private boolean isLink(Path file) {
    return HostFiles.linkTarget(file).equals(Optional.of(target()));
  }

  /** Whether this node can be a standby, and Compose's search finds a project in the folder. */
  public boolean isNeeded() {
    return !declared.peers().isEmpty()
        && Compose.DEFAULT_NAMES.stream()
            .anyMatch(name -> Compose.isOwners(declared, folder.resolve(name)));
  }

  /** Empty if it is not needed, or the owner has files of both names. */
  public Optional<String> name() {
    return NAMES.stream()
        .filter(name ->
            isLink(folder.resolve(name))
                || !Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .filter(_ -> isNeeded());
  }

  void keep(boolean mayStart) throws IOException {
    removeAllBut(name().filter(_ -> !mayStart).map(folder::resolve));
    // That may have turned the link into the owner's file.
    Optional<String> name = name();
    String refusal = Overrides.refusal(target().resolveSibling(REFUSAL));
    if (name.isPresent() && !HostFiles.read(target()).equals(Optional.of(refusal))) {
      HostFiles.write(target(), refusal);
    }
    keepSpare(name);
    if (name.isPresent() && !mayStart) {
      create(folder.resolve(name.get()));
    }
  }

  void remove() throws IOException {
    removeAllBut(Optional.empty());
    keepSpare(Optional.empty());
  }

  /** A leader may crash. At the next boot, the override's unit copies this link into the folder. */
  private void keepSpare(Optional<String> name) throws IOException {
    for (String each : NAMES) {
      if (name.equals(Optional.of(each))) {
        create(target().resolveSibling(each));
      } else {
        Files.deleteIfExists(target().resolveSibling(each));
      }
    }
  }

  private void create(Path link) throws IOException {
    if (!isLink(link)) {
      Files.createSymbolicLink(link, target());
      Files.getFileAttributeView(link, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setOwner(Files.getOwner(folder));
    }
  }

  private void removeAllBut(Optional<Path> kept) throws IOException {
    for (Path link : NAMES.stream().map(folder::resolve).filter(this::isLink).toList()) {
      if (!ProjectFolder.returnToOwner(link) && !kept.equals(Optional.of(link))) {
        Files.deleteIfExists(link);
      }
    }
  }
}
