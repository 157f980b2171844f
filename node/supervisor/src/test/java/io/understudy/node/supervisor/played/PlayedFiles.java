package io.understudy.node.supervisor.played;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes a host's files, and starts its processes. These exclude each other: a new process shares
 * the open files of all tests for a moment, and Linux runs no script that is open for writing.
 */
final class PlayedFiles {
  private PlayedFiles() {}

  /** A resource of this package. */
  static String text(String name) {
    try {
      return Resources.toString(Resources.getResource(PlayedFiles.class, name), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void install(String name, Path target) throws IOException {
    write(target, text(name));
  }

  static synchronized void write(Path target, String text) throws IOException {
    Files.createDirectories(target.getParent());
    Files.writeString(target, text);
  }

  static synchronized Process start(ProcessBuilder command) throws IOException {
    return command.start();
  }

  static void installScript(String name, Path target) throws IOException {
    install(name, target);
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
