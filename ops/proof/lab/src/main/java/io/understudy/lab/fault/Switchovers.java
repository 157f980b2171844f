package io.understudy.lab.fault;

import io.understudy.lab.cluster.Interruptions;
import io.understudy.lab.cluster.Interruptions.Interruption;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.PhaseLog;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Switchovers whose login is under strain or fails, and what the cluster says about them. */
final class Switchovers {
  private static final String BUSY = "LAB_BUSY_PROCESSES";
  private static final Duration HAND_BACK_MAX = Duration.ofMinutes(1);

  private final ScenarioWorld world;
  private final Expectations expectations;
  private Optional<Asked> asked = Optional.empty();

  /** A command that runs beside the steps, and when its target's password reached IBKR. */
  private record Asked(
      LabNode target, CompletableFuture<CommandLine.Ran> command, Instant wall, long nanos) {}

  Switchovers(ScenarioWorld world, Expectations expectations) {
    this.world = world;
    this.expectations = expectations;
  }

  /** None by default, because they would starve the labs that run beside this one. */
  void keepBusy() {
    int count = Integer.parseInt(System.getenv().getOrDefault(BUSY, "0"));
    for (int i = 0; i < count; i++) {
      var _ =
          world
              .cluster()
              .processes()
              .start(
                  "busy process " + i,
                  List.of("sh", "-c", "while :; do :; done"),
                  world.cluster().directory().resolve("busy-" + i + ".log"));
    }
    expectations.note(count + " busy processes");
  }

  /** IBKR does not see a login that fails before its password. */
  void expectNoFailedLogin() {
    for (LabNode node : world.cluster().nodes()) {
      if (node.daemon().said("Could not log in")) {
        throw new LabException("A login of " + node.id() + " failed" + node.daemon().last());
      }
    }
  }

  void askUntilPassword(String host) {
    int before = submissions();
    CompletableFuture<CommandLine.Ran> command =
        CompletableFuture.supplyAsync(
            () ->
                world
                    .operator()
                    .typesAnyhow(
                        Waiting.PATIENCE, "failover", "--to", host, "--reason", "lab", "--yes"),
            Thread::startVirtualThread);
    if (!Waiting.until(Waiting.PATIENCE, () -> command.isDone() || submissions() > before)
        || command.isDone()) {
      throw new LabException("IBKR got no password of " + host + ": " + command.join().output());
    }
    asked = Optional.of(new Asked(world.node(host), command, Instant.now(), System.nanoTime()));
  }

  private int submissions() {
    return world.cluster().broker().report().path("submissions").asInt();
  }

  void expectHandBack(String host) {
    Asked order = asked();
    long resumed = world.clients().awaitFirst(world.node(host), order.nanos());
    Instant handedBack = PhaseLog.phasesAfter(order.target(), order.wall()).get("CEDING");
    if (handedBack == null) {
      throw new LabException(order.target().id() + " has not handed back");
    }
    Duration took = Duration.between(handedBack, order.wall().plusNanos(resumed - order.nanos()));
    String sentence = host + " traded " + Narrator.seconds(took) + " after the hand-back";
    if (took.compareTo(HAND_BACK_MAX) > 0) {
      throw new LabException(sentence);
    }
    expectations.note(sentence);
  }

  void expectFailure(String words) {
    CommandLine.Ran ran = asked().command().join();
    if (ran.exitCode() == 0 || !ran.output().replaceAll("\\s+", " ").contains(words)) {
      throw new LabException(
          "%s ended with status %d: %s".formatted(ran.shown(), ran.exitCode(), ran.output()));
    }
  }

  /** The record has the switchover, and after it only faults that name that node first. */
  void expectBlame(String host) {
    List<Interruption> entries =
        Interruptions.of(world.operator().types(0, Waiting.PATIENCE, "interruptions", "-o", "json"))
            .entries();
    List<String> lines = entries.stream().map(each -> each + ": " + each.sentence()).toList();
    boolean right =
        entries.size() > 1
            && entries.getFirst().cause().equals("Switchover")
            && entries.getLast().cause().equals("HandedBack")
            && entries.stream()
                .skip(1)
                .allMatch(each ->
                    each.kind().equals("fault")
                        && each.sentence().matches("(the login failed on )?node " + host + ": .*"));
    if (!right) {
      throw new LabException("The record does not blame " + host + " alone: " + lines);
    }
    expectations.note(String.join("; ", lines));
  }

  private Asked asked() {
    return asked.orElseThrow(() -> new LabException("No switchover was asked for"));
  }
}
