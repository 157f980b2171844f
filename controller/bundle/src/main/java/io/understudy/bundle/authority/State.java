package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.errorprone.annotations.Immutable;
import io.understudy.bundle.cluster.ClusterFile;
import java.time.Instant;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the authority remembers besides the keys themselves; none of it is secret.
 *
 * @param tunnelKeys public keys of hosts and fingerprints of pre-shared keys, by {@link
 *     #tunnelKey}: a key that was issued is not created again when its file is missing, and a
 *     {@link #FORGOTTEN} one is not used even if its file exists
 * @param issued every certificate that may be in use
 * @param operators those whose stage is not STEADY
 * @param revoked serials that are revoked permanently
 */
@Immutable
record State(
    String cluster,
    Tunnels tunnels,
    Authorities authorities,
    ImmutableSortedMap<String, String> tunnelKeys,
    ImmutableList<Issued> issued,
    ImmutableSortedMap<String, OperatorStage> operators,
    ImmutableSortedSet<String> revoked,
    Ensemble ensemble) {
  /** In place of a fingerprint: the key belonged to a host that left, and is never used again. */
  static final String FORGOTTEN = "forgotten";

  /** The one or two interfaces of each host. */
  @Immutable
  record Tunnels(TunnelStage stage, String current) {
    static final String FIRST = "wg0";
    static final String SECOND = "wg1";

    String other() {
      return current.equals(FIRST) ? SECOND : FIRST;
    }

    ImmutableList<String> interfaces() {
      return switch (stage) {
        case STEADY -> ImmutableList.of(current);
        case INTRODUCED, PREFERRED -> ImmutableList.of(FIRST, SECOND);
      };
    }

    String preferred() {
      return switch (stage) {
        case STEADY, INTRODUCED -> current;
        case PREFERRED -> other();
      };
    }

    /** Throws if the signal is not possible now. */
    Tunnels after(Signal signal) {
      TunnelStage next = stage.on(signal).stageOrThrow();
      boolean turned = stage == TunnelStage.PREFERRED && next == TunnelStage.STEADY;
      return new Tunnels(next, turned ? other() : current);
    }
  }

  /** The one or two generations of both authorities. */
  @Immutable
  record Authorities(AuthorityStage stage, int current) {
    ImmutableList<Integer> trusted() {
      return switch (stage) {
        case STEADY -> ImmutableList.of(current);
        case TRUSTED, ISSUED -> ImmutableList.of(current, current + 1);
      };
    }

    int issuing() {
      return switch (stage) {
        case STEADY, TRUSTED -> current;
        case ISSUED -> current + 1;
      };
    }

    /** Throws if the signal is not possible now. */
    Authorities after(Signal signal) {
      AuthorityStage next = stage.on(signal).stageOrThrow();
      boolean turned = stage == AuthorityStage.ISSUED && next == AuthorityStage.STEADY;
      return new Authorities(next, turned ? current + 1 : current);
    }
  }

  /** A certificate that may be in use. */
  @Immutable
  record Issued(int generation, CertificateKind kind, String name, String serial, Instant until) {}

  static State initial(String cluster) {
    return new State(
        cluster,
        new Tunnels(TunnelStage.STEADY, Tunnels.FIRST),
        new Authorities(AuthorityStage.STEADY, 1),
        ImmutableSortedMap.of(),
        ImmutableList.of(),
        ImmutableSortedMap.of(),
        ImmutableSortedSet.of(),
        Ensemble.NONE);
  }

  /** The name of a host's or a pair's key. */
  static String tunnelKey(String interfaceName, String owner) {
    return interfaceName + " " + owner;
  }

  OperatorStage operator(String name) {
    return operators.getOrDefault(name, OperatorStage.STEADY);
  }

  boolean knows(String serial) {
    return issued.stream().anyMatch(each -> each.serial().equals(serial));
  }

  /** Whether a certificate of that kind and name was issued by that generation. */
  boolean hasIssued(int generation, CertificateKind kind, String name) {
    return issuedTo(generation, kind, name).findAny().isPresent();
  }

  /**
   * Whether that generation issued certificates of that kind and name, and all of them are revoked.
   */
  boolean hasRevoked(int generation, CertificateKind kind, String name) {
    return hasIssued(generation, kind, name)
        && issuedTo(generation, kind, name).allMatch(each -> revoked.contains(each.serial()));
  }

  private Stream<Issued> issuedTo(int generation, CertificateKind kind, String name) {
    return issued.stream()
        .filter(each ->
            each.generation() == generation && each.kind() == kind && each.name().equals(name));
  }

  /** The revoked serials that the API's authorities issued, all that nodes have to know. */
  ImmutableList<String> revokedAtApi() {
    ImmutableSet<String> coordination =
        issued.stream()
            .filter(each -> each.kind().scope() == Scope.COORDINATION)
            .map(Issued::serial)
            .collect(ImmutableSet.toImmutableSet());
    return revoked.stream()
        .filter(serial -> !coordination.contains(serial))
        .collect(ImmutableList.toImmutableList());
  }

  /** With the certificates and keys of former hosts and operators revoked and forgotten. */
  State withoutThoseWhoLeft(ClusterFile cluster) {
    ImmutableTable<CertificateKind, String, Leaf> wanted =
        Leaf.of(cluster).stream()
            .collect(ImmutableTable.toImmutableTable(Leaf::kind, Leaf::name, leaf -> leaf));
    State after =
        withRevoked(
            issued.stream()
                .filter(each -> !wanted.contains(each.kind(), each.name()))
                .map(Issued::serial)
                .toList());
    ImmutableSet<String> owners = TunnelStore.owners(cluster);
    for (String key : tunnelKeys.keySet()) {
      if (!owners.contains(key.substring(key.indexOf(' ') + 1))) {
        after = after.withTunnelKey(key, FORGOTTEN);
      }
    }
    return after;
  }

  /** Whether a key was issued to a host that is still in the cluster. */
  boolean remembers(String tunnelKey) {
    return tunnelKeys.containsKey(tunnelKey) && !hasForgotten(tunnelKey);
  }

  boolean hasForgotten(String tunnelKey) {
    return FORGOTTEN.equals(tunnelKeys.get(tunnelKey));
  }

  /** The serials of all certificates of an operator. */
  ImmutableSet<String> serialsOf(String operator) {
    return issued.stream()
        .filter(each -> each.kind() == CertificateKind.OPERATOR && each.name().equals(operator))
        .map(Issued::serial)
        .collect(ImmutableSet.toImmutableSet());
  }

  /**
   * With the tunnel keys of an operator's devices forgotten, so that they get others if they ever
   * return.
   */
  State withoutDevicesOf(String operator) {
    State after = this;
    for (String key : tunnelKeys.keySet()) {
      if (key.contains(" " + operator + ".") || key.contains("/" + operator + ".")) {
        after = after.withTunnelKey(key, FORGOTTEN);
      }
    }
    return after;
  }

  /** With the certificates of a host revoked, and its tunnel keys forgotten. */
  State withoutHost(String host) {
    State after =
        withRevoked(
            issued.stream()
                .filter(each -> each.kind() != CertificateKind.OPERATOR && each.name().equals(host))
                .map(Issued::serial)
                .toList());
    for (String key : tunnelKeys.keySet()) {
      if ((key.replace(' ', '/') + "/").indexOf("/" + host + "/") > 0) {
        after = after.withTunnelKey(key, FORGOTTEN);
      }
    }
    return after;
  }

  /** Without the devices of operators whose certificates are revoked. */
  ClusterFile admitted(ClusterFile cluster) {
    return cluster.withoutDevicesOf(name -> operator(name) == OperatorStage.REVOKED);
  }

  State with(Tunnels changed) {
    return new State(
        cluster, changed, authorities, tunnelKeys, issued, operators, revoked, ensemble);
  }

  State with(Authorities changed) {
    return new State(cluster, tunnels, changed, tunnelKeys, issued, operators, revoked, ensemble);
  }

  State with(Ensemble changed) {
    return new State(
        cluster, tunnels, authorities, tunnelKeys, issued, operators, revoked, changed);
  }

  State withTunnelKey(String key, String fingerprint) {
    return withTunnelKeys(with(tunnelKeys, key, fingerprint));
  }

  /** Without the keys of an interface. */
  State withoutTunnelKeys(String interfaceName) {
    return withTunnelKeys(
        tunnelKeys.entrySet().stream()
            .filter(entry -> !entry.getKey().startsWith(interfaceName + " "))
            .collect(
                ImmutableSortedMap.toImmutableSortedMap(
                    String::compareTo, entry -> entry.getKey(), entry -> entry.getValue())));
  }

  State with(Issued added) {
    return new State(
        cluster,
        tunnels,
        authorities,
        tunnelKeys,
        ImmutableList.<Issued>builder().addAll(issued).add(added).build(),
        operators,
        revoked,
        ensemble);
  }

  State withOperator(String name, OperatorStage stage) {
    return new State(
        cluster,
        tunnels,
        authorities,
        tunnelKeys,
        issued,
        with(operators, name, stage),
        revoked,
        ensemble);
  }

  State withRevoked(Iterable<String> serials) {
    ImmutableSortedSet<String> changed =
        ImmutableSortedSet.<String>naturalOrder().addAll(revoked).addAll(serials).build();
    return new State(
        cluster, tunnels, authorities, tunnelKeys, issued, operators, changed, ensemble);
  }

  private State withTunnelKeys(ImmutableSortedMap<String, String> changed) {
    return new State(cluster, tunnels, authorities, changed, issued, operators, revoked, ensemble);
  }

  private static <V> ImmutableSortedMap<String, V> with(
      ImmutableSortedMap<String, V> map, String key, V value) {
    TreeMap<String, V> changed = new TreeMap<>(map);
    changed.put(key, value);
    return ImmutableSortedMap.copyOfSorted(changed);
  }
}
