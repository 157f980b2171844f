package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The git repository in which a project's folder may lie. */
public record GitCheckout(ProgramRunner runner, Path folder) {
  /** How git prints a byte, a quote or a backslash of a name. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3}|.)");

  /**
   * What git knows of the folder.
   *
   * @param commit empty before the first one
   * @param tracked each begins with "./", and has one character for each byte
   */
  public record Index(String commit, List<String> tracked) {}

  /** Empty if git tracks nothing here, or does not answer. */
  public Optional<Index> index() {
    if (!exists()) {
      return Optional.empty();
    }
    Outcome listed = read("-c", "core.quotePath=true", "ls-files", "--recurse-submodules");
    if (!listed.succeeded() || listed.output().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Index(
            read("rev-parse", "--short=7", "--verify", "HEAD").text().orElse(""),
            listed.output().lines().map(name -> "./" + unquote(name)).distinct().toList()));
  }

  /** Whether each tracked file is as in the commit. Git may run the owner's filters for that. */
  public boolean isClean() {
    List<String> words = new ArrayList<>();
    try {
      Map<String, Object> owner = Files.readAttributes(folder, "unix:uid,gid");
      if (!Integer.valueOf(0).equals(owner.get("uid"))) {
        words.addAll(
            List.of(
                "setpriv",
                "--reuid=" + owner.get("uid"),
                "--regid=" + owner.get("gid"),
                "--clear-groups"));
      }
    } catch (IOException _) {
      return false;
    }
    words.addAll(
        command("--no-optional-locks", "status", "--porcelain", "--untracked-files=no", ".")
            .words());
    return runner
        .run(
            Command.of(words)
                .in(folder)
                .setting(Map.of("HOME", "/nonexistent"))
                .within(Command.LONG))
        .text()
        .equals(Optional.of(""));
  }

  /** Root must not rewrite the owner's index. */
  private Outcome read(String... arguments) {
    return runner.run(command("--no-optional-locks").with(arguments).within(Command.LONG));
  }

  /** A backslash stays before a control character's letter, since no copy takes either. */
  private static String unquote(String name) {
    if (!name.startsWith("\"")) {
      return name;
    }
    return ESCAPE
        .matcher(name.substring(1, name.length() - 1))
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                escape.group(1).length() == 3
                    ? Character.toString(Integer.parseInt(escape.group(1), 8))
                    : escape.group().replace("\\\"", "\"")));
  }

  private boolean exists() {
    return Stream.iterate(HostFiles.real(folder), Objects::nonNull, Path::getParent)
        .anyMatch(above -> Files.exists(above.resolve(".git")));
  }

  private Outcome git(String... arguments) {
    return runner.run(command(arguments));
  }

  private Command command(String... arguments) {
    return Command.of("git", "-c", "safe.directory=*", "-c", "core.fsmonitor=false")
        .with(arguments)
        .in(folder);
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
