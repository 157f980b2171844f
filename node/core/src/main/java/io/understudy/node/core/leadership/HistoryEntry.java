package io.understudy.node.core.leadership;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;

/**
 * One line of a gateway's history: a transition, an operator's command or a deployment.
 *
 * @param kind one of {@link HistoryKind}, or any other word
 * @param actor the operator's name for a command or a deployment, otherwise the node's
 */
@Immutable
public record HistoryEntry(
    Instant at, NodeId node, Epoch epoch, String kind, String actor, String sentence) {

  public boolean is(HistoryKind known) {
    return kind.equals(known.text());
  }
}
