package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigWatchTest {
  private static final String LOADED = "coordination: {alone: true}\n";

  private final AtomicInteger reports = new AtomicInteger();

  @Test
  void onlyAnotherTextIsReportedAndOnlyOnce(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("understudyd.yaml"), LOADED);
    ConfigWatch watch = new ConfigWatch(file, LOADED, reports::incrementAndGet);

    Files.writeString(file, LOADED);
    watch.check(Instant.EPOCH);
    assertThat(reports).hasValue(0);

    Files.writeString(file, "coordination: {alone: false}\n");
    watch.check(Instant.EPOCH);
    watch.check(Instant.EPOCH);
    assertThat(reports).hasValue(1);
  }

  @Test
  void aFileThatCannotBeReadCountsAsChanged(@TempDir Path folder) {
    new ConfigWatch(folder.resolve("understudyd.yaml"), LOADED, reports::incrementAndGet)
        .check(Instant.EPOCH);

    assertThat(reports).hasValue(1);
  }
}
