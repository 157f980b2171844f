package io.understudy.controller.verb.control;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import picocli.CommandLine.Command;

/** Allows the trading gate to open again. */
@Command(name = "unhalt", description = "End a `halt`: let the trading gate open again.")
public final class UnhaltVerb extends ChangeVerb {
  public UnhaltVerb(Understudy root) {
    super(root);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    return new Plan(
        "The trading gate of " + gateway.getId() + " may open again.", new Plan.None(), true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(stub.resumeTrading(request));
  }
}
