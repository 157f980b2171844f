package io.understudy.controller.verb.account;

import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Mutation;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.ResetHighWaterMarksRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lowers the high-water marks to the present values. */
@Command(
    name = "reset",
    description =
        "Set the high-water mark to the account's present value, so that a withdrawal no longer"
            + " counts as a drawdown. Trading is not affected.")
final class DrawdownResetVerb extends ChangeVerb {
  @Option(
      names = "--account",
      paramLabel = "NUMBER",
      description = "Only the account with this number in the alert, such as 2 (default: all).")
  private @Nullable String account;

  DrawdownResetVerb(Understudy root) {
    super(root);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    return new Plan(
        "The high-water mark of %s of %s becomes its present value, and the former mark is forgotten."
            .formatted(number() == 0 ? "each account" : "account " + number(), gateway.getId()),
        new Plan.YesNo(),
        true);
  }

  /** As in the request: 0 means all. */
  private int number() {
    if (account == null) {
      return 0;
    }
    if (!account.matches("[1-9]|1[0-6]")) {
      throw Failure.usage(
          "--account takes the number that the alert gives the account, 1 to 16, not IBKR's.");
    }
    return Integer.parseInt(account);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.resetHighWaterMarks(
            ResetHighWaterMarksRequest.newBuilder()
                .setMutation(request)
                .setAccount(number())
                .build()));
  }
}
