package io.understudy.node.supervisor.agent;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Ends the user's own gateway. Stops may overlap, because a fence must overtake a logout. */
final class GatewayStop {
  private static final Duration POLL = Duration.ofMillis(50);

  private static final Duration OWNERS_START_MAX = Duration.ofMillis(1_500);

  private final Agent agent;
  private final Run run;
  private final AtomicInteger fences = new AtomicInteger();
  private final AtomicInteger ownersLogouts = new AtomicInteger();

  /**
   * Whether this host has had a stop since its boot, so that what runs is no run of its owner's.
   */
  private volatile boolean known;

  GatewayStop(Agent agent) {
    this.agent = agent;
    this.run = agent.run;
  }

  /** Whether the owner's last run is being given the time to log out. */
  boolean letsOwnerLogOut() {
    return ownersLogouts.get() > 0;
  }

  /** Whether a stop is under way that has no more time than a fence. */
  boolean isFencing() {
    return fences.get() > 0;
  }

  /**
   * Returns when it has seen the end of the run of that session, or of any.
   *
   * @param grace until it is killed; empty for that of a fence
   * @return whether it had to be killed
   */
  boolean end(Optional<Session> only, Optional<Duration> grace) throws HostException {
    Optional<Run.State> dismissed = run.isUnadopted() ? Optional.empty() : run.dismiss(only);
    return dismissed.isPresent() && end(dismissed.get(), grace);
  }

  /** For the first login. */
  void endOwners() throws HostException {
    Run.State state = run.dismiss(Optional.empty()).orElseThrow();
    var _ = end(state, Optional.of(state.declared().stopTimeout()));
  }

  /** Does nothing if a start has come since that state. */
  void endStray(Run.State seen) throws HostException {
    Optional<Run.State> dismissed = run.dismissIfStill(seen);
    var _ = dismissed.isPresent() && end(dismissed.get(), Optional.empty());
  }

  private boolean end(Run.State dismissed, Optional<Duration> asked) throws HostException {
    Declaration declared = dismissed.declared();
    // A gateway that is killed may leave its session occupied, so the owner's last run may log out.
    boolean owners = dismissed.stage() == Run.Stage.IDLE && !isKnown();
    Duration grace = owners ? declared.stopTimeout() : asked.orElse(declared.fenceTimeout());
    int fence = grace.compareTo(declared.fenceTimeout().multipliedBy(2)) <= 0 ? 1 : 0;
    boolean ended = false;
    fences.addAndGet(fence);
    ownersLogouts.addAndGet(owners ? 1 : 0);
    try {
      Work work = new Work();
      if (dismissed.stage() == Run.Stage.STARTING) {
        HostFiles.delete(run.files.process());
        removeUnfinished(work, declared);
      }
      letOwnersStartEnd(grace);
      // The kernel first, because one question to Docker may take longer than a fence has.
      boolean runs = !Processes.inside(all()).isEmpty() || !hasJustEnded(work, declared);
      boolean killed = runs && stop(work, declared, grace);
      ended = true;
      noteEnd();
      return killed;
    } finally {
      fences.addAndGet(-fence);
      ownersLogouts.addAndGet(owners ? -1 : 0);
      run.stopOver(ended);
    }
  }

  private boolean isKnown() {
    return known || Files.exists(run.files.known());
  }

  private void noteEnd() {
    known = true;
    try {
      if (!own().isEmpty() || !Files.exists(run.files.known())) {
        HostFiles.write(run.files.known(), ContainerProcess.print(own()));
      }
    } catch (IOException _) {
      // This process remembers it.
    }
  }

  /** The guard kills that container as soon as Docker reports its start. */
  private void letOwnersStartEnd(Duration grace) {
    Duration end =
        Clocks.monotonic().plus(grace.compareTo(OWNERS_START_MAX) < 0 ? grace : OWNERS_START_MAX);
    while (run.isInvited()
        && own().stream().noneMatch(Processes::isAlive)
        && Processes.isBeingStarted(all())
        && !Clocks.hasPassed(end)) {
      Clocks.pause(POLL);
    }
  }

