package io.understudy.controller.verb.control;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.MutationOutcome;
import io.understudy.controller.client.Timeouts;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.verb.Intent;
import io.understudy.controller.verb.MutationOptions;
import io.understudy.controller.verb.Operation;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cancellation;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Result;

/** A halt like any other, and then the leader cancels the open orders. */
final class CancellingHalt {
  private static final String UNTOUCHED =
      "No order was cancelled; `understudy positions` lists them.";
  private static final String ADVICE =
      "Repeat the command, check with `understudy positions`, or cancel the orders at IBKR.";

  private final Understudy root;
  private final Operation operation;

  CancellingHalt(Understudy root, MutationOptions options) {
    this.root = root;
    Timeouts timeouts = options.timeouts(root.timeout());
    // Orders are cancelled only behind a gate that is shut.
    this.operation =
        new Operation(
            root,
            options.request(),
            new Timeouts(timeouts.answer(), timeouts.end(), /* untilEnd= */ true));
  }

  int run(Intent halt) {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      MutationRequest request = operation.confirmed(snapshot, halt);
      MutationOutcome outcome;
      try {
        outcome = operation.carryOut(client, snapshot, halt, request);
      } catch (Failure failure) {
        root.environment().tell(UNTOUCHED);
        throw failure;
      }
      if (request.getDryRun()
          || Operation.failed(outcome)
          || !(outcome instanceof MutationOutcome.Ended(Result halted))) {
        root.environment().tell(UNTOUCHED);
        return operation.tell(request.getGateway(), outcome);
      }
      if (root.output() == OutputFormat.table) {
        root.printer().result(request.getGateway(), halted);
      }
      Cancellation cancellation = cancel(client, request);
      root.printer()
          .cancellation(
              request.getGateway(), halted.toBuilder().setCancellation(cancellation).build());
      ExitCode orders = exitCode(cancellation);
      if (orders != ExitCode.DONE
          && cancellation.getOutcome() != Cancellation.Outcome.OUTCOME_FILLED) {
        root.environment().tell(ADVICE);
      }
      return Math.max(orders.number(), Operation.exitCode(halted).number());
    }
  }

  /** The halt is in force, so a failure here must not say that nothing was changed. */
  private static Cancellation cancel(ClusterClient client, MutationRequest request) {
    try {
      // Another node may lead by now.
      return client.cancelOrders(client.snapshot(), request.getGateway(), request.getReason());
    } catch (Failure failure) {
      String what =
          failure.exitCode() == ExitCode.REFUSED
              ? "none was cancelled, and it is unknown which are open: "
              : "it is unknown whether they were cancelled: ";
      return Cancellation.newBuilder().setSentence(what + failure.sentence()).build();
    }
  }

  private static ExitCode exitCode(Cancellation cancellation) {
    return switch (cancellation.getOutcome()) {
      case OUTCOME_CANCELLED, OUTCOME_INACTIVE -> ExitCode.DONE;
      case OUTCOME_FILLED, OUTCOME_STILL_OPEN -> ExitCode.DEGRADED;
      case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> ExitCode.UNKNOWN;
    };
  }
}
