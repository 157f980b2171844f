package io.understudy.node.core.leadership;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;

/**
 * "This node may hold the brokerage session since this epoch": written before a login is submitted,
 * cleared after a confirmed logout. Survives every crash; the next leader finds in it which node to
 * fence.
 *
 * @param alone the node may keep the session without a lease, so no other node may claim
 */
@Immutable
public record Custody(NodeId node, InstanceId instance, Epoch epoch, Instant since, boolean alone) {
  /** Custody that lasts no longer than the node's lease. */
  public Custody(NodeId node, InstanceId instance, Epoch epoch, Instant since) {
    this(node, instance, epoch, since, false);
  }

  public Custody withoutAlone() {
    return new Custody(node, instance, epoch, since);
  }
}
