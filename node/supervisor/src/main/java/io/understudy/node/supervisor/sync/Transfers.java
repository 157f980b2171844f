package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;

/** The programs that move files: tar between nodes, and rsync on one. Both keep numeric owners. */
record Transfers(ProgramRunner runner) {
  static final Duration TIME_MAX = Duration.ofMinutes(30);

  /** Its output goes to that of this program. */
  static Command compressing(Command command) {
    return piped("\"$@\" | nice gzip -1", command).passing(Command.Streams.OWN_OUTPUT);
  }

  /** It reads the input of this program. */
  static Command expanding(Command command) {
    return piped("gunzip | \"$@\"", command).passing(Command.Streams.OWN_INPUT);
  }

  private static Command piped(String pipe, Command command) {
    return Command.of("bash", "-o", "pipefail", "-c", pipe, "sync")
        .with(command.words())
        .within(TIME_MAX);
  }

  /** A file that is being written does not stop it. The other node checks all that count. */
  void pack(Tree from, Collection<String> names) throws HostException, IOException {
    Command tar =
        Command.of("tar", "--create", "--numeric-owner", "--no-recursion", "--ignore-failed-read")
            .with("--warning=no-file-changed", "--verbatim-files-from");
    Outcome packed = runWith(compressing(tar).in(from.root()), names);
    if (packed.status() > 1) {
      throw new HostException("the files cannot be read: " + packed.complaint());
    }
  }

  /** The next step that writes waits for its end, also if this one is killed. */
  static Command writing(Store store, Command command) {
    return Command.of("flock", "--shared", "" + store.writersLock())
        .with(command.words())
        .within(command.limit());
  }

  void unpack(Store store, Tree to) throws HostException, IOException {
    Command tar = writing(store, Command.of("tar", "--extract", "--numeric-owner"));
    if (!runner.run(expanding(tar).in(to.root())).succeeded()) {
      discardInput();
      throw new HostException(
          "the files have not arrived whole (is the disk of " + to.root() + " full?)");
    }
  }

  /** Otherwise the sender fails too, and its broken pipe hides the reason. */
  static void discardInput() throws IOException {
    System.in.transferTo(OutputStream.nullOutputStream());
  }

  /** Replaces each file in one step. It changes no folder that is not among the names. */
  void copy(Store store, Tree from, Tree to, Collection<String> names)
      throws HostException, IOException {
    Command rsync =
        Command.of("rsync", "-lptgo", "--dirs", "--numeric-ids", "--ignore-times")
            .with("--no-implied-dirs", from.root() + "/", to.root() + "/")
            .within(TIME_MAX);
    Outcome copied = runWith(writing(store, rsync), names);
    if (!copied.succeeded()) {
      throw new HostException("files cannot be copied to " + to.root() + ": " + copied.complaint());
    }
  }

  private Outcome runWith(Command command, Collection<String> names) throws IOException {
    Path list = Files.createTempFile(Store.make(), "names-", "");
    try {
      Files.write(list, names, ISO_8859_1);
      return runner.run(command.with("--files-from=" + list));
    } finally {
      Files.delete(list);
    }
  }

  /** Writes the file system of that path to its disk. */
  void flush(Path path) throws HostException {
    if (!runner.run(Command.of("sync", "--file-system", "" + path).within(TIME_MAX)).succeeded()) {
      throw new HostException("the disk of " + path + " cannot be written");
    }
  }
}
