package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.model.DockerEvent;
import java.util.Optional;

/**
 * The one function that decides a run's life. It decides from what is true now, and tasks in flight
 * are part of the state. So a second pass on the same facts asks for nothing again.
 */
public final class RunDecider {
  private RunDecider() {}

  public static Decision decide(RunState state, Observation observation, Now now) {
    Pass pass = new Pass(state, now);
    // Before the observation, so that a renewal which comes too late revives nothing.
    HoldRules.expire(pass);
    takeIn(pass, observation);
    InventoryRules.learn(pass);
    StopRules.noticeRelease(pass);
    OwnerCommandRules.apply(pass);
    if (pass.isGateway()) {
      GuardRules.apply(pass);
      GatewayOwnerRules.apply(pass);
    } else {
      ServiceStopRules.apply(pass);
      ServiceRules.apply(pass);
      RestartRules.apply(pass);
      ServiceStopRules.awaitStopCommands(pass);
    }
    AdoptionRules.apply(pass);
    StopRules.apply(pass);
    StartRules.apply(pass);
    StatusRules.apply(pass);
    DoubtRules.apply(pass);
    ClientRules.apply(pass);
    InventoryRules.ask(pass);
    return pass.decision(HoldRules.hangLimit(pass));
  }

  private static void takeIn(Pass pass, Observation observation) {
    switch (observation) {
      case Observation.Woken _ -> {}
      case Observation.Released released -> {
        DoubtRules.inherit(pass, released.record());
        pass.saved = Optional.empty();
        StopRules.fence(pass, StageTable.Trigger.RELEASED);
      }
      case Observation.Requested requested -> ClientRules.request(pass, requested);
      case Observation.Disconnected ended -> ClientRules.disconnect(pass, ended.connection());
      case Observation.Saved saved -> StartRules.saved(pass, saved.succeeded());
      case Observation.Finished finished -> pass.finish(finished.task(), finished.result());
      case Observation.EventSeen seen -> takeIn(pass, seen.event());
      case Observation.StreamChanged changed -> InventoryRules.follow(pass, changed.stream());
      case Observation.FilesResolved files ->
          pass.services = pass.services.withFiles(Optional.of(files.plan()));
    }
  }

  private static void takeIn(Pass pass, DockerEvent event) {
    if (!InventoryRules.takeIn(pass, event)) {
      return;
    }
    if (pass.isGateway()) {
      GuardRules.takeIn(pass, event);
      GatewayOwnerRules.takeIn(pass, event);
    } else {
      ServiceStopRules.takeIn(pass, event);
    }
  }
}
