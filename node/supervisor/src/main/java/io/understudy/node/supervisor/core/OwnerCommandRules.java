package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.DownWatch;
import io.understudy.node.supervisor.rules.OwnerRules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the owner's Compose does to the project as a whole: whether it is busy, down, or up. */
final class OwnerCommandRules {
  private enum Gone {
    YES,
    NO,
    UNKNOWN
  }

  private OwnerCommandRules() {}

  /** What became of the project before this node led is no decision about it. */
  static void beginRun(Pass pass, boolean isSameEpoch) {
    DownWatch down = isSameEpoch ? pass.project.down().starting() : DownWatch.NEW;
    pass.project = pass.project.withDown(down).withUp(Optional.empty());
  }

  /** What the node itself removes is no {@code down}. */
  static void noteRemoval(Pass pass, List<Container> removed) {
    pass.project = pass.project.withDown(DownWatch.NEW);
    if (!removed.isEmpty()) {
      pass.project = pass.project.withRemovedByNode(removed);
    }
  }

  /** Whether this pass's snapshot shows a command of the owner's that changes the project. */
  static boolean isBusy(Pass pass) {
    return pass.ownerAction.filter(action -> action.kind() == OwnerAction.Kind.BUSY).isPresent();
  }

  static boolean forbidsStarts(Pass pass) {
    return isBusy(pass) || pass.project.isDown();
  }

  static OwnerAction busy(Pass pass) {
    return OwnerAction.busy(pass.run.epoch());
  }

  static void apply(Pass pass) {
    if (pass.resultOf(Task.Resolve.class).orElse(null) instanceof Result.Resolved resolved) {
      pass.project =
          pass.project.withUp(
              pass.project
                  .up()
                  .map(ProjectWatch.Up::containers)
                  .map(containers ->
                      new ProjectWatch.Up(
                          containers,
                          OwnerRules.upAt(
                              containers, resolved.services(), resolved.controlled()::contains))));
    } else if (pass.resultOf(Task.Resolve.class).isPresent()) {
      pass.project = pass.project.withUp(Optional.empty());
    }
    // The start of a new leader waits for no command.
    if (pass.stage() != Stage.STARTING || pass.project.down().seen()) {
      pass.ownerAction = pass.snapshot().flatMap(snapshot -> observe(pass, snapshot));
    }
    if (isBusy(pass)) {
      InventoryRules.distrustListing(pass);
    }
  }

  /** Takes in a listing of the whole project. */
  static void see(Pass pass, List<Container> listing) {
    List<Container> left =
        Copies.without(
            listing, each -> pass.project.removedByNode().stream().anyMatch(each::isSameAs));
    if (pass.project.plan().filter(plan -> OwnerRules.hasContainers(left, plan)).isPresent()) {
      pass.project = pass.project.withDown(DownWatch.present(OwnerRules.hasRunning(left)));
    }
  }

  private static Optional<OwnerAction> observe(Pass pass, Result.Snapshot snapshot) {
    List<Container> listing = snapshot.listing().containers();
    if (listing.isEmpty() && !pass.project.down().seen() && !pass.project.isDown()) {
      return Optional.empty();
    }
    see(pass, listing);
    if (OwnerRules.isBusy(snapshot.commands(), listing, pass.now.wall())) {
      pass.project =
          pass.project.withDown(pass.project.down().ownerWorks()).withUp(Optional.empty());
      return Optional.of(busy(pass));
    }
    Gone gone = gone(pass, snapshot);
    if (gone == Gone.YES) {
      noteGone(pass, snapshot);
    } else if (gone == Gone.NO) {
      pass.project = pass.project.withDown(pass.project.down().notGone());
    }
    if (gone == Gone.UNKNOWN || pass.project.down().gone().isPresent()) {
      return Optional.of(busy(pass));
    }
    // The gateway's agent speaks for a project that the two share.
    return pass.declared().gatewayService().isEmpty()
        ? pass.project.down().down().or(() -> up(pass, listing))
        : Optional.empty();
  }

  private static Gone gone(Pass pass, Result.Snapshot snapshot) {
    Optional<Plan> plan = pass.project.plan().filter(_ -> pass.project.down().seen());
    if (plan.isEmpty() || !OwnerRules.mayBeGone(snapshot.listing().containers(), plan.get())) {
      return Gone.NO;
    }
    return snapshot
        .networks()
        .map(all -> plan.get().networks().stream().anyMatch(all::contains) ? Gone.NO : Gone.YES)
        .orElse(Gone.UNKNOWN);
  }

  /** A prune leaves as little as {@code down} of a project that does not run. */
  private static void noteGone(Pass pass, Result.Snapshot snapshot) {
    DownWatch before = pass.project.down();
    boolean isDeliberate = snapshot.isSettled() && !(before.idle() && snapshot.mayHavePruned());
    OwnerAction down = new OwnerAction(OwnerAction.Kind.DOWN, pass.run.epoch(), pass.now.wall());
    pass.project =
        pass.project.withDown(
            before.vanished(new DownWatch.Gone(pass.now.monotonic(), down), isDeliberate));
    if (pass.project.isDown()) {
      pass.warn("Compose has taken the project of " + pass.declared().gateway() + " down");
    }
  }

  /**
   * With the shared override, only a leader's owner can have started a container of ours. No answer
   * waits for Compose, so a later one reports the {@code up}.
   */
  private static Optional<OwnerAction> up(Pass pass, List<Container> listing) {
    boolean mayBeOurs = pass.clients.isLeading() && !pass.stage().isWanted();
    List<Container> owners =
        listing.stream().filter(each -> mayBeOurs || each.isMadeByHand()).toList();
    if (!OwnerRules.mayBeUp(owners, pass.now.wall())) {
      return Optional.empty();
    }
    Optional<Instant> at = pass.project.up().flatMap(ProjectWatch.Up::at);
    if (pass.project.up().filter(last -> last.containers().equals(owners)).isEmpty()
        && !pass.tasks().has(Task.Resolve.class)) {
      pass.project = pass.project.withUp(Optional.of(new ProjectWatch.Up(owners, at)));
      pass.begin(new Task.Resolve(pass.declared()));
    }
    return at.map(time -> new OwnerAction(OwnerAction.Kind.UP, 0, time));
  }
}
