package io.understudy.node.copier;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Root's file about one gateway's engine. Folders and nodes come from it, never from a request.
 *
 * @param store where copies are kept
 * @param engine the folder of the engine's agent
 * @param group the control group of all the engine's processes
 * @param stamps the files in which systemd notes the last run of the engine's timers
 * @param passwords has a line USER:PASSWORD for each node that may copy
 */
record Settings(
    String gateway,
    Path socket,
    String socketOwner,
    Path store,
    Path engine,
    Path group,
    long bytesMax,
    Owners owners,
    List<String> folders,
    Exclusions exclusions,
    List<String> stamps,
    String address,
    int port,
    Path passwords,
    List<Node> nodes) {
  static final long MIB = 1 << 20;

  /** More than any setting allows. */
  static final long BYTES_MAX = 66_000 * MIB;

  /** ZooKeeper shares the disk, and stops when it is full. */
  private static final long RESERVE = 64 * MIB;

  private static final Pattern UNCLEAN = Pattern.compile("/(\\.\\.?)?(/|\\z)|[^\\x01-\\xff]");

  /** Another node, and how this one logs in there. */
  record Node(String id, String address, String user, Path password) {}

  static Settings read(Path file) throws IOException {
    Note note =
        Note.read(file)
            .filter(read -> !read.one("group").isEmpty())
            .orElseThrow(() -> new IOException(file + " is missing or old; run install.sh again"));
    return new Settings(
        note.one("gateway"),
        Path.of(note.one("socket")),
        note.one("socket-owner"),
        Path.of(new File(note.one("store")).getCanonicalPath()),
        Path.of(note.one("engine")),
        Path.of(note.one("group")),
        Long.parseLong(note.one("mib-max")) * MIB,
        note.one("owners").equals("names") ? Owners.NAMES : Owners.IDS,
        note.every("folder"),
        new Exclusions(note.every("folder"), note.every("except")),
        note.every("stamp"),
        note.one("address"),
        Integer.parseInt(note.one("port")),
        Path.of(note.one("passwords")),
        note.every("node").stream()
            .map(line -> line.split(" ", -1))
            .map(words -> new Node(words[0], words[1], words[2], Path.of(words[3])))
            .toList());
  }

  /** The engine's folders, without what is excluded. */
  Tree live() {
    return new Tree("", exclusions);
  }

  List<String> roots() {
    return Stream.concat(folders.stream(), stamps.stream()).toList();
  }

  static boolean isWithin(List<String> roots, String path) {
    return roots.stream().anyMatch(root -> path.equals(root) || path.startsWith(root + "/"))
        && !UNCLEAN.matcher(path).find();
  }

  static void requireSize(long bytes, long bytesMax, String remedy) throws IOException {
    if (bytes > bytesMax) {
      throw new IOException(
          "the engine's state has %d MiB, and the limit is %d MiB; %s, or raise engine.state-max-mib"
              .formatted(Math.ceilDiv(bytes, MIB), bytesMax / MIB, remedy));
    }
  }

  /** Fails unless so many bytes fit on the disk of that folder. */
  void requireRoom(Path folder, long bytes) throws IOException {
    boolean shared =
        folder.equals(store)
            || Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(store, "unix:dev"));
    long needed = bytes + (shared ? RESERVE : 0);
    long free = folder.toFile().getUsableSpace();
    if (free < needed) {
      throw new IOException(
          "the disk of %s is full: %d MiB are free, and the engine's state needs %d MiB; free some space"
              .formatted(folder, free / MIB, Math.ceilDiv(needed, MIB)));
    }
  }

  /** Fails unless the folder is what its path says, or could be made there. */
  static void requireUsable(String folder) throws IOException {
    Path there = existing(folder);
    if (!Files.isDirectory(there)) {
      throw new IOException(there + " is not a folder; create it, or correct engine.state");
    }
    if (!there.toRealPath().equals(there)) {
      throw new IOException(
          "%s leads through a symbolic link; if %s is the engine's folder, name that in engine.state"
              .formatted(there, there.toRealPath()));
    }
  }

  /** The folder, or the one in which it would be made. */
  static Path existing(String folder) {
    Path path = Path.of(folder);
    return Files.exists(path) || Files.isSymbolicLink(path) ? path : Path.of(Entry.parent(folder));
  }
}
