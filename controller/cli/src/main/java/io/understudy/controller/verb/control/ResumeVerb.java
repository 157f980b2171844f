package io.understudy.controller.verb.control;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.SetAutomationRequest;
import picocli.CommandLine.Command;

/** Ends a pause. */
@Command(
    name = "resume",
    description =
        "End a `pause`: resume automatic logins and takeovers. It ends no halt; `unhalt` does.")
public final class ResumeVerb extends ChangeVerb {
  public ResumeVerb(Understudy root) {
    super(root);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    return new Plan(
        gateway.getId() + " will get automatic logins and takeovers again.",
        new Plan.None(),
        false);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.setAutomation(
            SetAutomationRequest.newBuilder().setMutation(request).setPaused(false).build()));
  }
}
