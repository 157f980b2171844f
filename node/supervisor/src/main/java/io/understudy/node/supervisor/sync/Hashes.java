package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Sha256;
import io.understudy.node.supervisor.model.Declaration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The digests of files. A file is read again only after it has changed. */
final class Hashes {
  /** A file may change again without a new time, until the clock has moved on. */
  private static final Duration TICK = Duration.ofSeconds(2);

  private final Path cache;
  private final Map<String, String> known;
  private final Map<String, String> used = new TreeMap<>();

  Hashes(Declaration declared) throws IOException {
    cache = declared.run().resolve("hashes");
    known = Store.read(cache).digests("file");
  }

  String of(Entry file) throws IOException {
    String stamp = Sha256.of(file.path().toUri() + " " + file.size() + " " + file.changed());
    boolean isSettled = file.changed().plus(TICK).isBefore(Instant.now());
    String digest = known.containsKey(stamp) ? known.get(stamp) : read(file);
    if (isSettled) {
      known.put(stamp, digest);
      used.put(stamp, digest);
    }
    return digest;
  }

  /** By name. It leaves out folders, and a file that was just removed. */
  Map<String, String> of(List<Entry> entries) throws IOException {
    Map<String, String> digests = new TreeMap<>();
    for (Entry file : ProjectFiles.filesOf(entries)) {
      try {
        digests.put(file.name(), of(file));
      } catch (NoSuchFileException _) {
        // The list is a moment older.
      }
    }
    return digests;
  }

  /** Our own line in {@code .env} is no part of that file. */
  static String read(Entry file) throws IOException {
    if (file.isLink()) {
      return Sha256.of("-> " + Files.readSymbolicLink(file.path()));
    }
    return file.name().equals(ProjectFiles.ENV)
        ? Sha256.of(ProjectFiles.ownersEnv(file.path()))
        : Sha256.of(file.path());
  }

  void save() throws IOException {
    Lines lines = new Lines();
    used.forEach((stamp, digest) -> lines.add("file", stamp, digest));
    Store.write(cache, lines.toBytes());
  }
}
