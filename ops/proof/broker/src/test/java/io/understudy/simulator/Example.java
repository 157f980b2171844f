package io.understudy.simulator;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A running example of the manual's page for trading programs. */
public final class Example implements AutoCloseable {
  private static final Path PAGE = Path.of("../../../docs/connect/trading.md");
  private static final Path TRADER = Path.of("../../../docs/sample/trader/trader.py");
  private static final Pattern BLOCK = Pattern.compile("```\\w+\n(.*?)```", Pattern.DOTALL);

  private final Path log;
  private final Process process;

  public Example(ProcessBuilder interpreter, String source, Path folder) throws IOException {
    this(interpreter, Files.writeString(folder.resolve("example"), source), folder);
  }

  private Example(ProcessBuilder interpreter, Path program, Path folder) throws IOException {
    log = folder.resolve("log");
    interpreter.command().add(program.toString());
    process = interpreter.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** The sample project's program, unchanged. It calls the relays 127.0.0.1 and localhost. */
  public static Example trader(FakeRelay first, FakeRelay second, Path folder) throws IOException {
    ProcessBuilder python = python();
    python
        .environment()
        .put("IB_ADDRESSES", "127.0.0.1:%d,localhost:%d".formatted(first.port(), second.port()));
    return new Example(python, TRADER, folder);
  }

  /** The block that uses this library. It calls the relays 127.0.0.1 and localhost. */
  public static String source(String library, FakeRelay first, FakeRelay second)
      throws IOException {
    List<String> blocks =
        BLOCK
            .matcher(Files.readString(PAGE))
            .results()
            .map(block -> block.group(1))
            .filter(block -> block.contains(library))
            .toList();
    assertThat(blocks).hasSize(1);
    String source =
        blocks
            .getFirst()
            .replaceAll("10\\.77\\.0\\.1(.), 4001", "127.0.0.1$1, " + first.port())
            .replaceAll("10\\.77\\.0\\.2(.), 4001", "localhost$1, " + second.port());
    assertThat(source).doesNotContain("10.77.");
    return source;
  }

  public static ProcessBuilder python() {
    return new ProcessBuilder("python3", "-u");
  }

  public static boolean succeeds(String... command) throws InterruptedException {
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  public String output() {
    return contentOf(log.toFile(), UTF_8);
  }

  /** Waits until it has printed these texts in this order. */
  public void awaitOutput(String... texts) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(output()).containsSubsequence(texts));
  }

  int awaitExit() throws InterruptedException {
    return process.waitFor();
  }

  @Override
  public void close() {
    var _ = process.destroyForcibly().onExit().join();
  }
}
