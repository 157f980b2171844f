package io.understudy.controller.verb.control;

import io.grpc.StatusException;
import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Mutation;
import io.understudy.controller.output.ProjectWarning;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.LiveLogin;
import io.understudy.controller.verb.MutationOptions;
import io.understudy.controller.verb.Operation;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.Nearest;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.Gateway;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lets another node lead. */
@Command(
    name = "failover",
    aliases = "switchover",
    description = {
      "Let another node lead the gateway. The leader logs out first, confirms it, and only then"
          + " hands over."
    })
public final class FailoverVerb extends ChangeVerb {
  @Option(
      names = "--to",
      paramLabel = "NODE",
      description = "Node to lead (default: the best other one).")
  private @Nullable String target;

  @Option(
      names = "--force",
      description =
          "Switch even to a node that does not report that it is ready. It also replaces a silent"
              + " leader that may still trade: switch its host off first. A script confirms that"
              + " with --to and --yes.")
  private boolean force;

  @Option(
      names = "--overrule",
      paramLabel = "CODE",
      split = ",",
      description =
          "Switch even to an older version of your project (PROJECT_DIFFERS), or although a place"
              + " without an answer stays behind (UNANSWERED_PLACE).")
  private List<String> overruled = new ArrayList<>();

  public FailoverVerb(Understudy root) {
    super(root);
  }

  @Override
  protected int run(MutationOptions options) {
    try (ClusterClient client = root().connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      Optional<SilentLeader> found = SilentLeader.of(root().gatewayOf(snapshot.cluster()));
      if (found.isPresent()) {
        SilentLeader silent = found.get();
        // Only an operator who is asked may leave the target out.
        boolean toStandby =
            target == null ? !options.request().yes() : target.equals(silent.standby().getNode());
        boolean takeover = force && toStandby;
        if (takeover && silent.heardBy().isEmpty()) {
          return new ForcedTakeover(root(), options, silent).run(client, snapshot);
        }
        boolean forcedElsewhere = force && target != null && !toStandby;
        if (takeover || !(forcedElsewhere || mayBeRepeated())) {
          throw silent.refusal(Remedies.in(snapshot.cluster()));
        }
      }
      return switchOver(client, snapshot, new Operation(root(), options));
    }
  }

  private int switchOver(ClusterClient client, ClusterSnapshot snapshot, Operation operation) {
    MutationRequest request = operation.confirmed(snapshot, this);
    try {
      return operation.tell(
          request.getGateway(), operation.carryOut(client, snapshot, this, request));
    } catch (Failure failure) {
      if (!List.of("ALREADY_LEADER", "NO_TARGET").contains(failure.reason())) {
        throw failure;
      }
      // The leader may have fallen silent since the plan was shown.
      Cluster now = client.snapshot().cluster();
      throw SilentLeader.of(root().gatewayOf(now))
          .map(silent -> silent.refusal(Remedies.in(now)))
          .orElse(failure);
    }
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    Optional<String> to = Optional.ofNullable(target);
    to.ifPresent(name -> refuseUnknown(cluster, name));
    ProjectWarning.of(gateway)
        .ifPresent(warning -> root().environment().notes().println("Warning: " + warning));
    String next = to.orElse("the best other node");
    Optional<Cell> live = LiveLogin.of(gateway);
    String forced = force ? " It is tried even if that node does not report that it is ready." : "";
    if (live.isEmpty()) {
      return new Plan(
          next + " will lead " + gateway.getId() + ", which is not logged in now." + forced,
          new Plan.YesNo(),
          true);
    }
    String leader = live.get().getNode();
    return new Plan(
        leader
            + " will log "
            + gateway.getId()
            + " out, then "
            + next
            + " logs in; its trading clients are cut off until positions are compared there."
            + (live.get().hasEngine() ? " The engine is stopped first, and starts there last." : "")
            + forced,
        new Plan.TypeName("the leading node", leader),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request)
      throws StatusException {
    return Mutation.Conversation.plain(
        stub.failover(
            FailoverRequest.newBuilder()
                .setMutation(request)
                .setTarget(target == null ? "" : target)
                .setForce(force && !isTarget(stub))
                .addAllOverrule(
                    overruled.stream().map(code -> code.strip().toUpperCase(Locale.ROOT)).toList())
                .build()));
  }

  /**
   * A request follows the election. At the target itself, force would replace a leader that has
   * fallen silent meanwhile, which the operator has not confirmed.
   */
  private boolean isTarget(ControlPlaneBlockingV2Stub stub) throws StatusException {
    return target != null
        && stub.withDeadlineAfter(root().timeout().toNanos(), TimeUnit.NANOSECONDS)
            .getCluster(GetClusterRequest.getDefaultInstance())
            .getAnsweredBy()
            .equals(target);
  }

  public static void refuseUnknown(Cluster cluster, String name) {
    List<String> names = cluster.getNodesList().stream().map(Node::getId).toList();
    if (!names.contains(name)) {
      throw Failure.usage(
          "Cluster "
              + cluster.getName()
              + " has no running node "
              + name
              + Nearest.to(name, names).map(near -> " (did you mean '" + near + "'?)").orElse("")
              + "; it has "
              + String.join(", ", names)
              + ". If the name is right, start understudyd there first.");
    }
  }
}
