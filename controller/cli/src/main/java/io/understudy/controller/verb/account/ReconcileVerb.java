package io.understudy.controller.verb.account;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Mutation;
import io.understudy.controller.output.TablePrinter;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.ChangeVerb;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.Nearest;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.ReconcileRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares positions again, and accepts discrepancies by name. */
@Command(
    name = "reconcile",
    description = "Compare positions again; the trading gate opens when none differs.")
public final class ReconcileVerb extends ChangeVerb {
  private static final int NAMED_MAX = 20;

  @Option(
      names = "--accept",
      split = ",",
      paramLabel = "ID",
      description = "Discrepancies to accept, by their ids in `status` and `discrepancies`.")
  private List<String> accepted = new ArrayList<>();

  public ReconcileVerb(Understudy root) {
    super(root);
  }

  @Override
  public Plan plan(Cluster cluster, Gateway gateway) {
    if (accepted.isEmpty()) {
      return new Plan(
          "The positions of " + gateway.getId() + " are compared again.", new Plan.None(), false);
    }
    Map<String, Discrepancy> known = discrepancies(gateway);
    if (!known.keySet().containsAll(accepted) && !complete(gateway)) {
      known = allDiscrepancies(gateway);
    }
    List<String> lines = new ArrayList<>();
    for (String id : accepted) {
      Discrepancy discrepancy = known.get(id);
      // The first attempt may have accepted it. The leader refuses an unknown id of a new request.
      if (discrepancy == null && !mayBeRepeated()) {
        throw Failure.usage(unknown(gateway, id, known));
      }
      lines.add("  " + (discrepancy == null ? id : TablePrinter.discrepancy(discrepancy)));
    }
    return new Plan(
        "Trading on "
            + gateway.getId()
            + " will be allowed although these positions differ:\n"
            + String.join("\n", lines.stream().map(Words::visible).toList())
            + "\n",
        new Plan.YesNo(),
        true);
  }

  @Override
  public Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request) {
    return Mutation.Conversation.plain(
        stub.reconcile(
            ReconcileRequest.newBuilder().setMutation(request).addAllAccept(accepted).build()));
  }

  private static Map<String, Discrepancy> discrepancies(Gateway gateway) {
    Map<String, Discrepancy> byId = new TreeMap<>();
    gateway.getCellsList().stream()
        .flatMap(cell -> cell.getReconciliation().getDiscrepanciesList().stream())
        .forEach(discrepancy -> byId.put(discrepancy.getId(), discrepancy));
    return byId;
  }

  private static boolean complete(Gateway gateway) {
    return gateway.getCellsList().stream()
        .map(Cell::getReconciliation)
        .allMatch(report -> report.getDiffering() <= report.getDiscrepanciesCount());
  }

  /** The status names only the first ones. */
  private Map<String, Discrepancy> allDiscrepancies(Gateway gateway) {
    Map<String, Discrepancy> byId = new TreeMap<>();
    try (ClusterClient client = root().connect()) {
      client
          .discrepancies(client.snapshot(), gateway.getId(), Integer.MAX_VALUE)
          .forEach(discrepancy -> byId.put(discrepancy.getId(), discrepancy));
    }
    return byId;
  }

  private static String unknown(Gateway gateway, String id, Map<String, Discrepancy> known) {
    if (known.isEmpty()) {
      return gateway.getId() + " has no discrepancy to accept; see `understudy status`.";
    }
    return gateway.getId()
        + " has no discrepancy "
        + id
        + Nearest.to(id, known.keySet()).map(near -> " (did you mean '" + near + "'?)").orElse("")
        + (known.size() <= NAMED_MAX
            ? "; it has " + String.join(", ", known.keySet()) + "."
            : "; `understudy discrepancies` lists all " + known.size() + ".");
  }
}
