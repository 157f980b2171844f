package io.understudy.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.lab.process.LabException;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class PatronictlTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir Path directory;

  @Test
  void withoutItsClientForZooKeeperThereIsNothingToCompareWith() throws IOException {
    Patronictl patronictl =
        patronictl(
            """
            echo "Error: 'Can not find suitable configuration of distributed configuration store" >&2
            echo "Available implementations: etcd, etcd3, kubernetes'" >&2
            exit 1
            """);

    assertThat(patronictl.speaksZooKeeper(LIMIT)).isFalse();
    assertThat(Patronictl.HINT).contains("apt-get install patroni python3-kazoo");
  }

  @Test
  void aListIsMeasured() throws IOException {
    Patronictl patronictl = patronictl("echo '+ Cluster: bench (uninitialized) +'");

    assertThat(patronictl.speaksZooKeeper(LIMIT)).isTrue();
    assertThat(patronictl.list(LIMIT)).isPositive();
  }

  @Test
  void anyOtherFailureIsShown() throws IOException {
    Patronictl patronictl = patronictl("echo 'Connection time-out'; exit 1");

    assertThat(patronictl.speaksZooKeeper(LIMIT)).isTrue();
    assertThatThrownBy(() -> patronictl.list(LIMIT))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("Connection time-out");
  }

  private Patronictl patronictl(String script) throws IOException {
    Path program = directory.resolve("patronictl");
    Files.writeString(program, "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return new Patronictl(program, directory.resolve("patronictl.yaml"));
  }
}
