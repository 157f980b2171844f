package io.understudy.controller.verb.control;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.verb.MutationOptions;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shuts the trading gate. */
@Command(
    name = "halt",
    description = "Halt trading: shut the trading gate at once; the login stays.")
public final class HaltVerb extends ProhibitionVerb {
  @Option(
      names = "--cancel-orders",
      description =
          "Then cancel every open order of the username at IBKR, in all its accounts: also stop"
              + " orders, those of other programs and those entered by hand. Always waits.")
  private boolean cancelOrders;

  public HaltVerb(Understudy root) {
    super(root, "halt");
  }

  @Override
  protected int run(MutationOptions options) {
    return cancelOrders ? new CancellingHalt(root(), options).run(this) : super.run(options);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    return new Plan(
        "The trading gate of "
            + gateway.getId()
            + " will be shut: no order passes until "
            + Remedies.in(cluster).command("unhalt", gateway)
            + (timed() ? " or until its time is up" : "")
            + ". The login stays."
            + (cancelOrders
                ? " Then every open order of the username will be cancelled, in all its accounts: also stop orders that protect a position, orders of other programs, and those entered by hand."
                : ""),
        new Plan.YesNo(),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(stub.haltTrading(request));
  }
}
