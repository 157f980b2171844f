package io.understudy.node.driver.engine;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.supervisor.api.OwnerAction;
import io.understudy.node.supervisor.api.RunStatus;
import java.util.Optional;

/** What a supervisor's status says about the owner, in the types of the core. */
public final class OwnerActions {
  private OwnerActions() {}

  public static Optional<ComposeAct> byOwner(RunStatus status) {
    return status
        .byOwner()
        .map(action -> new ComposeAct(kindOf(action), new Epoch(action.epoch()), action.at()));
  }

  private static ComposeAct.Kind kindOf(OwnerAction action) {
    return switch (action.kind()) {
      case BUSY -> ComposeAct.Kind.BUSY;
      case DOWN -> ComposeAct.Kind.DOWN;
      case UP -> ComposeAct.Kind.UP;
      case STOPPED -> ComposeAct.Kind.STOPPED;
      case RESTARTED -> ComposeAct.Kind.RESTARTED;
    };
  }

  static Optional<StoppedServices.Report> stopped(RunStatus status) {
    return status
        .stopped()
        .map(stopped ->
            new StoppedServices.Report(
                new Epoch(stopped.epoch()),
                new StoppedServices(stopped.at(), ImmutableList.copyOf(stopped.services()))));
  }
}
