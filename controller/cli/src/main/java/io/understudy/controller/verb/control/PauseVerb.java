package io.understudy.controller.verb.control;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.SetAutomationRequest;
import picocli.CommandLine.Command;

/** Suspends automatic logins and takeovers. */
@Command(
    name = "pause",
    description =
        "Suspend automatic logins and takeovers, for example during work on the machines. Orders"
            + " still pass; `halt` stops them.")
public final class PauseVerb extends ProhibitionVerb {

  public PauseVerb(Understudy root) {
    super(root, "pause");
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    return new Plan(
        gateway.getId()
            + " gets no automatic login and no takeover until "
            + Remedies.in(cluster).command("resume", gateway)
            + (timed() ? " or until its time is up" : "")
            + (gateway.getDirectives().getTradingHalted()
                ? ". Trading stays halted."
                : ". Orders still pass; %s stops them."
                    .formatted(Remedies.in(cluster).command("halt", gateway))),
        new Plan.None(),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.setAutomation(
            SetAutomationRequest.newBuilder().setMutation(request).setPaused(true).build()));
  }
}
