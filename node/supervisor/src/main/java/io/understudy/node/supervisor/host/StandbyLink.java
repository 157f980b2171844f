package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * In a subfolder, or with {@code --env-file}, Compose may ignore the line in {@code .env} and
 * search for the project's files. On a standby it then finds this link, whose file refuses each
 * command. The leader has no such link, because there those commands must work.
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

  /** Whether Compose's search finds a project in the folder. */
  public boolean isNeeded() {
    return Compose.DEFAULT_NAMES.stream()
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

  void put() throws IOException {
    removeAllBut(name().map(folder::resolve));
    // That may have turned the link into the owner's file.
    Optional<Path> link = name().map(folder::resolve);
    String refusal = Overrides.refusal(target().resolveSibling(REFUSAL));
    if (link.isPresent() && !HostFiles.read(link.get()).equals(Optional.of(refusal))) {
      HostFiles.write(target(), refusal);
      Files.deleteIfExists(link.get());
      ProjectFolder.giveToOwner(Files.createSymbolicLink(link.get(), target()));
    }
  }

  void remove() throws IOException {
    removeAllBut(Optional.empty());
  }

  private void removeAllBut(Optional<Path> kept) throws IOException {
    for (Path link : NAMES.stream().map(folder::resolve).filter(this::isLink).toList()) {
      if (!ProjectFolder.returnToOwner(link) && !kept.equals(Optional.of(link))) {
        Files.deleteIfExists(link);
      }
    }
  }
}
