package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.rules.OwnerRules;
import io.understudy.node.supervisor.rules.StopEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Whether the owner has stopped or restarted the node's gateway. Only a stop that nothing follows
 * is the owner's stop: a replacement, a failed start and the guard's kill are restarts.
 */
final class GatewayOwnerRules {
  private GatewayOwnerRules() {}

  /**
   * Forgets all, except a stop of which the daemon cannot know yet. That makes the start fail. A
   * start after its report is an operator's request.
   */
  static void beginRun(Pass pass, boolean isSameEpoch) {
    if (!isSameEpoch || pass.gatewayOwner.stoppedAt().isEmpty() || pass.gatewayOwner.isReported()) {
      pass.gatewayOwner = GatewayOwner.NONE;
    }
  }

  /** The node signals its gateway without Docker, so these events are the owner's. */
  static void takeIn(Pass pass, DockerEvent event) {
    GatewayOwner owner = pass.gatewayOwner;
    if (event.kind() != Container.Kind.SERVICE
        || owner.subject().isEmpty()
        || (pass.run.starter().isPresent() && pass.run.beganAfter(event.at(), pass.now))) {
      return;
    }
    boolean isOwn = owner.subject().get().equals(event.id());
    if (isOwn && event.is("kill")) {
      pass.gatewayOwner = owner.withSignalledAt(Optional.of(pass.now.monotonic()));
    } else if (isOwn && event.is("stop") && owner.restartedAt().isEmpty()) {
      StopEvent stop =
          new StopEvent(
              event.service(),
              event.id(),
              event.at(),
              pass.inventory.stream(),
              pass.tasks().next());
      pass.gatewayOwner =
          owner
              .withoutStop()
              .withSuspicion(Optional.of(stop))
              .withStoppedAt(Optional.of(event.at()));
    } else if (event.is("restart")) {
      pass.gatewayOwner = owner.restarted(owner.restartedAt().orElse(event.at()));
    } else if (event.is("start")) {
      // The events of the container's earlier run may arrive after the node has started it again.
      pass.gatewayOwner = owner.withSignalledAt(owner.signalledAt().filter(_ -> !isOwn));
      started(pass, event.at());
    }
  }

  /** Takes in that somebody else has started the gateway, which ends their stop. */
  static void started(Pass pass, Instant at) {
    if (pass.gatewayOwner.stoppedAt().isPresent()) {
      pass.gatewayOwner = pass.gatewayOwner.restarted(at);
    }
  }

  /** A deployment's logout. The daemon takes it for its owner's restart, and logs in once. */
  static void replace(Pass pass, long connection) {
    if (pass.stage() != Stage.RUNNING || pass.run.livingOwn().isEmpty()) {
      pass.reply(connection, Answer.OK);
      return;
    }
    pass.gatewayOwner = pass.gatewayOwner.restarted(pass.now.wall());
    pass.defer(connection, Request.Verb.REPLACE, true);
    StopRules.stop(pass, Optional.of(pass.declared().stopTimeout()));
  }

  static Optional<String> stoppedUnit(Pass pass) {
    return pass.gatewayOwner
        .subject()
        .filter(_ -> pass.gatewayOwner.stoppedAt().isPresent() && !pass.hasContainers());
  }

  /** Whether the owner is ending a gateway that still runs. */
  static boolean isBeingStopped(Pass pass) {
    return pass.clients.isDeploying()
        || pass.gatewayOwner
            .signalledAt()
            .filter(at -> !pass.isOlder(at, StopEvent.GRACE_MAX))
            .isPresent();
  }

  static void apply(Pass pass) {
    pass.snapshot()
        .ifPresent(snapshot -> {
          if (!pass.hasContainers()) {
            judgeUnits(pass, snapshot);
          } else if (pass.project.isDown()) {
            pass.gatewayOwner = pass.gatewayOwner.withoutStop();
          } else if (!OwnerCommandRules.isBusy(pass)) {
            judgeContainers(pass, snapshot);
          }
        });
    if (pass.gatewayOwner.suspicion().isPresent()) {
      InventoryRules.distrustListing(pass);
    }
  }

  private static void judgeContainers(Pass pass, Result.Snapshot snapshot) {
    GatewayOwner owner = pass.gatewayOwner;
    List<Container> listing = snapshot.listing().coveredBy(pass.declared());
    if (owner.suspicion().isEmpty()) {
      // A later start may have failed, or its event may be lost. A standby refuses each start.
      Instant stop = owner.stoppedAt().orElse(Instant.MAX);
      if (pass.clients.isLeading()
          && listing.stream().anyMatch(each -> !each.oneOff() && each.wasStartedAfter(stop))) {
        started(pass, pass.now.wall());
      }
    } else if (pass.finishedNumber() >= owner.suspicion().get().firstProbe()) {
      pass.gatewayOwner =
          switch (owner
              .suspicion()
              .get()
              .judge(listing, pass.inventory.stream(), snapshot.isSettled())) {
            case STOP -> owner.withSuspicion(Optional.empty());
            case RESTART -> owner.restarted(pass.now.wall());
            case SHUTDOWN -> owner.withoutStop();
          };
    }
  }

  /** The owner's restart is a stop, and then a start that the drop-in makes systemd skip. */
  private static void judgeUnits(Pass pass, Result.Snapshot snapshot) {
    Optional<Result.UnitEnd> end =
        snapshot.unitEnds().stream()
            .filter(
                each -> each.byRequest() && snapshot.isSettled() && pass.stage() == Stage.RUNNING)
            .findFirst();
    GatewayOwner owner =
        pass.gatewayOwner.withSignalledAt(
            end.filter(each -> !each.isOver()).map(_ -> pass.now.monotonic()));
    if (end.filter(Result.UnitEnd::isOver).isPresent()
        && owner.stoppedAt().isEmpty()
        && owner.restartedAt().isEmpty()) {
      owner =
          owner
              .withSubject(end.map(Result.UnitEnd::unit))
              .withStoppedAt(Optional.of(pass.now.wall()));
    }
    pass.gatewayOwner = owner;
    if (stoppedUnit(pass).filter(snapshot.startedAgain()::contains).isPresent()) {
      started(pass, pass.now.wall());
    }
  }

  /**
   * For an answer from this pass's snapshot. A command that runs, and a {@code down}, come first.
   */
  static Optional<OwnerAction> report(Pass pass) {
    GatewayOwner owner = pass.gatewayOwner;
    long epoch = pass.run.epoch();
    if (OwnerCommandRules.forbidsStarts(pass)) {
      return pass.ownerAction;
    }
    // A tool that replaces the container has not decided to stop it.
    boolean isUndecided =
        owner.suspicion().isPresent()
            || owner
                .stoppedAt()
                .filter(at -> pass.now.wall().isBefore(at.plus(OwnerRules.GONE_MIN)))
                .isPresent();
    if (isUndecided || pass.clients.isDeploying()) {
      return Optional.of(OwnerAction.busy(epoch));
    }
    pass.gatewayOwner = owner.withIsReported(owner.stoppedAt().isPresent());
    return owner
        .stoppedAt()
        .map(at -> new OwnerAction(OwnerAction.Kind.STOPPED, epoch, at))
        .or(() ->
            owner.restartedAt().map(at -> new OwnerAction(OwnerAction.Kind.RESTARTED, epoch, at)))
        .or(() -> pass.ownerAction);
  }
}
