package io.understudy.lab.cluster;

import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The person at the terminal: types commands, which the narrator shows with what they printed, and
 * reads the cluster's status.
 */
public final class Operator {
  private static final Duration READ_LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL_PAUSE = Duration.ofSeconds(1);
  private static final Duration SIGN_PAUSE = Duration.ofMillis(200);

  private final CommandLine commandLine;
  private final Narrator narrator;

  public Operator(CommandLine commandLine, Narrator narrator) {
    this.commandLine = commandLine;
    this.narrator = narrator;
  }

  /** Types a command that has to end with the given status. */
  public CommandLine.Ran types(int expectedStatus, Duration limit, String... arguments) {
    CommandLine.Ran ran = commandLine.run(limit, arguments);
    narrator.command(ran);
    if (ran.exitCode() != expectedStatus) {
      throw new LabException(
          ran.shown()
              + " ended with status "
              + ran.exitCode()
              + ", expected "
              + expectedStatus
              + "; it said: "
              + ran.output().strip());
    }
    return ran;
  }

  /** Types a command that may end with any status. */
  public CommandLine.Ran typesAnyhow(Duration limit, String... arguments) {
    CommandLine.Ran ran = commandLine.run(limit, arguments);
    narrator.command(ran);
    return ran;
  }

  public CommandLine.Ran status(int expectedStatus) {
    return types(expectedStatus, READ_LIMIT, "status");
  }

  /** The cluster now, without showing the command; empty while no node answers. */
  Optional<ClusterView> readStatus() {
    CommandLine.Ran ran = commandLine.run(READ_LIMIT, "status", "-o", "json");
    return ran.output().startsWith("{") ? ClusterView.parse(ran.output()) : Optional.empty();
  }

  /** Polls until the cluster is as expected; the sentence completes "… did not happen". */
  public ClusterView waits(Duration limit, String sentence, Predicate<ClusterView> expected) {
    return waits(limit, sentence, () -> true, expected);
  }

  /**
   * The same, but reads the status only after a sign that is cheaper to poll. Each read starts a
   * JVM, which takes the processor from the programs that the operator waits for.
   */
  public ClusterView waits(
      Duration limit, String sentence, BooleanSupplier sign, Predicate<ClusterView> expected) {
    long begun = System.nanoTime();
    // Without the sign, the status is still read once, and says what is wrong.
    var _ = Waiting.until(limit, SIGN_PAUSE, sign);
    Optional<?>[] seen = {Optional.empty()};
    boolean happened =
        Waiting.until(
            limit.minusNanos(System.nanoTime() - begun),
            POLL_PAUSE,
            () -> {
              Optional<ClusterView> view = readStatus();
              seen[0] = view;
              return view.filter(expected).isPresent();
            });
    if (!happened) {
      throw new LabException(
          sentence
              + " did not happen within "
              + limit.toSeconds()
              + " s; last seen: "
              + seen[0].map(Object::toString).orElse("nobody answers"));
    }
    return seen[0].map(ClusterView.class::cast).orElseThrow();
  }
}
