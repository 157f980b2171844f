package io.understudy.node.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Tells cheaply whether a program's start could end differently than the last one. */
public final class StartInputs {
  /** It changes with each update of a shared library. */
  private static final Path LIBRARIES = Path.of("/etc/ld.so.cache");

  private static final int FILES_MAX = 1_000;

  private StartInputs() {}

  /** Changes with these files, those directly in these folders, and the use of the port. */
  public static String stamp(boolean withPort, int port, Path... paths) {
    return (withPort && LocalPort.isTaken(new InetSocketAddress(port)))
        + Stream.concat(Stream.of(LIBRARIES), Stream.of(paths))
            .map(StartInputs::stamps)
            .toList()
            .toString();
  }

  private static List<String> stamps(Path path) {
    try (Stream<Path> files = Files.walk(path, 1, FileVisitOption.FOLLOW_LINKS)) {
      return files.limit(FILES_MAX).sorted().map(StartInputs::attributes).toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }

  private static String attributes(Path file) {
    try {
      return Files.readAttributes(file, "unix:ino,size,mode,uid,lastModifiedTime").toString();
    } catch (IOException _) {
      return "";
    }
  }
}
