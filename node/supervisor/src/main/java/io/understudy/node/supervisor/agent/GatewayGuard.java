package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.DockerEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Kills each container of the gateway that the node has not started, before it can submit a
 * password. The daemon then asks for a permit, and starts it again. Any thread.
 */
final class GatewayGuard {
  private final Run run;
  private final ContainerWatch containers;
  private final AtomicBoolean unreported = new AtomicBoolean();
  private boolean wasOpen;

  GatewayGuard(Run run, ContainerWatch containers) {
    this.run = run;
    this.containers = containers;
  }

  private List<ContainerProcess> own() {
    return run.files.processesIn(run.files.process());
  }

  /** Whether the node knows which container it has started. */
  boolean hasProcess() {
    return !own().isEmpty();
  }

  /** The container that the node has started, while that very start of it lasts. */
  Optional<ContainerProcess> permitted() {
    return own().stream().filter(Processes::isAlive).findFirst();
  }

  /** While a start is under way, or has not found its container, any one may be the node's. */
  private boolean knowsItsOwn() {
    return switch (run.stage()) {
      case STARTING -> false;
      case RUNNING, FINISHING -> hasProcess();
      case FAILED, IDLE, ENDING -> true;
    };
  }

  /** Without a daemon that has said whether this node leads, the host is its owner's. */
  void takeIn(DockerEvent event) {
    if (event.is("start") && (run.knowsRole() || run.isOwn())) {
      run.exclusively(() -> {
        boolean own = permitted().filter(each -> each.id().equals(event.id())).isPresent();
        if (event.oneOff() || (knowsItsOwn() && !own)) {
          kill(List.of(ContainerProcess.ofId(event.id())));
        }
      });
    }
  }

  /**
   * Docker may hang between a start and its event. It starts nothing without its permit, so the
   * search lasts until just after that is gone.
   *
   * @param logsOut the owner's last run is logging out
   */
  void tick(boolean logsOut) {
    run.exclusively(() -> {
      boolean open = run.isInvited() || run.isOwn() || run.isUnsure();
      if ((open || wasOpen)
          && !run.isUnadopted()
          && knowsItsOwn()
          && !logsOut
          && permitted().isEmpty()
          && !(open && Processes.isBeingStarted(containers.known()))) {
        kill(containers.known());
      }
      wasOpen = open;
    });
  }

  private void kill(List<ContainerProcess> strays) {
    if (Processes.kill(strays)) {
      Journal.warn(
          "Killed a gateway of " + run.declared().gateway() + " that the node has not started");
      unreported.set(!run.isInvited() && run.stage() == Run.Stage.IDLE);
    }
  }

  /** True once after such a kill on a standby, so that its daemon records it. */
  boolean hasEndedStray() {
    return unreported.getAndSet(false);
  }
}
