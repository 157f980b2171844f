package io.understudy.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.text.Spans;
import io.understudy.controller.verb.SpanConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

final class TypedSpansTest {
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "30s, PT30S",
    "90m, PT1H30M",
    "1h30m, PT1H30M",
    "1m30s, PT1M30S",
    "2d, P2D",
    "4w, P28D",
    "2D, P2D",
    "5 h 3 min, PT5H3M"
  })
  void eachUnitHasOneMeaning(String text, Duration length) {
    assertThat(Spans.read(text)).contains(length);
  }

  @ParameterizedTest
  @ValueSource(strings = {"30", "1h30", "1 30m", "3M", "1H30M", "3mo", "1.5h", "-1h", "h", ""})
  void aDoubtfulLengthIsNotRead(String text) {
    assertThat(Spans.read(text)).isEmpty();
  }

  @Test
  void everyOptionForALengthHasTheOneReader() {
    try (Harness harness = new Harness(home)) {
      List<ArgSpec> lengths =
          arguments(Commands.line(harness.environment()))
              .filter(each -> each.type() == Duration.class || each.paramLabel().equals("TIME"))
              .toList();
      assertThat(lengths)
          .isNotEmpty()
          .allSatisfy(each ->
              assertThat(each.converters()).singleElement().isInstanceOf(SpanConverter.class));
    }
  }

  private static Stream<ArgSpec> arguments(CommandLine verb) {
    return Stream.concat(
        verb.getCommandSpec().args().stream(),
        verb.getSubcommands().values().stream().flatMap(TypedSpansTest::arguments));
  }

  @ParameterizedTest
  @CsvSource({
    "halt --for 30, 1h30m",
    "halt --for 3M, 1h30m",
    "interruptions --since 3M, 1h30m",
    "interruptions --since 30, 1h30m",
    "halt --for 0s, at least 1ms",
    "halt --for 7d1s, at most 7d",
    "gateway view live --for 2d, at most 1h",
    "alerts silence NodeDown --for 30s, at least 1m"
  })
  void aRefusalSaysWhatWorks(String command, String advice) {
    try (Harness harness = new Harness(home)) {
      Harness.Run run = harness.run(command.split(" ", -1));
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.err()).contains(advice);
    }
  }
}
