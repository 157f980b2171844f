package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.model.Container;
import java.time.Duration;
import java.util.List;

/**
 * What was fenced stays down. Docker may complete a start that was cut short, and restarts a
 * container that has a policy. So the supervisor stays, even without a daemon, until Docker has
 * shown that neither can happen.
 */
final class DoubtRules {
  /** For so long after a start was cut short, Docker may still complete it. */
  private static final Duration DOUBT_MAX = Duration.ofMinutes(10);

  private static final Duration PROBE_PAUSE = Duration.ofSeconds(2);

  private DoubtRules() {}

  static void awaitConfirmation(Pass pass) {
    if (pass.hasContainers()) {
      pass.doubt = pass.doubt.withIsUnconfirmed(true).withSince(pass.now.monotonic());
      InventoryRules.demandProbe(pass);
    }
  }

  /** While the former supervisor hung or was away, its permit has let Docker start a gateway. */
  static void inherit(Pass pass, RunRecord record) {
    if (pass.hasContainers()) {
      boolean wasUnguarded = pass.isGateway() && record.permitsStarts();
      pass.doubt =
          new Doubt(
              record.isUnsure(), record.isUnconfirmed() || wasUnguarded, pass.now.monotonic());
    }
  }

  static void apply(Pass pass) {
    pass.resultOf(Task.Up.class).ifPresent(result -> broughtUp(pass, result));
    if (pass.isForeign() && pass.stage() == Stage.IDLE) {
      pass.doubt = Doubt.NONE;
    }
    pass.snapshotSince(pass.inventory.firstDueProbe())
        .ifPresent(snapshot -> judge(pass, snapshot.listing().coveredBy(pass.declared())));
    if (pass.stage() == Stage.IDLE && pass.doubt.exists()) {
      pass.pollProbe(0, PROBE_PAUSE);
    }
  }

  /**
   * Docker works on one container in order, so an {@code up} that succeeds overtakes the others.
   */
  private static void broughtUp(Pass pass, Result result) {
    if (!(result instanceof Result.Failed failed)) {
      pass.doubt = pass.doubt.withIsUnsure(false);
    } else if (failed.wasInterrupted()) {
      pass.doubt = pass.doubt.withIsUnsure(true);
    }
  }

  private static void judge(Pass pass, List<Container> own) {
    boolean hasPolicy = own.stream().anyMatch(Container::hasRestartPolicy);
    List<Container> alive = own.stream().filter(Container::isAlive).toList();
    if (!hasPolicy && alive.isEmpty()) {
      pass.doubt = pass.doubt.withIsUnconfirmed(false);
    } else if (hasPolicy && pass.stage().hasRun()) {
      pass.doubt = pass.doubt.withIsUnconfirmed(true);
    }
    if (pass.stage() != Stage.IDLE || !pass.doubt.exists()) {
      return;
    }
    List<String> late =
        alive.stream()
            .filter(each -> each.hasOverride() || each.kind() == Container.Kind.HOOK)
            .map(Container::name)
            .toList();
    if (late.isEmpty() && pass.isOlder(pass.doubt.since(), DOUBT_MAX)) {
      pass.doubt = Doubt.NONE;
    } else if (!late.isEmpty() && !pass.clients.isLeading()) {
      pass.warn("Killing " + late.getFirst() + ", which Docker has started after its stop");
      pass.beginUnlessRunning(new Task.SignalContainers(late, "KILL"));
    }
  }
}
