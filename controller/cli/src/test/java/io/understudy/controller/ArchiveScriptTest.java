package io.understudy.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The start script of the archive in a folder with an odd name, with a Java that prints its
 * arguments.
 */
@SystemTier
final class ArchiveScriptTest {
  @TempDir private Path folder;
  private Path home;
  private Path java;

  @BeforeEach
  void unpack() throws IOException {
    home = folder.resolve("My Tools (new) & $HOME 'é'/understudy 1");
    java = folder.resolve("Java 25/bin/java");
    Files.createDirectories(home.resolve("lib"));
    Files.createDirectories(folder.resolve("Java 25/bin"));
    Files.copy(
        Path.of("../../ops/packages/archive/understudy"),
        home.resolve("understudy"),
        StandardCopyOption.COPY_ATTRIBUTES);
    installJava("25.0.1");
  }

  @Test
  void itStartsFromAnyFolderWithItsArgumentsAsTheyAre() throws Exception {
    assertThat(run(0, home.resolve("understudy"), "pause", "--reason", "two  words; $x"))
        .contains("\n-cp\n" + home.toRealPath() + "/lib/*\nio.understudy.controller.Main\n")
        .endsWith("\npause\n--reason\ntwo  words; $x\n");
  }

  @Test
  void itStartsThroughLinks() throws Exception {
    Path first = Files.createSymbolicLink(home.resolve("us"), Path.of("understudy"));
    Path second = Files.createSymbolicLink(folder.resolve("understudy"), first);
    assertThat(run(0, second, "status")).contains("\n" + home.toRealPath() + "/lib/*\n");
  }

  @Test
  void anOldJavaIsNamed() throws Exception {
    installJava("21.0.4");
    // What else is installed on this machine may fit.
    assertThat(runWithoutOtherJava(home.resolve("understudy"), "status"))
        .contains("needs Java 25 or later, but JAVA_HOME has Java 21; install one from https://");
  }

  @Test
  void anIncompleteFolderIsNamed() throws Exception {
    Files.delete(home.resolve("lib"));
    assertThat(run(1, home.resolve("understudy"), "status"))
        .contains("/lib is missing; unpack the whole archive");
  }

  private void installJava(String version) throws IOException {
    Files.writeString(
        java,
        """
        #!/bin/sh
        [ "$1" = -version ] && { echo 'openjdk version "%s" 2025-09-16' >&2; exit; }
        printf '%%s\\n' "$@"
        """
            .formatted(version));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
  }

  /** Hides /usr/lib/jvm by a copy of the script that looks elsewhere. */
  private String runWithoutOtherJava(Path script, String argument) throws Exception {
    String text = Files.readString(script);
    assertThat(text).contains("/usr/lib/jvm/*").contains("command -v java)");
    Files.writeString(
        script,
        text.replace("/usr/lib/jvm/*", "/nonexistent/*").replace("command -v java)", "false)"));
    return run(1, script, argument);
  }

  private String run(int status, Path script, String... arguments) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(script.toString()).directory(folder.toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("JAVA_HOME", folder.resolve("Java 25").toString());
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isEqualTo(status);
    return text;
  }
}
