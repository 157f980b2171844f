package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.testing.SystemTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user whose sudo wants a password. Each command has its own /run and /var. */
@SystemTier
final class SshShellTest {
  /** As sudo-rs 0.2.5 does, it takes all input that is there when it reads the password. */
  private static final String SUDO =
      """
      [ "$2" = -S ] || exit 1
      yes hi | head -n 200000
      yes 'sudo: unable to resolve host' | head -n 5000 >&2
      IFS= read -r password
      while IFS= read -r -t 0.2 _; do :; done
      [ "$password" = right ] || exit 1
      [ ! -e "${0%/*}/revoked" ] || { echo 'sudo: not allowed' >&2; exit 1; }
      shift 4
      exec "$@"
      """;

  private static final String HOST =
      """
      mount -t tmpfs tmpfs /run && mount -t tmpfs tmpfs /var && mkdir /var/{cache,lib,tmp} || exit
      PATH=.:$PATH exec sh -c "$1"
      """;

  @TempDir private Path programs;

  @BeforeEach
  void installPrograms() throws IOException {
    install("id", "echo 1000");
    install("sudo", SUDO);
  }

  @Test
  void aScriptGetsAllItsInputAndNotThePassword() {
    try (Shell shell = open()) {
      ByteArrayOutputStream copied = new ByteArrayOutputStream();
      Shell.Input input = stream -> stream.write("one\ntwo\n".getBytes(UTF_8));

      assertThat(shell.run("cat", Shell.BRIEF, input, _ -> {}))
          .isEqualTo(new Shell.Reply(0, "one\ntwo\n"));
      assertThat(shell.copy("cat", input, copied).status()).isZero();
      assertThat(copied.toString(UTF_8)).isEqualTo("one\ntwo\n");
    }
  }

  @Test
  void aLaterRefusalOfSudoIsReported() throws IOException {
    try (Shell shell = open()) {
      Files.createFile(programs.resolve("revoked"));

      Shell.Reply reply = shell.run("true");

      assertThat(reply.status()).isEqualTo(1);
      assertThat(reply.lastLine()).isEqualTo("sudo: not allowed");
    }
  }

  /** The user mistypes the password once. */
  private Shell open() {
    ImmutableList<String> launcher =
        ImmutableList.of(
            "env",
            "--chdir=" + programs,
            "unshare",
            "--map-root-user",
            "--mount",
            "bash",
            "-c",
            HOST,
            "host");
    return new SshShell("a", launcher, ImmutableList.of())
        .open(attempt -> attempt == 1 ? "wrong" : "right");
  }

  private void install(String name, String script) throws IOException {
    Path file = Files.writeString(programs.resolve(name), "#!/bin/bash\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
