package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GrowthWatchTest {
  private final AtomicInteger reports = new AtomicInteger();

  @TempDir private Path folder;

  private GrowthWatch watching(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("understudyd.yaml"), text);
    return new GrowthWatch(file, reports::incrementAndGet);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "coordination: {connect: 'a:1,b:1'}",
        "coordination: {connect: 'a:1', alone: false}"
      })
  void aFileWithoutAloneIsReportedOnce(String text) throws IOException {
    GrowthWatch watch = watching(text);

    checkThrice(watch);

    assertThat(reports).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# edited\ncoordination: {connect: 'a:1', alone: true}",
        "",
        "node: a",
        "coordination: {"
      })
  void anotherEditOrAHalfWrittenFileIsNoGrowth(String text) throws IOException {
    checkThrice(watching(text));

    assertThat(reports).hasValue(0);
  }

  @Test
  void aFileThatLacksAloneOnlyWhileItIsWrittenIsNoGrowth() throws IOException {
    String beginning = "coordination:\n  connect: a:1\n";
    GrowthWatch watch = watching(beginning);
    watch.check();

    Files.writeString(folder.resolve("understudyd.yaml"), beginning + "  alone: true\n");
    checkThrice(watch);

    assertThat(reports).hasValue(0);
  }

  private static void checkThrice(GrowthWatch watch) {
    for (int i = 0; i < 3; i++) {
      watch.check();
    }
  }

  @Test
  void aMissingFileIsNoGrowth() {
    checkThrice(new GrowthWatch(folder.resolve("none.yaml"), reports::incrementAndGet));

    assertThat(reports).hasValue(0);
  }
}
