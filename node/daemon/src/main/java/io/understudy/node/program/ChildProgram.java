package io.understudy.node.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.ThreadSafe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * A program that runs as our child, in a process group of its own. Its input is closed, and of its
 * output only the last line is kept. Any thread.
 */
@ThreadSafe
public final class ChildProgram {
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  /** What a program may see of our environment: nothing that could hold a secret. */
  private static final ImmutableSet<String> ENVIRONMENT =
      ImmutableSet.of("PATH", "LANG", "LC_ALL", "TZ");

  private static final int LINE_LENGTH_MAX = 4_096;

  /** Its children may keep the output open, so the wait for its end is short. */
  private static final Duration LAST_OUTPUT_MAX = Duration.ofSeconds(2);

  private final Process process;
  private final CountDownLatch outputEnded = new CountDownLatch(1);

  /** The last line of its output that says something, redacted. */
  private volatile String lastLine = "";

  private final Consumer<String> output;

  private ChildProgram(Process process, Consumer<String> output) {
    this.process = process;
    this.output = output;
  }

  /**
   * Starts the program and does not wait for it.
   *
   * @param name names the thread that reads its output
   * @param environment besides the little that it gets of ours; holds no secret
   * @param output gets each line of the program's output, from that thread
   * @throws IOException if the program cannot be executed
   */
  public static ChildProgram start(
      String name,
      ImmutableList<String> command,
      ImmutableMap<String, String> environment,
      Path directory,
      Consumer<String> output)
      throws IOException {
    ImmutableList.Builder<String> words = ImmutableList.builder();
    if (Files.isExecutable(SETSID)) {
      // It becomes the leader of a new session and then the program itself, under the same pid.
      words.add(SETSID.toString());
    }
    ProcessBuilder builder = new ProcessBuilder(words.addAll(command).build());
    builder.directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().retainAll(ENVIRONMENT);
    builder.environment().putAll(environment);
    Process process = builder.start();
    ChildProgram started = new ChildProgram(process, output);
    try {
      process.getOutputStream().close();
    } catch (IOException _) {
      // It has ended already, which the caller sees.
    }
    var _ = Thread.ofPlatform().daemon().name(name).start(started::readOutput);
    return started;
  }

  /** Notes which process runs, so that it is found after our death. */
  public void record(Path pidFile) throws IOException {
    OwnProcesses.record(process.toHandle(), pidFile);
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** The exit code, once it has ended. */
  public OptionalInt exitCode() {
    return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  /** What the process said last, as " (it said: …)", or nothing. */
  public String lastWords() {
    if (lastLine.isEmpty() && !process.isAlive()) {
      var _ = Uninterruptibles.awaitUninterruptibly(outputEnded, LAST_OUTPUT_MAX);
    }
    return lastLine.isEmpty() ? "" : " (it said: " + lastLine + ")";
  }

  /** Asks the process to end, kills it when the grace is over; true when it is gone in time. */
  public boolean end(Duration grace, Countdown deadline) {
    return OwnProcesses.end(process.toHandle(), grace, deadline);
  }

  /** Kills it at once, whatever it does; does not wait for its end. */
  public void kill() {
    OwnProcesses.descendantsOf(process).forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  private void readOutput() {
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      StringBuilder line = new StringBuilder();
      for (int next = reader.read(); next >= 0; next = reader.read()) {
        if (next != '\n') {
          if (line.length() < LINE_LENGTH_MAX) {
            line.append((char) next);
          }
        } else {
          keep(line.toString());
          line.setLength(0);
        }
      }
    } catch (IOException _) {
      // The process has ended while we read; what it said before is kept.
    } finally {
      outputEnded.countDown();
    }
  }

  private void keep(String line) {
    output.accept(line);
    if (!line.isBlank() && !line.strip().startsWith("at ")) {
      lastLine = Redaction.line(line);
    }
  }
}
