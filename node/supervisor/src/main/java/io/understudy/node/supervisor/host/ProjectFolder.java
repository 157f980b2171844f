package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The owner's folder, as far as the node attaches the shared override to it. */
public record ProjectFolder(ProgramRunner runner, Declaration declared, Path folder) {
  public static ProjectFolder of(ProgramRunner runner, Declaration declared) {
    return new ProjectFolder(runner, declared, declared.folder());
  }

  private Path override() {
    return declared.sharedOverride().orElseThrow();
  }

  private Path link() {
    return folder.resolve(Attachment.LINK_NAME);
  }

  private Path env() {
    return folder.resolve(".env");
  }

  /** A pipe cannot take a line, and its reader may wait permanently. */
  private Optional<String> readEnv() {
    return Optional.of(env()).filter(Files::isRegularFile).flatMap(HostFiles::read);
  }

  public boolean hasLink() {
    return HostFiles.linkTarget(link()).equals(declared.sharedOverride());
  }

  public boolean hasLine() {
    return Attachment.hasLine(readEnv().orElse(""), override());
  }

  public boolean isAttached() {
    return declared.sharedOverride().isPresent() && (hasLink() || hasLine());
  }

  /** Fails if Compose does not say which version it is. */
  public Attachment choose(Compose compose) throws HostException {
    boolean linkIsRead =
        !Attachment.sets(compose.env(), "COMPOSE_FILE")
            && Compose.OVERRIDE_NAMES.stream()
                .noneMatch(name -> Compose.isOwners(declared, folder.resolve(name)))
            && (hasLink() || !Files.exists(link(), LinkOption.NOFOLLOW_LINKS));
    boolean canOverride =
        isAttached()
            || compose
                .program()
                .canOverride(runner)
                .orElseThrow(() -> new HostException("Compose does not say which version it is"));
    return Attachment.choose(
        new Attachment.Facts(
            canOverride,
            compose.files().equals(compose.usualFiles()),
            linkIsRead,
            linkIsRead || (!Files.isSymbolicLink(env()) && !git().mayTrack(".env"))));
  }

  private GitCheckout git() {
    return new GitCheckout(runner, folder);
  }

  public StandbyLink standbyLink() {
    return new StandbyLink(declared, folder);
  }

  /** A missing line takes no link away, because the owner may just have replaced {@code .env}. */
  public void keepStandbyLink(boolean mayStart) throws IOException {
    if (hasLine() && !hasLink()) {
      standbyLink().keep(mayStart);
    } else if (mayStart || hasLink()) {
      standbyLink().remove();
    }
  }

  /**
   * Leaves the folder with that attachment, and without any other.
   *
   * @param mayCreateEnv false while the owner may be about to bring a new {@code .env}
   * @return false if it must be tried again
   */
  public boolean attach(Attachment attachment, List<Path> files, boolean mayCreateEnv)
      throws IOException {
    boolean done =
        attachment == Attachment.LINE ? addLine(files, mayCreateEnv) : !hasLine() || removeLine();
    if (attachment != Attachment.LINE) {
      standbyLink().remove();
    }
    hideFromGit(
        attachment == Attachment.LINK
            ? Optional.of(Attachment.LINK_NAME)
            : standbyLink().name().filter(_ -> attachment == Attachment.LINE));
    if (attachment == Attachment.LINK && !hasLink()) {
      Files.createSymbolicLink(link(), override());
      giveToOwner(link());
    } else if (attachment != Attachment.LINK && hasLink()) {
      Files.delete(link());
    }
    return done;
  }

  /** A failure must not keep the override from being attached. */
  private void hideFromGit(Optional<String> link) {
    try {
      git().exclude(link, Objects.requireNonNull(override().getParent()));
    } catch (IOException e) {
      Journal.warn("Could not hide the link in " + folder + " from git: " + e.getMessage());
    }
  }

  private Path madeEnv() {
    return declared.madeEnv().orElseThrow();
  }

  private boolean removeLine() throws IOException {
    boolean removed = editEnv(Attachment::withoutLine);
    if (removed && Files.deleteIfExists(madeEnv()) && Files.size(env()) == 0) {
      Files.delete(env());
    }
    return removed;
  }

  private boolean addLine(List<Path> files, boolean mayCreateEnv) throws IOException {
    if (mayCreateEnv && !Files.exists(env())) {
      HostFiles.write(madeEnv(), "");
      Files.createFile(env());
      giveToOwner(env());
      closeToOthers(env());
    }
    List<Path> names = files.stream().map(folder::relativize).toList();
    return editEnv(text -> Attachment.withLine(text, names, override()));
  }

  /** Under a lease, because the file has passwords, and its owner may be writing it. */
  private boolean editEnv(UnaryOperator<String> edit) {
    Optional<String> now = readEnv();
    if (now.isEmpty() || now.map(edit).equals(now)) {
      return now.isPresent();
    }
    Optional<LeasedFile> taken = LeasedFile.take(env());
    if (taken.isEmpty()) {
      return false;
    }
    try (LeasedFile file = taken.get()) {
      return file.replace(edit.apply(file.text()).getBytes(ISO_8859_1));
    }
  }

  /** An override that the owner has written through the link becomes the owner's own file. */
  public void returnOwnersOverride() throws IOException {
    var _ = hasLink() && returnToOwner(link());
  }

  /** Returns whether the owner had written through that link of the node's. */
  static boolean returnToOwner(Path link) throws IOException {
    String text = HostFiles.read(link).orElse("");
    if (text.isEmpty()
        || text.contains(Container.OVERRIDE_LABEL)
        || text.startsWith(Overrides.HEADER)) {
      return false;
    }
    Files.delete(link);
    Files.writeString(link, text, ISO_8859_1, StandardOpenOption.CREATE_NEW);
    giveToOwner(link);
    return true;
  }

  /** To the owner of its folder. */
  static void giveToOwner(Path file) throws IOException {
    Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .setOwner(Files.getOwner(Objects.requireNonNull(file.getParent())));
  }

  /** Whoever may run Compose can still read it. */
  public static void closeToOthers(Path file) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    view.setPermissions(PosixFilePermissions.fromString("rw-r-----"));
    try {
      view.setGroup(
          file.getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByGroupName("docker"));
    } catch (IOException _) {
      // Without that group, only root runs Compose.
    }
  }
}
