package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Small files of the host. What cannot be read counts as absent. */
public final class HostFiles {
  private static final int SIZE_MAX = 1 << 20;
  private static final int LINKS_MAX = 40;

  private HostFiles() {}

  /** With one character for each byte. */
  public static Optional<String> read(Path file) {
    try (InputStream bytes = new FileInputStream(file.toFile())) {
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      byte[] block = new byte[512];
      for (int count = bytes.read(block);
          count >= 0 && text.size() < SIZE_MAX;
          count = bytes.read(block)) {
        text.write(block, 0, count);
      }
      return Optional.of(text.toString(ISO_8859_1));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Replaces the file in one step, and makes its folder. */
  public static void write(Path file, String text) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID());
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    try {
      Files.writeString(next, text);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  public static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      Journal.warn("Could not remove " + file + ": " + e.getMessage());
    }
  }

  /** Returns whether it is gone, also after a power cut. */
  public static boolean deleteDurably(Path file) {
    try (FileChannel folder = FileChannel.open(Objects.requireNonNull(file.getParent()))) {
      Files.deleteIfExists(file);
      folder.force(true);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether a path in that list, which has one on each line, has changed in any way. */
  public static boolean anyChangedSince(Path list, Instant time) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(Files.newInputStream(list), UTF_8))) {
      return lines.lines().anyMatch(path -> hasChangedSince(Path.of(path), time));
    } catch (IOException _) {
      return false;
    }
  }

  /** The folder of a path that is gone has changed too. */
  private static boolean hasChangedSince(Path path, Instant time) {
    try {
      return Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS)
              instanceof FileTime changed
          && changed.toInstant().isAfter(time);
    } catch (IOException _) {
      return false;
    }
  }

  public static Optional<Instant> modified(Path file) {
    try {
      return Optional.of(Files.getLastModifiedTime(file).toInstant());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  public static Optional<Path> linkTarget(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** In the order of their names. */
  public static List<Path> list(Path folder) {
    String[] names = folder.toFile().list();
    return names == null ? List.of() : Stream.of(names).sorted().map(folder::resolve).toList();
  }

  /** Follows the links in a path, of which the end may be missing. */
  public static Path real(Path path) {
    return real(path.toAbsolutePath(), LINKS_MAX);
  }

  private static Path real(Path path, int links) {
    Path parent = path.getParent();
    if (parent == null) {
      return path;
    }
    Path here = real(parent, links).resolve(path.getFileName()).normalize();
    return linkTarget(here)
        .filter(_ -> links > 0)
        .map(target -> real(here.resolveSibling(target), links - 1))
        .orElse(here);
  }

  /** Changes with any of these files, and when one appears or disappears. */
  public static long stamp(Collection<Path> files) {
    long stamp = 0;
    for (Path file : files) {
      stamp = 31 * stamp + file.hashCode();
      try {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        stamp += Objects.hash(found.fileKey(), found.lastModifiedTime(), found.size());
      } catch (IOException _) {
        // Its absence is part of the stamp.
      }
    }
    return stamp;
  }
}
