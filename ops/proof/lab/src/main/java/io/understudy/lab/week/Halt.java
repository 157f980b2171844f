package io.understudy.lab.week;

import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * One halt in a storm, by the real command line, which runs beside the storm. One thread.
 *
 * <p>It excuses the cluster from its command until {@code unhalt} is first typed. It must hold from
 * its "done", which is exit status 0, until then.
 */
final class Halt {
  private record Answer(CommandLine.Ran ran, Instant at) {
    boolean isDone() {
      return ran.exitCode() == 0;
    }

    String sentence() {
      return ran.arguments().getFirst()
          + (isDone() ? " is done" : " ends with status " + ran.exitCode() + ": " + words());
    }

    private String words() {
      return String.join(" ", ran.output().strip().lines().toList());
    }
  }

  /** After a fault, a node may need this long before it confirms a halt. */
  private static final Duration RECOVERY = Duration.ofSeconds(60);

  private final CommandLine commandLine;
  private final Timeline timeline;
  private final Duration lasts;
  private final Instant typed = Instant.now();
  private CompletableFuture<Answer> command;
  private boolean answered;
  private boolean ending;

  Halt(CommandLine commandLine, Timeline timeline, Duration lasts) {
    this.commandLine = commandLine;
    this.timeline = timeline;
    this.lasts = lasts;
    timeline.event("halt");
    command = type("halt");
  }

  boolean isInForce() {
    return !ending;
  }

  /**
   * Returns whether it has ended.
   *
   * @param calmSince whether no fault was in force since a moment
   * @param audit fails if anything has passed between two moments
   */
  boolean goOn(Predicate<Instant> calmSince, BiConsumer<Instant, Instant> audit) {
    if (!command.isDone()) {
      return false;
    }
    Answer answer = command.join();
    if (ending) {
      timeline.event(answer.sentence());
      command = answer.isDone() ? command : type("unhalt");
      return answer.isDone();
    }
    if (!answered) {
      answered = true;
      timeline.event(answer.sentence());
      if (!answer.isDone() && calmSince.test(typed.minus(RECOVERY))) {
        throw new LabException("On a whole cluster, " + answer.sentence());
      }
    }
    if (Instant.now().isAfter(answer.at().plus(lasts))) {
      if (answer.isDone()) {
        audit.accept(answer.at(), Instant.now());
      }
      ending = true;
      command = type("unhalt");
    }
    return false;
  }

  private CompletableFuture<Answer> type(String verb) {
    return CompletableFuture.supplyAsync(
        () ->
            new Answer(
                commandLine.run(Waiting.PATIENCE, verb, "--reason", "storm", "--yes"),
                Instant.now()),
        task -> Thread.ofPlatform().daemon().name(verb).start(task));
  }
}
