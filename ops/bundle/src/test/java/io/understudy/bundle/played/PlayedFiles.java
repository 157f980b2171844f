package io.understudy.bundle.played;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The resources of this package. */
final class PlayedFiles {
  private PlayedFiles() {}

  static String text(String name) {
    try {
      return Resources.toString(Resources.getResource(PlayedFiles.class, name), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void install(String name, Path target) throws IOException {
    Files.createDirectories(target.getParent());
    Files.writeString(target, text(name));
  }

  static void installScript(String name, Path target) throws IOException {
    install(name, target);
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
