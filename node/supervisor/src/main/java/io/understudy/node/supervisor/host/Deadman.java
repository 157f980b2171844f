package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A second process that kills this one unless it is fed in time. systemd then runs the unit's
 * {@code ExecStopPost}, which ends what this one had started.
 */
public final class Deadman {
  /** A timeout of {@code read} has a status above 128, and the end of its input has 1. */
  private static final String SCRIPT =
      """
      read -r seconds || exit
      while read -r -t "$seconds" seconds; status=$?; ((status == 0)); do :; done
      ((status <= 128)) || { echo '<3>Killing the supervisor, which hangs' >&2; kill -KILL "$PPID"; }
      """;

  /** The end is passed on only once it has moved so far, because each line wakes the shell. */
  private static final Duration STEP = Duration.ofMillis(250);

  private final Process process;
  private Optional<Duration> end = Optional.empty();

  public Deadman() throws IOException {
    process =
        ProgramRunner.prepared(List.of("bash", "-c", SCRIPT, "understudy-deadman"), Map.of())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  /** Fails if that process has ended. */
  public void feed(Duration patience) throws IOException {
    Duration next = Clocks.monotonic().plus(patience);
    if (end.filter(last -> next.minus(last).abs().compareTo(STEP) < 0).isPresent()) {
      return;
    }
    end = Optional.of(next);
    process.getOutputStream().write((patience.toMillis() / 1000.0 + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }
}
