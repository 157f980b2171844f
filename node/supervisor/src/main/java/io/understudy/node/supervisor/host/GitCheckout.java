package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The git repository in which a project's folder may lie. */
record GitCheckout(ProgramRunner runner, Path folder) {
  private boolean exists() {
    return Stream.iterate(HostFiles.real(folder), Objects::nonNull, Path::getParent)
        .anyMatch(above -> Files.exists(above.resolve(".git")));
  }

  private Outcome git(String... arguments) {
    return runner.run(
        Command.of("git", "-c", "safe.directory=*", "-c", "core.fsmonitor=false")
            .with(arguments)
            .in(folder));
  }

  /** Only status 1 says that git knows the repository, and not the file. */
  boolean mayTrack(String name) {
    return exists() && git("ls-files", "--error-unmatch", name).status() != 1;
  }

  /**
   * Hides that file of the folder from git, in place of the one that was hidden before. The entry
   * comes first in {@code info/exclude}, so that its removal restores the owner's bytes.
   *
   * @param home of the shared override. The unit that takes the attachment away finds the entry by
   *     a link in there, and by its comment.
   */
  void exclude(Optional<String> name, Path home) throws IOException {
    if (!exists()) {
      return;
    }
    List<String> answer =
        git("rev-parse", "--git-common-dir", "--show-prefix").output().lines().toList();
    if (answer.isEmpty()) {
      return;
    }
    Path file = HostFiles.real(folder.resolve(answer.getFirst())).resolve("info/exclude");
    if (!HostFiles.real(file).equals(file)) {
      if (name.isPresent()) {
        throw new IOException(file + " leads through a link, which root does not follow");
      }
      return;
    }
    String prefix = answer.size() > 1 ? answer.get(1).replaceAll("[*?\\[\\\\]", "\\\\$0") : "";
    String comment = "# Added by Understudy for " + home.getFileName() + ", with the next line\n";
    String entry = name.map(each -> comment + "/" + prefix + each + "\n").orElse("");
    String before = Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
    String after =
        new String(entry.getBytes(UTF_8), ISO_8859_1)
            + before.replaceAll("(?d)" + Pattern.quote(comment) + ".*\n?", "");
    Path note = home.resolve("exclude");
    if (name.isPresent() && !HostFiles.linkTarget(note).equals(Optional.of(file))) {
      Files.deleteIfExists(note);
      Files.createSymbolicLink(note, file);
    }
    if (!after.equals(before)) {
      create(file);
      Files.writeString(file, after, ISO_8859_1, TRUNCATE_EXISTING, NOFOLLOW_LINKS);
    }
  }

  private static void create(Path file) throws IOException {
    Path info = Objects.requireNonNull(file.getParent());
    if (!Files.exists(info)) {
      ProjectFolder.giveToOwner(Files.createDirectory(info));
    }
    if (!Files.exists(file)) {
      ProjectFolder.giveToOwner(Files.createFile(file));
    }
  }
}
