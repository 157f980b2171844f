package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Timers;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Ends an engine: by Compose and systemd in their order, and by signals if those do not answer. */
final class EngineStop {
  /** After stop-timeout, for the engine's own database to stop too. */
  private static final Duration GRACE = Duration.ofSeconds(3);

  private static final Duration POLL = Duration.ofMillis(100);

  private final Agent agent;

  /** A second signal may make a program skip its orderly end. */
  private final ReentrantLock turn = new ReentrantLock();

  EngineStop(Agent agent) {
    this.agent = agent;
  }

  /** Returns when it has seen the end of the run of that session, or of any. */
  void end(Optional<Session> only) throws HostException {
    if (!agent.run.isUnadopted()) {
      finish(agent.run.dismiss(only));
    }
  }

  /** For the first login: ends what its owner has started. */
  void endOwners() throws HostException {
    finish(agent.run.dismiss(Optional.empty()));
  }

  private void finish(Optional<Run.State> dismissed) throws HostException {
    if (dismissed.isEmpty()) {
      return;
    }
    Declaration declared = dismissed.get().declared();
    Work work = new Work();
    boolean ended = false;
    boolean hasTurn = awaitTurn(declared);
    try {
      if (dismissed.get().wanted() && dismissed.get().stage() != Run.Stage.STARTING) {
        new Timers(work, declared).noteRuns();
      }
      ended = agent.hasEnded(work, declared) || stop(work, declared);
    } finally {
      if (hasTurn) {
        turn.unlock();
      }
      agent.run.stopOver(ended);
    }
    if (!ended) {
      throw new HostException("it has not ended: " + whatIsLeft(work, declared));
    }
  }

  /** It goes on without its turn too: nothing may keep the engine from being stopped. */
  private boolean awaitTurn(Declaration declared) {
    try {
      return turn.tryLock(
          declared.stopTimeout().plus(GRACE).plus(Agent.KILL_TIME).toMillis(),
          TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private String whatIsLeft(Work work, Declaration declared) {
    try {
      String units =
          Part.first(new Systemd(work, declared).parts(), Part.State.RISING, Part.State.FALLING);
      return agent.inventory(work, declared).stream()
          .filter(Container::lives)
          .map(each -> each.name() + " is " + each.status())
          .findFirst()
          .orElse(units.isEmpty() ? "a process of its units is left" : units);
    } catch (HostException e) {
      return e.sentence();
    }
  }

  private boolean stop(Work work, Declaration declared) {
    Journal.info("Stopping the engine of " + declared.name());
    Duration patienceEnd = Clocks.monotonic().plus(declared.stopTimeout());
    boolean hasUnits = !declared.units().isEmpty();
    if (hasUnits) {
      new Systemd(work, declared).stopAll();
    }
    if (declared.compose().isPresent()) {
      stopContainers(work, declared, patienceEnd);
    }
    while (!agent.hasEnded(work, declared)) {
      if (!hasUnits || Clocks.hasPassed(patienceEnd)) {
        Journal.warn(
            "Killing the engine of "
                + declared.name()
                + ", which has not stopped within "
                + declared.stopTimeout().toSeconds()
                + " s");
        return killUntilEnd(work, declared);
      }
      Clocks.pause(POLL);
    }
    return true;
  }

  private boolean killUntilEnd(Work work, Declaration declared) {
    Duration end = Clocks.monotonic().plus(Agent.KILL_TIME);
    while (!kill(work, declared)) {
      if (Clocks.hasPassed(end)) {
        return false;
      }
      Clocks.pause(POLL);
    }
    return true;
  }

  /** Returns whether it has seen the end. */
  boolean kill(Work work, Declaration declared) {
    agent.run.unlessWanted(() -> Processes.kill(agent.containers.known()));
    if (!declared.units().isEmpty()) {
      new Systemd(work, declared).killAll();
    }
    try {
      Agent.killByDocker(work, agent.inventory(work, declared));
    } catch (HostException _) {
      return false;
    }
    return agent.hasEnded(work, declared);
  }

  private void stopContainers(Work work, Declaration declared, Duration patienceEnd) {
    try {
      stopByDocker(work, declared, patienceEnd);
    } catch (HostException _) {
      Duration end = Clocks.monotonic().plus(declared.stopTimeout());
      Processes.askToStop(agent.containers.known());
      while (!Processes.inside(agent.containers.known()).isEmpty() && !Clocks.hasPassed(end)) {
        Clocks.pause(POLL);
      }
      Processes.kill(agent.containers.known());
    }
  }

  /**
   * Compose keeps the order of dependencies. It leaves jobs out, and fails if its file is broken.
   */
  private void stopByDocker(Work work, Declaration declared, Duration patienceEnd)
      throws HostException {
    Docker docker = new Docker(work);
    List<Container> living =
        agent.inventory(work, declared).stream().filter(Container::lives).toList();
    if (living.isEmpty()) {
      return;
    }
    living.stream()
        .filter(Container::oneOff)
        .forEach(job -> docker.run("kill", "--signal", "TERM", job.name()));
    // Without a name, Compose would stop the gateway too.
    List<String> services =
        declared.gatewayService().isEmpty()
            ? List.of()
            : living.stream().map(Container::service).distinct().sorted().toList();
    var _ =
        Background.attempt(() ->
            Journal.quote(
                work.run(
                    Compose.find(work, declared, agent.run.files.told().variables(declared))
                        .command()
                        .with("stop", "--timeout", "" + declared.stopTimeout().toSeconds())
                        .with(services)
                        .within(declared.stopTimeout().plus(GRACE)))));
    if (Clocks.hasPassed(patienceEnd)) {
      return;
    }
    List<String> rest =
        agent.inventory(work, declared).stream()
            .filter(Container::lives)
            .map(Container::name)
            .toList();
    Duration left = Clocks.until(patienceEnd);
    if (!rest.isEmpty() && left.toSeconds() > 0) {
      work.run(
          Docker.command("stop", "-t", "" + left.toSeconds()).with(rest).within(left.plus(GRACE)));
    }
  }
}
