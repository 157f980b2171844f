package io.understudy.controller.verb.control;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts an engine that the leader does not start by itself. */
@Command(
    name = "start",
    description =
        "Start the engine on the leader with the state that is there, even if that is out of date,"
            + " or restart one that fails without waiting for its pause.")
final class EngineStartVerb extends ChangeVerb {
  @Option(
      names = "--force",
      description = "Start it even on empty folders while another node has or may have its state.")
  private boolean force;

  EngineStartVerb(Understudy root) {
    super(root);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    boolean outOfDate =
        gateway.getCellsList().stream()
            .map(Cell::getEngine)
            .anyMatch(engine -> engine.getCondition().equals("needs_operator"));
    String starts =
        "The engine of %s will start on %s with the state that is there%s."
            .formatted(
                gateway.getId(),
                gateway.getLeader().isEmpty() ? "the leader" : gateway.getLeader(),
                force ? ", even if that is empty" : "");
    return outOfDate
        ? new Plan(
            starts
                + " That state may lack its last orders, so it could repeat them. A former leader's"
                + " newer state will be set aside, but a standby's copy may be overwritten.",
            new Plan.TypeName("the gateway", gateway.getId()),
            true)
        : new Plan(starts, new Plan.YesNo(), true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.startEngine(request.toBuilder().setEmptyState(force).build()));
  }
}
