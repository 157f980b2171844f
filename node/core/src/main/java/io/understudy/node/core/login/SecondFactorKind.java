package io.understudy.node.core.login;

/** How a gateway's username proves itself a second time. */
public enum SecondFactorKind {
  /** A one-time code computed from a shared secret. */
  TOTP,
  /** A notification on a phone that someone confirms. */
  PUSH,
  /** The operator types a code into the login command. */
  OPERATOR,
  /** The username has none. */
  NONE,
  /** The user's own authenticator signs; the node waits as for a push. */
  PASSKEY;

  /** Whether a login may wait for somebody's hand, so that it is no way to try something out. */
  public boolean needsOperator() {
    return this != TOTP && this != NONE;
  }
}
