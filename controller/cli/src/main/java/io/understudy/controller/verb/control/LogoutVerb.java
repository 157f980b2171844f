package io.understudy.controller.verb.control;

import io.understudy.controller.client.Mutation;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.verb.LiveLogin;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Logs a gateway out everywhere. */
@Command(
    name = "logout",
    description = "Log the gateway out on every node; no node logs in until `login`.")
public final class LogoutVerb extends ProhibitionVerb {

  public LogoutVerb(Understudy root) {
    super(root, "logout");
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    String login =
        Remedies.in(cluster).command("login", gateway)
            + (timed()
                ? " or until its time is up. It then logs in by itself, which ends any other session of the username, such as yours in TWS"
                : "");
    Optional<Cell> live = LiveLogin.of(gateway);
    if (live.isEmpty()) {
      return new Plan(
          gateway.getId() + " is not logged in; no node will log it in until " + login + ".",
          new Plan.YesNo(),
          true);
    }
    return new Plan(
        gateway.getId()
            + " will be logged out on "
            + live.get().getNode()
            + ": its trading clients are cut off, and no node logs in until "
            + login
            + ".",
        new Plan.TypeName("the gateway", gateway.getId()),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(stub.logout(request));
  }
}
