package io.understudy.node.core.records;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The owner's project on two nodes, by the words KIND/BASIS=DIGEST that each reports. A basis
 * stands for what makes two digests comparable, such as the processor. No failover depends on it.
 *
 * @param kinds those that differ on the first basis that both nodes have
 * @param otherIsBehind they differ, and the other lacks the first one's version or its changes
 * @param remedy names the node that is ahead, if that is known
 */
@Immutable
public record ProjectComparison(
    NodeId one, NodeId other, ImmutableList<String> kinds, boolean otherIsBehind, String remedy) {
  /** That node's with each other one, unless they report nothing comparable. */
  public static Stream<ProjectComparison> of(
      GatewayId gateway, NodeRecord one, Collection<NodeRecord> nodes) {
    return nodes.stream()
        .filter(other -> !other.node().equals(one.node()))
        .flatMap(other -> of(gateway, one, other).stream());
  }

  private static Optional<ProjectComparison> of(
      GatewayId gateway, NodeRecord one, NodeRecord other) {
    return one.cell(gateway)
        .map(ProjectWords::of)
        .flatMap(ours ->
            other
                .cell(gateway)
                .map(ProjectWords::of)
                .flatMap(theirs -> of(one.node(), ours, other.node(), theirs)));
  }

  private static Optional<ProjectComparison> of(
      NodeId one, ProjectWords ours, NodeId other, ProjectWords theirs) {
    Map<String, Boolean> differs = new LinkedHashMap<>();
    for (Map.Entry<String, String> own : ours.values().entrySet()) {
      String there = theirs.values().get(own.getKey());
      if (there != null && own.getKey().contains("/")) {
        differs.putIfAbsent(own.getKey().replaceFirst("/.*", ""), !there.equals(own.getValue()));
      }
    }
    ImmutableList<String> kinds =
        differs.entrySet().stream()
            .filter(Map.Entry::getValue)
            .map(kind -> kind.getKey().replace('-', ' '))
            .collect(ImmutableList.toImmutableList());
    boolean behind = !kinds.isEmpty() && (ours.isNewerThan(theirs) || ours.isEdited());
    String remedy =
        newer(one, ours, other, theirs)
            .or(() -> newer(other, theirs, one, ours))
            .or(() -> edited(one, ours, theirs))
            .or(() -> edited(other, theirs, ours))
            .orElse(
                "on the node with the right one, `understudy cluster sync --deploy` deploys it on all nodes");
    return Optional.of(new ProjectComparison(one, other, kinds, behind, remedy))
        .filter(_ -> !differs.isEmpty());
  }

  private static Optional<String> newer(
      NodeId node, ProjectWords own, NodeId other, ProjectWords theirs) {
    return theirs
        .version()
        .filter(_ -> own.isNewerThan(theirs))
        .map(older ->
            "%s has the older one, %s, and `understudy cluster sync --deploy --from %s` deploys %s on all nodes"
                .formatted(other, older.name(), node, own.version().orElseThrow().name()));
  }

  private static Optional<String> edited(NodeId node, ProjectWords own, ProjectWords theirs) {
    return Optional.of(
            "that of %s was changed last, and `understudy cluster sync --deploy --from %1$s` deploys it on all nodes"
                .formatted(node))
        .filter(_ -> own.isEditOf(theirs));
  }

  public boolean differs() {
    return !kinds.isEmpty();
  }

  public String sentence() {
    return "%s has another version of the project than %s (%s); %s"
        .formatted(other, one, String.join(", ", kinds), remedy);
  }
}
