package io.understudy.node.core.peers;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;

/** The result of checking the tunnel to a peer. */
@Immutable
public sealed interface TunnelStatus {
  /** When it last renewed its keys. */
  @Immutable
  record Handshake(Instant at) implements TunnelStatus {}

  /** No tunnel to it, or one that has had no handshake since it was set up. */
  @Immutable
  record NoHandshake() implements TunnelStatus {}

  /** This process may not see tunnels, or could not now. */
  @Immutable
  record Unreadable() implements TunnelStatus {}
}