  /** A release may have ended the node's container a moment ago, while Docker hangs. */
  private boolean hasJustEnded(Work work, Declaration declared) {
    boolean recently =
        !run.files.processesIn(run.files.known()).isEmpty()
            && HostFiles.modified(run.files.known())
                .filter(at -> at.plus(declared.hangTimeout()).isAfter(Instant.now()))
                .isPresent();
    if (!recently || !own().isEmpty() || run.stage() != Run.Stage.IDLE) {
      return hasEnded(work, declared);
    }
    try {
      return !Part.anyAlive(agent.living(work, declared));
    } catch (HostException _) {
      return Processes.inside(all()).isEmpty();
    }
  }

  /** Docker would complete a start whose caller is gone. Nothing has logged in yet. */
  private void removeUnfinished(Work work, Declaration declared) {
    Processes.kill(agent.containers.known());
    var _ =
        Background.attempt(() -> {
          List<Container> unfinished = agent.inventory(work, declared);
          agent.owner.forgetContainers(unfinished);
          for (Container each : unfinished) {
            new Docker(work).run("rm", "--force", each.name());
          }
        });
  }

  /** The container that the node has started, if it knows it. */
  private List<ContainerProcess> own() {
    return run.files.processesIn(run.files.process());
  }

  private List<ContainerProcess> all() {
    return Stream.concat(own().stream(), agent.containers.known().stream()).toList();
  }

  private boolean hasEnded(Work work, Declaration declared) {
    return own().isEmpty() ? agent.hasEnded(work, declared) : Processes.inside(all()).isEmpty();
  }

  private boolean stop(Work work, Declaration declared, Duration grace) throws HostException {
    Journal.info("Stopping the program of " + declared.gateway());
    Duration killAt = Clocks.monotonic().plus(grace);
    List<Long> asked = toBeAsked();
    if (asked.isEmpty()) {
      askToStop(work, declared);
    } else {
      Processes.send("TERM", asked);
    }
    boolean killed = false;
    while (!Processes.inside(all()).isEmpty() || !hasEnded(work, declared)) {
      boolean late = Clocks.hasPassed(killAt.plus(Agent.KILL_TIME));
      if (!asked.isEmpty() && asked.stream().noneMatch(Processes::runs)) {
        // Before its tool starts another one.
        kill(work, declared);
      } else if (Clocks.hasPassed(killAt)) {
        if (!killed) {
          Journal.warn(
              "Killing the program of " + declared.gateway() + ", which has not stopped in time");
        }
        killed = true;
        kill(work, declared);
      }
      if (late) {
        throw new HostException("it has not ended, or Docker or systemd does not answer");
      }
      Clocks.pause(POLL);
    }
    return killed;
  }

  /**
   * IBGA passes no signal on, and ib-gateway-docker ends its display first. So IB Gateway itself is
   * asked, unless its tool logs it out.
   */
  private List<Long> toBeAsked() {
    return Processes.firstOf(all()).stream()
        .map(ContainerProcess::pid)
        .filter(not(Processes::logsOutAtSignal))
        .flatMap(pid -> Processes.gatewaysBelow(pid).stream())
        .toList();
  }

  private void askToStop(Work work, Declaration declared) {
    if (!declared.units().isEmpty()) {
      new Systemd(work, declared).stopAll();
    } else if (!Processes.inside(all()).isEmpty()) {
      Processes.askToStop(all());
    } else if (own().isEmpty()) {
      signalByDocker(work, declared, "TERM");
    }
  }

  private void kill(Work work, Declaration declared) {
    if (!declared.units().isEmpty()) {
      new Systemd(work, declared).killAll();
    } else if (!run.unlessWanted(() -> Processes.kill(all())) && own().isEmpty()) {
      signalByDocker(work, declared, "KILL");
    }
  }

  private void signalByDocker(Work work, Declaration declared, String signal) {
    var _ =
        Background.attempt(() ->
            agent.inventory(work, declared).stream()
                .filter(Container::lives)
                .forEach(each -> new Docker(work).run("kill", "--signal", signal, each.name())));
  }

  boolean killRest(Work work, Declaration declared) {
    if (run.isUnsure()) {
      signalByDocker(work, declared, "KILL");
    }
    kill(work, declared);
    return hasEnded(work, declared);
  }
}
