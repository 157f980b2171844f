package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.OwnerAct;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.OwnerRules;
import io.understudy.node.supervisor.rules.OwnerStops;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out whether the owner has stopped or restarted the node's gateway. Any thread. */
final class GatewayOwner {
  /** Longer than any usual {@code stop_grace_period}. */
  private static final Duration STOPPING_MAX = Duration.ofMinutes(2);

  private final Run run;
  private final ContainerWatch containers;
  private final OwnerStops stops = new OwnerStops();
  private String container = "";
  private Optional<Duration> signalledAt = Optional.empty();
  private Optional<Instant> stoppedAt = Optional.empty();
  private Optional<Instant> restartedAt = Optional.empty();
  private boolean reported;

  GatewayOwner(Run run, ContainerWatch containers) {
    this.run = run;
    this.containers = containers;
    List<String> kept = Words.of(HostFiles.read(run.files.stopped()).orElse(""));
    if (kept.size() == 2) {
      container = kept.getFirst();
      stoppedAt = Optional.of(Instant.ofEpochSecond(Long.parseLong(kept.getLast())));
      reported = true;
    }
  }

  /**
   * Forgets all, and returns whether there is a stop of which the daemon cannot know yet. A start
   * after its report is an operator's wish.
   */
  synchronized boolean starting(boolean sameEpoch) {
    if (sameEpoch && run.declared().keepsStopped() && stoppedAt.isPresent() && !reported) {
      return true;
    }
    forgetStop();
    container = "";
    signalledAt = Optional.empty();
    restartedAt = Optional.empty();
    return false;
  }

  synchronized void started(String id) {
    container = id;
  }

  /** The node signals its gateway without Docker, so these events are the owner's. */
  synchronized void takeIn(DockerEvent event) {
    if (event.oneOff() || container.isEmpty()) {
      return;
    }
    boolean own = event.id().equals(container);
    if (own && event.is("kill")) {
      signalledAt = Optional.of(Clocks.monotonic());
    } else if (own && event.is("stop") && restartedAt.isEmpty()) {
      stops.suspect(
          event.service(),
          new OwnerStops.Suspicion(container, event.at(), containers.stream(), false));
      stoppedAt = Optional.of(event.at());
      reported = false;
    } else if (event.is("restart") || (event.is("start") && stoppedAt.isPresent())) {
      forgetStop();
      restartedAt = Optional.of(event.at());
    }
  }

  /** Whether Docker has signalled the gateway, which still runs. */
  synchronized boolean isBeingStopped() {
    return signalledAt.filter(at -> !Clocks.hasPassed(at.plus(STOPPING_MAX))).isPresent();
  }

  /**
   * Adds what concerns the gateway alone to the code about its project.
   *
   * @param ofProject a command that runs, and a {@code down}, come first
   */
  Optional<OwnerAct> observe(Work work, Run.State state, Optional<OwnerAct> ofProject)
      throws HostException {
    Optional<OwnerAct.Kind> kind = ofProject.map(OwnerAct::kind);
    if (kind.equals(Optional.of(OwnerAct.Kind.BUSY))) {
      return ofProject;
    }
    if (kind.equals(Optional.of(OwnerAct.Kind.DOWN))) {
      forgetStop();
      return ofProject;
    }
    confirm(work, state.declared());
    return own(state.declared()).or(() -> ofProject);
  }

  private synchronized void forgetStop() {
    stops.clear();
    stoppedAt = Optional.empty();
    HostFiles.delete(run.files.stopped());
  }

  private void confirm(Work work, Declaration declared) throws HostException {
    Map<String, OwnerStops.Suspicion> suspicions;
    synchronized (this) {
      suspicions = stops.suspicions();
    }
    if (suspicions.isEmpty()) {
      return;
    }
    List<Container> listing = containers.inspected(work, declared);
    boolean deliberate = new Systemd(work, declared).isSettled();
    synchronized (this) {
      stops.confirm(suspicions, listing, containers.stream(), deliberate);
      if (stops.services().isEmpty() && stops.suspicions().isEmpty()) {
        stoppedAt = Optional.empty();
      }
    }
  }

  private synchronized Optional<OwnerAct> own(Declaration declared) {
    long epoch = run.files.told().epoch();
    if (stoppedAt.isEmpty() || !declared.keepsStopped()) {
      return restartedAt.map(at -> new OwnerAct(OwnerAct.Kind.RESTARTED, epoch, at));
    }
    // A tool that replaces the container has not decided to stop it.
    if (Instant.now().isBefore(stoppedAt.get().plus(OwnerRules.GONE_MIN))) {
      return Optional.of(OwnerAct.busy(epoch));
    }
    if (!reported) {
      keep(stoppedAt.get());
    }
    reported = true;
    return Optional.of(new OwnerAct(OwnerAct.Kind.STOPPED, epoch, stoppedAt.get()));
  }

  /** The daemon would take the silence of a new process for the end of that stop. */
  private void keep(Instant at) {
    try {
      HostFiles.write(run.files.stopped(), container + " " + at.getEpochSecond() + "\n");
    } catch (IOException e) {
      Journal.warn("Could not write " + run.files.stopped() + ": " + e.getMessage());
    }
  }
}
