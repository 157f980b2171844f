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
import picocli.CommandLine.Option;

/** Ends the lock of the login budget. */
@Command(
    name = "unlock",
    description = "Clear the count of failed logins and the lock that they caused.")
public final class UnlockVerb extends ChangeVerb {
  @Option(
      names = "--force",
      description =
          "Allow one login even after nine failures in a day. If it fails, IBKR may lock the"
              + " username for 24 hours.")
  private boolean force;

  public UnlockVerb(Understudy root) {
    super(root);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    if (force) {
      root()
          .environment()
          .notes()
          .text(
              "Warning: --force allows a tenth failed login in a day, at which IBKR locks the username"
                  + " for 24 hours.");
    }
    return new Plan(
        "The failed logins of "
            + gateway.getId()
            + " are forgotten ("
            + gateway.getLoginBudget().getFailuresInRow()
            + " of "
            + gateway.getLoginBudget().getFailuresMax()
            + " in a row), and logins are tried again"
            + (force ? ", even after" : ", up to")
            + " nine failures in a day.",
        new Plan.YesNo(),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.unlockLogins(request.toBuilder().setBeyondCap(force).build()));
  }
}
