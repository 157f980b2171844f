package io.understudy.node.driver.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** The copies of TLS keys that ZooKeeper's client reads. */
final class NamelessFileTest {
  @Test
  void itCanBeReadAndIsInNoFolder() throws IOException {
    try (NamelessFile file = NamelessFile.holding("a key")) {
      assertThat(file.path()).hasContent("a key");
      assertThat(Files.readSymbolicLink(file.path()).toString()).endsWith(" (deleted)");
    }
  }
}
