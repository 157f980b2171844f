package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.model.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A file, link or folder as it was found.
 *
 * @param name as {@link io.understudy.node.supervisor.rules.Scope} has it
 * @param changed when anything of it was changed on this host
 */
record Entry(
    String name,
    Path path,
    int mode,
    int user,
    int group,
    long size,
    Instant modified,
    Instant changed) {
  private static final int TYPE = 0170000;

  /** Empty if it does not exist. It follows no link. */
  static Optional<Entry> read(String name, Path path) {
    Map<String, Object> found;
    try {
      found =
          Files.readAttributes(
              path, "unix:mode,uid,gid,size,lastModifiedTime,ctime", LinkOption.NOFOLLOW_LINKS);
    } catch (IOException _) {
      return Optional.empty();
    }
    return Optional.of(
        new Entry(
            name,
            path,
            field(found, "mode", Integer.class),
            field(found, "uid", Integer.class),
            field(found, "gid", Integer.class),
            field(found, "size", Long.class),
            field(found, "lastModifiedTime", FileTime.class).toInstant(),
            field(found, "ctime", FileTime.class).toInstant()));
  }

  private static <T> T field(Map<String, Object> found, String key, Class<T> type) {
    return type.cast(Objects.requireNonNull(found.get(key)));
  }

  boolean isFolder() {
    return (mode & TYPE) == 0040000;
  }

  boolean isLink() {
    return (mode & TYPE) == 0120000;
  }

  boolean isFileOrLink() {
    return (mode & TYPE) == 0100000 || isLink();
  }

  /** Only its owner may read it. */
  boolean isPrivate() {
    return (mode & 0044) == 0;
  }

  Access access() {
    return new Access(mode & ~TYPE, user, group);
  }

  static Optional<Access> accessOf(Path path) {
    return read("", path).map(Entry::access);
  }

  /** It follows no link. */
  static void grant(Path path, Access access) throws IOException {
    Files.setAttribute(path, "unix:uid", access.user(), LinkOption.NOFOLLOW_LINKS);
    Files.setAttribute(path, "unix:gid", access.group(), LinkOption.NOFOLLOW_LINKS);
    Files.setAttribute(path, "unix:mode", access.mode(), LinkOption.NOFOLLOW_LINKS);
  }

  static void createFolder(Path path, Access access) throws IOException {
    grant(Files.createDirectory(path), access);
  }
}
