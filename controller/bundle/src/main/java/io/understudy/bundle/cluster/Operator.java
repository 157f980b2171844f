package io.understudy.bundle.cluster;

import com.google.errorprone.annotations.Immutable;

/**
 * A person with a certificate.
 *
 * @param host the id of the host whose bundle holds it: an operator's host, a node, or else the
 *     operator's first device
 */
@Immutable
public record Operator(String name, Role role, String host) {
  /** Whether a bundle has the certificate, and not only the folders of the operator's devices. */
  public boolean hasHost() {
    return host.indexOf('.') < 0;
  }

  /** What the certificate permits. */
  public enum Role {
    OPERATOR,
    VIEWER
  }
}
