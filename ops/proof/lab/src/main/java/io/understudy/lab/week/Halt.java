package io.understudy.lab.week;

import com.google.common.collect.Comparators;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * One halt in a storm, by the real command line, which runs beside the storm. One thread.
 *
 * <p>It excuses the cluster from its command until {@code unhalt} is first typed. It must hold from
 * its "done", which is exit status 0, until then. A command that waits for a gate that never shuts
 * is never done, so the leader's status counts too.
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

  /** A gate that is not shut this long after the leader has announced the halt ignores it. */
  private static final Duration SHUTTING = Duration.ofSeconds(5);

  private static final Duration AUDITED_EVERY = Duration.ofSeconds(3);

  private final CommandLine commandLine;
  private final Timeline timeline;
  private final Duration lasts;
  private final Instant typed = Instant.now();
  private CompletableFuture<Answer> command;
  private Instant holdsFrom = Instant.MAX;
  private Instant audited = Instant.EPOCH;
  private boolean wasOpen;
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
   * @param probe tries the relays; runs once, if the halt is done on a whole cluster that serves
   */
  boolean goOn(
      Optional<StatusWatch.Status> leader,
      Predicate<Instant> calmSince,
      BiConsumer<Instant, Instant> audit,
      Runnable probe) {
    if (ending) {
      return hasEnded();
    }
    Optional<StatusWatch.Status> serving = leader.filter(each -> each.phase().equals("SERVING"));
    serving.ifPresent(this::hear);
    if (!answered && command.isDone()) {
      answered = true;
      hear(command.join(), calmSince);
      if (calmSince.test(typed.minus(RECOVERY)) && serving.isPresent()) {
        probe.run();
      }
    }
    Instant now = Instant.now();
    ending = answered && now.isAfter(command.join().at().plus(lasts));
    if (now.isAfter(holdsFrom) && (ending || now.isAfter(audited.plus(AUDITED_EVERY)))) {
      audit.accept(holdsFrom, now);
      audited = now;
    }
    command = ending ? type("unhalt") : command;
    return false;
  }

  /** The status may still show the former halt. */
  private void hear(StatusWatch.Status leader) {
    if (!leader.why().contains("trading halted")) {
      wasOpen = true;
    } else if (wasOpen) {
      holdsFrom = Comparators.min(holdsFrom, Instant.now().plus(SHUTTING));
    }
  }

  private void hear(Answer answer, Predicate<Instant> calmSince) {
    timeline.event(answer.sentence());
    if (answer.isDone()) {
      holdsFrom = Comparators.min(holdsFrom, answer.at());
    } else if (calmSince.test(typed.minus(RECOVERY))) {
      throw new LabException("On a whole cluster, " + answer.sentence());
    }
  }

  private boolean hasEnded() {
    if (!command.isDone()) {
      return false;
    }
    Answer answer = command.join();
    timeline.event(answer.sentence());
    command = answer.isDone() ? command : type("unhalt");
    return answer.isDone();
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
