package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableTable;
import com.google.common.hash.Hashing;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.files.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The folder of a cluster's keys and certificates, accessible only to its owner (folders 0700,
 * files 0600), and to one command at a time.
 *
 * <pre>
 * state                                what was made, how far rotations have come; no secrets
 * lock                                 held by the command that works here
 * backup                               hash of the state when the last backup was taken
 * revisions                            a line for each state that bundles were made from
 * tunnel/wg0/hosts/HOST.key            WireGuard's private key of a host
 * tunnel/wg0/pairs/HOST.HOST.key       pre-shared key of two hosts
 * api/1/authority.pem                  key and certificate of the API's authority, generation 1
 * api/1/nodes/HOST.pem                 key and certificate of a node
 * api/1/operators/NAME.pem             the same of an operator
 * api/1/pages/HOST.pem                 what the status page of a node shows to browsers
 * api/1/relays/HOST.pem                what the gateway program of a node shows to trading programs
 * coordination/1/authority.pem         the authority of ZooKeeper's servers and clients
 * coordination/1/clients/HOST.pem      a node towards ZooKeeper
 * coordination/1/servers/HOST.pem      a ZooKeeper server
 * </pre>
 *
 * <p>Nothing is replaced silently: a file that is missing, damaged or accessible to others is
 * reported, because hosts use its keys. Files of hosts and operators that left the cluster stay,
 * but are never used again: those that return get new ones.
 *
 * <p>Files are written before the state that remembers them, so an interrupted command leaves a
 * file that the next one uses.
 */
public final class Authority implements AutoCloseable {
  private static final String STATE = "state";
  private static final String BACKUP = "backup";

  private final Folder folder;
  private final InstantSource clock;
  private final StateFile stateFile;
  private final TunnelStore tunnels;
  private final CertificateStore certificates;
  private final Rotations rotations;

  private Authority(Folder folder, InstantSource clock, StateFile stateFile) {
    this.folder = folder;
    this.clock = clock;
    this.stateFile = stateFile;
    this.tunnels = new TunnelStore(folder);
    this.certificates = new CertificateStore(folder);
    this.rotations = new Rotations(stateFile, tunnels, certificates);
  }

  /**
   * Creates the folder of a new cluster, with its certificate authorities.
   *
   * @throws AuthorityException if it is not empty
   */
  public static Authority create(Path path, String cluster, InstantSource clock) {
    Folder folder = Folder.create(path);
    try {
      State state = State.initial(cluster);
      new CertificateStore(folder).create(cluster, state.authorities().current(), clock.instant());
      return new Authority(folder, clock, StateFile.create(folder, state));
    } catch (RuntimeException e) {
      folder.close();
      throw e;
    }
  }

  /**
   * Opens the folder of a cluster.
   *
   * @throws AuthorityException when it belongs to another cluster, is damaged, open to others or in
   *     use
   */
  public static Authority open(Path path, String cluster, InstantSource clock) {
    Folder folder = Folder.open(path);
    try {
      StateFile stateFile = StateFile.open(folder);
      State state = stateFile.state();
      if (!state.cluster().equals(cluster)) {
        throw new AuthorityException(
            "%s contains the keys of cluster '%s', but the cluster file describes '%s': name the right folder with --authority."
                .formatted(path, state.cluster(), cluster));
      }
      return new Authority(folder, clock, stateFile);
    } catch (RuntimeException e) {
      folder.close();
      throw e;
    }
  }

  /** Whether there is an authority at that path. */
  public static boolean exists(Path path) {
    return Files.exists(path.resolve(STATE));
  }

  /** Whether a backup of the authority at that path is on record since its last change. */
  public static boolean backedUp(Path path) {
    try {
      return Files.readString(path.resolve(BACKUP))
          .equals(hash(Files.readString(path.resolve(STATE))));
    } catch (IOException _) {
      return false;
    }
  }

  /** Records that a backup of the present keys was taken. */
  public void recordBackup() {
    folder.write(BACKUP, hash(folder.read(STATE).orElseThrow()));
  }

  private static String hash(String state) {
    return Hashing.sha256().hashUnencodedChars(state) + "\n";
  }

  /**
   * Everything that bundles need, as long as the voters do not change.
   *
   * @throws AuthorityException as {@link #material(ClusterFile, VoterChange)} does
   */
  public Material material(ClusterFile cluster) {
    return material(cluster, VoterChange.REFUSED);
  }

  /**
   * Everything that bundles need. Creates what new hosts, pairs and operators lack, revokes what
   * former ones had, renews what is due, and keeps the rest.
   *
   * @throws AuthorityException when a file is missing, damaged or open to others, when a
   *     certificate no longer fits the cluster file, or when other hosts vote than before and that
   *     was not allowed
   */
  public Material material(ClusterFile cluster, VoterChange voters) {
    requireOwn(cluster);
    Ensemble ensemble = stateFile.state().ensemble();
    if (voters == VoterChange.REFUSED && ensemble.changesWith(cluster)) {
      throw new AuthorityException(ensemble.refusal(cluster));
    }
    WithState<Material> drawn = drawn(cluster, tunnels, certificates);
    stateFile.save(drawn.state());
    return drawn.value();
  }

  /**
   * What {@link #material(ClusterFile, VoterChange)} would return, without changing anything.
   *
   * @throws AuthorityException as it would, except for a change of voters
   */
  public Preview preview(ClusterFile cluster) {
    requireOwn(cluster);
    Ensemble ensemble = stateFile.state().ensemble();
    PreviewStorage draft = new PreviewStorage(folder);
    WithState<Material> drawn = drawn(cluster, new TunnelStore(draft), new CertificateStore(draft));
    Optional<String> refusal =
        ensemble.changesWith(cluster) ? Optional.of(ensemble.refusal(cluster)) : Optional.empty();
    return Preview.of(stateFile.state(), drawn, refusal);
  }

