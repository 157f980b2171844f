package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;

import io.understudy.bundle.foreign.HostTools;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Root's shell on one host, which no other run uses until it is closed. */
public interface Shell extends AutoCloseable {
  /** A folder in memory for keys and secrets. It disappears with the connection. */
  String PRIVATE = "/run/understudy-apply";

  /** A folder on disk for packages and programs. It disappears too. */
  String LARGE = "/var/cache/understudy-apply";

  /** The limit for a read-only script. The doctor is slowest, when servers do not answer. */
  Duration BRIEF = Duration.ofMinutes(5);

  /** The limit for a script that copies or installs. */
  Duration LONG = Duration.ofMinutes(30);

  /** No program has this exit status. */
  int NOT_READ = -1;

  /** Runs a bash script, reports each line of its output, and ends it at the limit. */
  Reply run(String script, Duration limit, Input input, Consumer<String> lines);

  default Reply run(String script) {
    return run(script, BRIEF, _ -> {}, _ -> {});
  }

  /**
   * Runs a script that prints any bytes. The reply has only its errors, and the status {@link
   * #NOT_READ} if that stream takes no more.
   */
  Reply copy(String script, Input input, OutputStream output);

  /** Its programs, for facts. A warning of sudo or ssh comes before the mark. */
  default HostTools tools() {
    return command ->
        Optional.of(run("echo @@; " + words(List.of(command)) + " 2>/dev/null"))
            .filter(reply -> reply.status() == 0)
            .map(reply -> reply.output().replaceFirst("(?s)^.*?@@", "").strip());
  }

  @Override
  void close();

  /** Writes a script's standard input. */
  @FunctionalInterface
  interface Input {
    void writeTo(OutputStream stream) throws IOException;
  }

  /** How a script ended, with its output and errors. */
  record Reply(int status, String output) {
    String lastLine() {
      return output.strip().lines().reduce((_, last) -> last).orElse("exit status " + status);
    }
  }

  /** Quotes each text as a word of its own. */
  static String words(List<String> texts) {
    return texts.stream().map(Shell::quote).collect(joining(" "));
  }

  /** Quotes any text as one shell word. */
  static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
