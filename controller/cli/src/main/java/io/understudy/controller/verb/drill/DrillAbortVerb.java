package io.understudy.controller.verb.drill;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Mutation;
import io.understudy.controller.drill.DrillWords;
import io.understudy.controller.verb.Intent;
import io.understudy.controller.verb.MutationOptions;
import io.understudy.controller.verb.Operation;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.AbortDrillRequest;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Drill;
import io.understudy.v1.DrillsGrpc;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Aborts a drill. */
@Command(
    name = "abort",
    description = {
      "End the running drill. The cluster keeps serving, and returns to the former leader if the"
          + " drill's plan says so."
    })
final class DrillAbortVerb implements Callable<Integer> {
  private static final int LIST = 20;

  private final Understudy root;

  @Parameters(
      arity = "0..1",
      paramLabel = "DRILL",
      description = "Its id (default: the running one).")
  private @Nullable String id;

  @Mixin private final MutationOptions options = new MutationOptions();

  DrillAbortVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    return new Operation(root, options).run(new Abort(drill()));
  }

  private String drill() {
    if (id != null) {
      return id;
    }
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster()).getId();
      return client.drills().list(snapshot, gateway, LIST).stream()
          .filter(drill -> !DrillWords.ended(drill))
          .map(Drill::getId)
          .findFirst()
          .orElseThrow(() ->
              new Failure(
                  ExitCode.REFUSED, "NO_DRILL", "No drill of " + gateway + " is under way."));
    }
  }

  /** The change itself. A drill may change the epoch at any moment, so none is expected. */
  record Abort(String drill) implements Intent {
    @Override
    public Plan plan(Cluster cluster, Gateway gateway) {
      return new Plan(
          "The drill "
              + drill
              + " of "
              + gateway.getId()
              + " ends; a planned return to the former leader follows as soon as that node is"
              + " ready.",
          new Plan.YesNo(),
          true);
    }

    @Override
    public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
      return Mutation.Conversation.plain(
          DrillsGrpc.newBlockingV2Stub(stub.getChannel())
              .abortDrill(
                  AbortDrillRequest.newBuilder()
                      .setMutation(request.toBuilder().clearExpectedEpoch())
                      .setDrill(drill)
                      .build()));
    }
  }
}
