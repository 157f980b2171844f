package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * How IBKR answered the logins of one username from one node.
 *
 * @param lastSuccess when one last succeeded, if one is known
 * @param unconfirmedSince since when the node's address must be confirmed with IBKR, if it must
 */
@Immutable
public record NodeLogin(
    NodeId node, Optional<Instant> lastSuccess, Optional<Instant> unconfirmedSince) {

  static NodeLogin succeeded(NodeId node, Instant at) {
    return new NodeLogin(node, Optional.of(at), Optional.empty());
  }

  /** An operator says that the address is confirmed, or tests whether it is. */
  NodeLogin confirmed() {
    return new NodeLogin(node, lastSuccess, Optional.empty());
  }
}
