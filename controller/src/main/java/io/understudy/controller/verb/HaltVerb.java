package io.understudy.controller.verb;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.output.Remedies;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shuts the trading gate. */
@Command(
    name = "halt",
    description = "Halt trading: shut the trading gate at once; the login stays.")
final class HaltVerb extends ChangeVerb {
  HaltVerb(Understudy root) {
    super(root);
  }

  @Override
  public Optional<String> prohibition() {
    return Optional.of("halt");
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    return new Plan(
        "The trading gate of "
            + gateway.getId()
            + " will be shut: its trading clients are cut off until "
            + Remedies.in(cluster).command("unhalt", gateway)
            + ". The login stays.",
        new Plan.YesNo(),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(stub.haltTrading(request));
  }
}