  private WithState<Material> drawn(
      ClusterFile file, TunnelStore tunnels, CertificateStore certificates) {
    Instant now = clock.instant();
    State state = stateFile.state();
    state.authorities().trusted().forEach(generation -> certificates.renew(generation, now));
    ClusterFile cluster = state.admitted(file);
    State after = state.withoutThoseWhoLeft(cluster).with(state.ensemble().of(cluster));
    ImmutableList.Builder<TunnelKeys> keys = ImmutableList.builder();
    for (String interfaceName : state.tunnels().interfaces()) {
      WithState<TunnelKeys> kept = tunnels.keys(after, interfaceName, cluster);
      after = kept.state();
      keys.add(kept.value());
    }
    ImmutableTable.Builder<CertificateKind, String, Identity> identities = ImmutableTable.builder();
    for (Leaf leaf : Rotations.wanted(state, cluster)) {
      WithState<Identity> kept = certificates.leaf(after, leaf, now);
      after = kept.state();
      identities.put(leaf.kind(), leaf.name(), kept.value());
    }
    ImmutableTable<CertificateKind, String, Identity> made = identities.build();
    Material material =
        new Material(
            keys.build(),
            trust(Scope.API, certificates),
            trust(Scope.COORDINATION, certificates),
            made.row(CertificateKind.NODE),
            made.row(CertificateKind.CLIENT),
            made.row(CertificateKind.SERVER),
            made.row(CertificateKind.OPERATOR),
            made.row(CertificateKind.RELAY),
            made.row(CertificateKind.PAGE),
            after.revokedAtApi(),
            after.ensemble().serverIds(),
            after.ensemble().late(),
            fingerprintKey());
    return new WithState<>(after, material);
  }

  /**
   * What a step of a rotation would do.
   *
   * @throws AuthorityException if the step is not possible now
   */
  public Step plan(Rotation rotation, Signal signal, ClusterFile cluster) {
    requireOwn(cluster);
    return rotations.plan(rotation, signal, cluster);
  }

  /**
   * Takes a step of a rotation, and creates what its stage needs.
   *
   * @throws AuthorityException if the step is not possible now, or when all keys or authorities are
   *     to be replaced and {@link #material} is refused as things are; nothing was changed
   */
  public void carryOut(Rotation rotation, Signal signal, ClusterFile cluster) {
    requireOwn(cluster);
    switch (rotation) {
      case Rotation.TunnelKeySet _, Rotation.Authorities _ -> {
        var _ = material(cluster);
        rotations.carryOut(rotation, signal, cluster, clock.instant());
        var _ = material(cluster);
      }
      // These two fix certificates that do not match the cluster file.
      case Rotation.Certificates _, Rotation.OperatorCertificate _ ->
          rotations.carryOut(rotation, signal, cluster, clock.instant());
    }
  }

  /**
   * What the revocation of a single certificate of an operator would do; for all of them: {@link
   * Signal#REVOKE}.
   *
   * @throws AuthorityException if the operator has no such certificate
   */
  public Step planRevocation(String operator, String serial) {
    return rotations.planRevocation(operator, serial);
  }

  /** Revokes a single certificate of an operator. */
  public void revoke(String operator, String serial) {
    rotations.revoke(operator, serial);
  }

  /** Revokes the certificates and tunnel keys of a host, so that it gets new ones. */
  public void revokeHost(String host) {
    stateFile.save(stateFile.state().withoutHost(host));
  }

  /** The text of {@link Revisions} that ends with the present state and that cluster file. */
  public String revisions(String clusterText) {
    return Revisions.with(
        folder.read(Revisions.FILE).orElse(""), stateFile.state(), clusterText, "");
  }

  /** Outdates other copies of the folder, which lack the packages or the download that it gets. */
  public void recordSupplies(String clusterText, Instant at) {
    folder.write(
        Revisions.FILE,
        Revisions.with(
            folder.read(Revisions.FILE).orElse(""), stateFile.state(), clusterText, at.toString()));
  }

  /** As {@link #revisions}, and remembers it, because hosts may get it. */
  public String recordRevision(String clusterText) {
    String revisions = revisions(clusterText);
    if (!folder.read(Revisions.FILE).equals(Optional.of(revisions))) {
      folder.write(Revisions.FILE, revisions);
    }
    return revisions;
  }

  /** Where all rotations stand. */
  public ImmutableList<Progress> progress() {
    return Progress.of(stateFile.state());
  }

  @Override
  public void close() {
    folder.close();
  }

  /** Derived, so that the folder needs no further file, and a rotation of authorities renews it. */
  private String fingerprintKey() {
    int generation = stateFile.state().authorities().issuing();
    byte[] key = certificates.authority(Scope.API, generation).own().key().getEncoded();
    return Hashing.hmacSha256(key).hashUnencodedChars("fingerprints of secrets").toString();
  }

  private String trust(Scope scope, CertificateStore certificates) {
    StringBuilder pem = new StringBuilder();
    for (int generation : stateFile.state().authorities().trusted()) {
      pem.append(
          Pem.certificateText(certificates.authority(scope, generation).own().certificate()));
    }
    return pem.toString();
  }

  private void requireOwn(ClusterFile cluster) {
    if (!cluster.name().equals(stateFile.state().cluster())) {
      throw new IllegalArgumentException(
          "the folder of cluster "
              + stateFile.state().cluster()
              + " was opened, not of "
              + cluster.name());
    }
  }
}
