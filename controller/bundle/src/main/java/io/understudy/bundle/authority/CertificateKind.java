package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableList;

/** The kinds of certificates. */
enum CertificateKind {
  NODE(Scope.API, "node", "nodes", true, true),
  OPERATOR(Scope.API, "operator", "operators", false, true),
  /** The gateway program behind a node's relay, towards trading programs. */
  RELAY(Scope.API, "relay", "relays", true, false),
  /** A node's status page: the only kind that browsers see. */
  PAGE(Scope.API, "page", "pages", true, false),
  CLIENT(Scope.COORDINATION, "client", "clients", false, true),
  SERVER(Scope.COORDINATION, "server", "servers", true, true);

  static final ImmutableList<CertificateKind> ALL = ImmutableList.copyOf(values());

  private final Scope scope;
  private final String word;
  private final String folder;
  private final boolean serves;
  private final boolean calls;

  CertificateKind(Scope scope, String word, String folder, boolean serves, boolean calls) {
    this.scope = scope;
    this.word = word;
    this.folder = folder;
    this.serves = serves;
    this.calls = calls;
  }

  /** Whose authority issues it. */
  Scope scope() {
    return scope;
  }

  /** Its name in the state file. */
  String word() {
    return word;
  }

  /** Its folder within the authority's. */
  String folder() {
    return folder;
  }

  /** Whether its owner accepts connections. */
  boolean serves() {
    return serves;
  }

  /** Whether its owner opens connections. */
  boolean calls() {
    return calls;
  }

  /** For sentences: {@code node certificate of alpha}. */
  String described(String name) {
    return switch (this) {
      case NODE -> "node certificate of " + name;
      case OPERATOR -> "operator certificate of " + name;
      case RELAY -> "relay certificate of " + name;
      case PAGE -> "status page certificate of " + name;
      case CLIENT -> "ZooKeeper client certificate of " + name;
      case SERVER -> "ZooKeeper server certificate of " + name;
    };
  }
}
