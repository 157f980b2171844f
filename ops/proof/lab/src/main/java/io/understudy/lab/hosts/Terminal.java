package io.understudy.lab.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's shell at a terminal of a host. It stays open between commands, so it gains no group and
 * no variable that only a new login would bring.
 */
final class Terminal implements AutoCloseable {
  private static final Pattern PROMPT = Pattern.compile("\\[status ([0-9]+)]\\$ \\z");
  private static final Pattern QUESTION = Pattern.compile("[:?\\]] ?\\z");
  private static final Pattern CONTROLS =
      Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|\\e[78]|\\r(?=\\n|\\z)");
  private static final Pattern OVERWRITTEN = Pattern.compile("(?md)^.*\\r(?=[^\\r\\n])|\\r");
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** A program that is silent for so long after what looks like a question waits for an answer. */
  private static final Duration SILENCE = Duration.ofSeconds(45);

  private static final int SHOWN_MAX = 3000;

  private final Process process;
  private final Path screen;
  private final Function<String, Optional<String>> answers;

  /**
   * @param screen the file that gets everything that the terminal shows
   * @param answers what the user types to a question
   */
  Terminal(DebianHost host, String user, Path screen, Function<String, Optional<String>> answers) {
    this.screen = screen;
    this.answers = answers;
    String shell = "stty cols 200 rows 50; PS1='[status $?]$ ' exec bash --norc --noediting -i";
    ImmutableList<String> command =
        ImmutableList.<String>builder()
            .addAll(host.prefix())
            .add("TERM=xterm", "script", "--quiet", "--flush", "/dev/null", "--command")
            .add("exec runuser --login %s --session-command %s".formatted(user, quoted(shell)))
            .build();
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(screen.toFile())
              .start();
    } catch (IOException e) {
      throw new LabException("Cannot open a terminal on " + host.id(), e);
    }
    var _ = awaitPrompt("the login", 0, Waiting.PATIENCE);
  }

  boolean isOpen() {
    return process.isAlive();
  }

  /** Types a line that has to succeed, and returns what the terminal showed. */
  String types(Duration limit, String line) {
    return types(0, limit, line);
  }

  String types(int status, Duration limit, String line) {
    Finished finished = typesAnyhow(limit, line);
    if (finished.exitCode() != status) {
      throw new LabException(
          "`%s` ended with status %d: %s"
              .formatted(line, finished.exitCode(), tail(finished.output())));
    }
    return finished.output();
  }

  Finished typesAnyhow(Duration limit, String line) {
    int from = shown().length();
    send(line);
    return awaitPrompt(line, from, limit);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  private Finished awaitPrompt(String line, int from, Duration limit) {
    long begun = System.nanoTime();
    long changed = begun;
    int answered = 0;
    String before = "";
    while (true) {
      Waiting.pause(PAUSE);
      String text = CONTROLS.matcher(shown().substring(from)).replaceAll("");
      text = OVERWRITTEN.matcher(text).replaceAll("");
      long now = System.nanoTime();
      Matcher prompt = PROMPT.matcher(text);
      if (prompt.find()) {
        return new Finished(
            Integer.parseInt(prompt.group(1)),
            text.substring(text.indexOf('\n') + 1, prompt.start()),
            Duration.ofNanos(now - begun));
      }
      changed = text.equals(before) ? changed : now;
      before = text;
      String last = text.substring(Math.max(answered, text.lastIndexOf('\n') + 1));
      boolean asks = QUESTION.matcher(last).find();
      Optional<String> answer = asks ? answers.apply(last) : Optional.empty();
      if (answer.isPresent()) {
        answered = text.length();
        send(answer.orElseThrow());
      } else if (asks && now - changed > SILENCE.toNanos()) {
        throw new LabException(
            "`%s` asks what the story cannot answer: %s".formatted(line, tail(text)));
      }
      if (!isOpen() || now - begun > limit.toNanos()) {
        throw new LabException("`%s` did not come to an end: %s".formatted(line, tail(text)));
      }
    }
  }

  private void send(String line) {
    try {
      process.getOutputStream().write((line + "\n").getBytes(ISO_8859_1));
      process.getOutputStream().flush();
    } catch (IOException e) {
      throw new LabException("The terminal has closed: " + tail(shown()), e);
    }
  }

  /** One character for each byte, because the end may be half a character. */
  private String shown() {
    try {
      return Files.readString(screen, ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + screen, e);
    }
  }

  private static String tail(String text) {
    return text.substring(Math.max(0, text.length() - SHOWN_MAX)).strip();
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}
