package io.understudy.controller.verb.control;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Mutation;
import io.understudy.controller.client.MutationOutcome;
import io.understudy.controller.output.EngineLines;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.ProjectWarning;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.verb.Intent;
import io.understudy.controller.verb.MutationOptions;
import io.understudy.controller.verb.Operation;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.RequestOptions;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Phase;
import java.util.Optional;
import java.util.UUID;

/** Replaces a silent leader on an operator's word, and then offers the engine's start. */
final class ForcedTakeover implements Intent {
  private final Understudy root;
  private final SilentLeader silent;
  private final RequestOptions options;
  private final Operation operation;
  private final Questions questions;

  ForcedTakeover(Understudy root, MutationOptions options, SilentLeader silent) {
    this.root = root;
    this.silent = silent;
    this.options = options.request();
    this.operation = new Operation(root, options);
    this.questions = new Questions(root.environment());
  }

  int run(ClusterClient client, ClusterSnapshot snapshot) {
    refuseIfItAnswers(client, snapshot);
    ProjectWarning.of(silent.gateway())
        .ifPresent(warning -> root.environment().notes().println("Warning: " + warning));
    boolean asks = !options.yes() && !options.dryRun();
    if (!asks) {
      root.environment().notes().text(plan(snapshot.cluster(), silent.gateway()).sentence());
    }
    MutationRequest request = operation.confirmed(snapshot, this);
    if (asks) {
      // Switching a host off takes minutes.
      refuseIfItAnswers(client, snapshot);
    }
    MutationOutcome outcome = operation.carryOut(client, snapshot, this, request);
    int exitCode = operation.tell(request.getGateway(), outcome);
    if (options.dryRun() || Operation.failed(outcome) || !silent.standby().hasEngine()) {
      return exitCode;
    }
    boolean converses = asks && root.output() == OutputFormat.table;
    return offerEngine(client, snapshot, request, converses).orElse(exitCode);
  }

  /** The operator's host may reach a leader that no node reaches. */
  private void refuseIfItAnswers(ClusterClient client, ClusterSnapshot snapshot) {
    if (client.answers(snapshot, silent.name())) {
      throw SilentLeader.heard("This command line still reaches node " + silent.name());
    }
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    String warning =
        """
        Node %1$s is silent, and may still be trading.
        Switch the host of node %1$s off at its provider, or confirm that it cannot reach IBKR.
        Otherwise two engines may trade. A failed ssh or ping proves nothing.
        A paused or suspended VM does not count as switched off.
        If the host stays on, let its line be dead for some minutes before you force, and keep it so.
        %2$sNode %3$s will log %4$s in, which may need your second factor.\
        """
            .formatted(
                silent.name(),
                copy(cluster, silent.standby()),
                silent.standby().getNode(),
                gateway.getId());
    return new Plan(warning, new Plan.TypeName("the silent leader", silent.name()), true);
  }

  private String copy(Cluster cluster, Cell cell) {
    return EngineLines.copy(cell, cluster.getAt(), root.environment().zone())
        .map(sentence -> sentence + "\n")
        .orElse("");
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.failover(
            FailoverRequest.newBuilder()
                .setMutation(request)
                .setTarget(silent.standby().getNode())
                .setForce(true)
                .build()));
  }

  /** The exit code of the engine's start, if the operator has asked for it. */
  private Optional<Integer> offerEngine(
      ClusterClient client, ClusterSnapshot before, MutationRequest takeover, boolean converses) {
    ClusterSnapshot now;
    try {
      now = new ClusterSnapshot(client.refresh(before), before.endpoint());
    } catch (Failure _) {
      // The takeover has happened, so its exit code must stand.
      root.environment().tell("`understudy status` shows whether the engine waits for you");
      return Optional.empty();
    }
    Gateway gateway = root.gatewayOf(now.cluster());
    Optional<Cell> waiting =
        gateway.getCellsList().stream()
            .filter(cell -> cell.getNode().equals(gateway.getLeader()))
            .filter(cell -> cell.getEngine().getCondition().equals("needs_operator"))
            .findFirst();
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    EngineStartVerb start = new EngineStartVerb(root);
    if (converses && waiting.get().getPhase() == Phase.PHASE_SERVING) {
      String plan = start.plan(now.cluster(), gateway).sentence();
      root.environment().notes().text(copy(now.cluster(), waiting.get()) + plan);
      if (agrees()) {
        MutationRequest request =
            takeover.toBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setExpectedEpoch(gateway.getEpoch())
                .build();
        return Optional.of(
            operation.tell(gateway.getId(), operation.carryOut(client, now, start, request)));
      }
    }
    root.environment()
        .tell(
            "the engine waits: check your orders at IBKR, then run "
                + Remedies.in(now.cluster()).command("engine start", gateway));
    return Optional.empty();
  }

  private boolean agrees() {
    try {
      return questions.agrees("Start the engine now?", "no");
    } catch (Failure _) {
      // The input has ended, and "nothing was changed" would be wrong by now.
      return false;
    }
  }
}
