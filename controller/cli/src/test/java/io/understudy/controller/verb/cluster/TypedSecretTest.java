package io.understudy.controller.verb.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.controller.Harness;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.SystemTerminal;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Understudy;
import io.understudy.testing.SystemTier;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code cluster apply} and {@code setup} ask for a secret that no host has. */
final class TypedSecretTest {
  @TempDir private Path home;

  /** Asks at the terminal of its process. */
  static final class Asking {
    private Asking() {}

    public static void main(String[] arguments) {
      Environment fake = new Harness(Path.of(".")).environment();
      Environment real =
          new Environment(
              fake.variables(),
              fake.home(),
              System.out,
              System.err,
              new SystemTerminal(System.getProperties()),
              fake.clock(),
              fake.zone(),
              fake.channels(),
              fake.pause(),
              fake.interrupts(),
              fake.noted());
      HostAccess access = new HostAccess(new Understudy(real, (_, _) -> 0));
      System.out.println("user <" + access.askSecret("live-username") + ">");
      System.out.println("password <" + access.askSecret("live-password") + ">");
    }
  }

  @Test
  @SystemTier
  void aTerminalAsksTwiceForAPasswordUntilBothEntriesAgree() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/script")), "install the package bsdutils for this");
    String java =
        "timeout --foreground 120 '%s/bin/java' '%s'"
            .formatted(System.getProperty("java.home"), Asking.class.getName());
    ProcessBuilder terminal =
        new ProcessBuilder("script", "-qec", java, "/dev/null").redirectErrorStream(true);
    terminal.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = terminal.start();
    try (OutputStream keyboard = process.getOutputStream()) {
      keyboard.write("anna\nhoarse\nhorse\nhorse\nhorse\n".getBytes(UTF_8));
      keyboard.flush();

      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
          .containsOnlyOnce("The two entries differ. live-password: ")
          .contains("user <anna>", "live-password, once more: ", "password <horse>");
    }
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void entriesThatKeepDifferingEndTheCommand() {
    try (Harness harness = new Harness(home)) {
      harness.terminal.types("a", "b", "c", "d", "e", "f", "g", "g");

      assertThatThrownBy(() -> new HostAccess(harness.root()).askSecret("live-password"))
          .isInstanceOf(Failure.class)
          .hasMessageContaining("differ. No host was changed.");
    }
  }
}
