package io.understudy.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class DemoTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --json                              | --keep
          --driver web-api --nodes alpha,beta | --keep --driver web-api --nodes alpha,beta
          """)
  void theLastLinesNameACommandThatKeepsTheSameCluster(String given, String advised) {
    Demo demo = new Demo();
    var _ = new CommandLine(demo).parseArgs(given.split(" ", -1));
    assertThat(demo.nextSteps().getFirst()).endsWith(": ./ops/demo " + advised);
    assertThat(demo.nextSteps().getLast()).contains("status page");

    CommandSpec next = new CommandLine(new Demo()).parseArgs(advised.split(" ", -1)).commandSpec();
    assertThat(next.findOption("--keep").<Boolean>getValue()).isTrue();
  }
}
