package io.understudy.controller.output;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The terminal of this process. Java cannot tell which of its streams is a screen, so the start
 * script says so in {@code understudy.terminal} (the digits of those that are); without it, all or
 * none are taken to be one.
 */
public final class SystemTerminal implements Terminal {
  private final String screens;
  private Optional<Integer> columns;
  private Optional<Integer> rows;
  private @Nullable Pipe pipe;
  private final BufferedReader input =
      new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));

  public SystemTerminal(Properties properties) {
    String told = properties.getProperty("understudy.terminal");
    this.screens = told != null ? told : allOrNone();
    this.columns = size(properties.getProperty("understudy.columns", ""));
    this.rows = size(properties.getProperty("understudy.rows", ""));
  }

  private static Optional<Integer> size(String text) {
    return text.matches("[1-9][0-9]{0,3}") ? Optional.of(Integer.parseInt(text)) : Optional.empty();
  }

  @Override
  public boolean outIsScreen() {
    return screens.contains("1");
  }

  @Override
  public boolean outIsRead() {
    if (outIsScreen()) {
      return true;
    }
    Pipe out = pipe == null ? new Pipe() : pipe;
    pipe = out;
    return !out.broken();
  }

  @Override
  public boolean errIsScreen() {
    return screens.contains("2");
  }

  @Override
  public boolean canAsk() {
    return screens.contains("0") && errIsScreen();
  }

  @Override
  public Optional<Integer> columns() {
    return columns;
  }

  @Override
  public Optional<Integer> rows() {
    return rows;
  }

  @Override
  public void measure() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String[] answer =
          new String(stty.getInputStream().readAllBytes(), US_ASCII).strip().split(" ", -1);
      if (answer.length == 2) {
        rows = size(answer[0]).or(() -> rows);
        columns = size(answer[1]).or(() -> columns);
      }
    } catch (IOException e) {
      // It stays as large as it was.
    }
  }

  @Override
  public Optional<String> readLine() {
    try {
      return Optional.ofNullable(input.readLine());
    } catch (IOException e) {
      throw new UncheckedIOException("standard input cannot be read", e);
    }
  }

  @Override
  public Optional<String> readSecret() {
    if (!screens.contains("0")) {
      return readLine();
    }
    Optional<Console> console = console();
    return console.isPresent()
        ? Optional.ofNullable(console.get().readPassword()).map(String::new)
        : readWithoutEcho();
  }

  /** For a keyboard without a console, which is so when standard output is redirected. */
  private Optional<String> readWithoutEcho() {
    setEcho("-echo");
    try {
      return readLine();
    } finally {
      setEcho("echo");
    }
  }

  private static void setEcho(String mode) {
    try {
      new ProcessBuilder("stty", mode)
          .redirectInput(ProcessBuilder.Redirect.INHERIT)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException("the echo of the terminal cannot be switched", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String allOrNone() {
    return console().isPresent() ? "012" : "";
  }

  private static Optional<Console> console() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
