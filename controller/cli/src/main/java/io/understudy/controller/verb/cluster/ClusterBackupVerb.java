package io.understudy.controller.verb.cluster;

import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.AuthorityException;
import io.understudy.controller.apply.Shell;
import io.understudy.controller.apply.SshShell;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Understudy;
import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes an archive of what cannot be made again, and records that in the authority. */
@Command(
    name = "backup",
    description = {
      "Write the cluster file, the authority, the packages and IBKR's download as a tar archive.",
      "It contains all keys, and is not encrypted: keep it on another machine that you trust."
    })
final class ClusterBackupVerb implements Callable<Integer> {
  /** As scp reads it. A single letter is a drive of Windows. */
  private static final Pattern REMOTE = Pattern.compile("([^/:]{2,}):(?:~/)?(.+)");

  private final Understudy root;

  @Mixin private final ClusterOptions options = new ClusterOptions();

  @Option(
      names = "--to",
      paramLabel = "[DESTINATION:]FILE",
      description = "A file here, or on another machine through ssh (default: standard output).")
  private Optional<String> to = Optional.empty();

  ClusterBackupVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() throws InterruptedException {
    Environment environment = root.environment();
    if (to.isEmpty() && environment.terminal().outIsScreen()) {
      throw Failure.usage(
          "The archive contains all keys, so it does not go to a terminal. Run `understudy cluster"
              + " backup --to OTHER-MACHINE:understudy.tar`.");
    }
    // A pipe takes the archive even if the program at its end fails.
    boolean certain = to.isPresent() || Files.isRegularFile(Path.of("/dev/stdout"));
    String cluster = options.read().name();
    try (Authority authority = Authority.open(options.authority(), cluster, environment.clock())) {
      if (to.isPresent()) {
        store(to.get());
      } else {
        archive(environment.out());
        if (environment.out().checkError()) {
          throw new IOException("the archive could not be written completely");
        }
      }
      if (certain) {
        authority.recordBackup();
      }
    } catch (AuthorityException e) {
      throw Failure.usage(e.sentence());
    } catch (IOException e) {
      throw Failure.usage("No backup was taken: " + e.getMessage() + ".");
    }
    environment.tell(
        certain
            ? "The backup is on record. Keep it on another machine, where only you can read it."
            : "The archive went into a pipe, so it is not on record. One that is written with --to is.");
    return ExitCode.DONE.number();
  }

  /** An earlier backup is replaced only by a complete one. */
  private void store(String place) throws IOException, InterruptedException {
    Matcher remote = REMOTE.matcher(place);
    Path file = remote.matches() ? options.file().resolveSibling("backup.tar") : Path.of(place);
    try (AtomicFile backup = AtomicFile.begin(file)) {
      try (OutputStream out = backup.openPrivately()) {
        archive(out);
      }
      if (!remote.matches()) {
        backup.commit();
        return;
      }
      String script =
          "umask 077; f=%s; [ ! -d \"$f\" ] && cat >\"$f.part\" && [ $(wc -c <\"$f.part\") -eq %d ] && sync && mv -- \"$f.part\" \"$f\""
              .formatted(Shell.quote(remote.group(2)), Files.size(backup.draft()));
      ProcessBuilder ssh =
          new ProcessBuilder(
              "ssh", SshShell.NO_AGENT, "--", remote.group(1), "sh -c " + Shell.quote(script));
      if (ssh.inheritIO().redirectInput(backup.draft().toFile()).start().waitFor() != 0) {
        throw new IOException(place + " could not be written through ssh; name a file there");
      }
    } catch (FileSystemException e) {
      throw new IOException(file + " cannot be written; check its folder", e);
    }
  }

  private void archive(OutputStream out) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("tar", "-cf", "-"));
    ClusterFolder folder = new ClusterFolder(options.file().resolveSibling(""));
    for (Path each :
        List.of(options.file(), options.authority(), folder.debs(), folder.programs())) {
      if (Files.exists(each)) {
        Path path = each.toRealPath();
        String name = String.valueOf(path.getFileName());
        command.addAll(
            List.of("-C", "" + path.getParent(), name.startsWith("-") ? "./" + name : name));
      }
    }
    Process tar =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (InputStream archive = tar.getInputStream()) {
      var _ = archive.transferTo(out);
    }
    if (tar.waitFor() != 0) {
      throw new IOException("tar failed, see above");
    }
  }
}
