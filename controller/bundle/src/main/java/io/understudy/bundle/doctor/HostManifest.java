package io.understudy.bundle.doctor;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.bundle.authority.TunnelKeys;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.DriverNeeds;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;

/**
 * The expected state of one host. Every bundle installs it at {@value #TARGET}, where {@code
 * understudy cluster doctor} reads it. Nothing in it is secret. The JSON form is {@link
 * ManifestJson}'s.
 *
 * @param version of this form
 * @param address the host's own address inside the tunnel
 * @param publicAddress host or address of its endpoint; empty for a host that only connects to
 *     others
 * @param files sorted by target
 * @param credentials names of the secrets that are entered on the host, without {@code .cred}
 * @param units of systemd, which should be enabled and active
 * @param coordination the ZooKeeper servers that the host may ask: a node all of them, the witness
 *     its own, others none
 * @param nodes the other hosts that run the daemon, where this one may ask them
 */
@Immutable
public record HostManifest(
    int version,
    String cluster,
    String host,
    HostRole role,
    String address,
    String publicAddress,
    String subnet,
    ImmutableList<TunnelInterface> tunnels,
    ImmutableList<InstalledFile> files,
    ImmutableList<String> credentials,
    ImmutableList<String> units,
    ImmutableList<ExpectedSocket> sockets,
    Coordination coordination,
    ImmutableList<OtherNode> nodes,
    ImmutableList<CertificateFiles> certificates,
    ImmutableList<GatewayProgram> gateways) {
  public static final int VERSION = 1;
  public static final String TARGET = "/etc/understudy/host.json";

  /** The script that knows whether the host has a firewall of its own, and what that blocks. */
  public static final String OWN_FIREWALL = "/etc/understudy/own-firewall.sh";

  /** The script that runs trading engines, and knows what is wrong with them. */
  public static final String ENGINE_AGENT = "/etc/understudy/engine-agent.sh";

  /**
   * One WireGuard interface; two of them during a rotation of keys.
   *
   * @param listenPort 0 for any
   * @param preferred whether the host's routes should lead through it
   */
  @Immutable
  public record TunnelInterface(
      String name,
      int listenPort,
      boolean preferred,
      String address,
      String publicKey,
      int mtu,
      ImmutableList<Peer> peers) {}

  /**
   * The other end of a tunnel.
   *
   * @param endpoint {@code host:port}; empty for a peer that only connects to others
   */
  @Immutable
  public record Peer(
      String host, String address, String publicKey, String endpoint, int keepaliveSeconds) {}

  /**
   * A file that the bundle put in place.
   *
   * @param mode octal, e.g. {@code 0600}
   * @param owner {@code user:group}
   */
  @Immutable
  public record InstalledFile(String target, String mode, String owner) {}

  /**
   * A port that one of our programs listens on.
   *
   * @param protocol {@code tcp} or {@code udp}
   * @param address the only address that it may listen on; {@value #ANY_ADDRESS} if the program has
   *     no setting for it and the firewall protects it, or if anybody may connect
   * @param program in words
   * @param always whether it listens whenever the host is healthy, or only in some phases
   */
  @Immutable
  public record ExpectedSocket(
      String protocol, String address, int port, String program, boolean always) {
    public static final String ANY_ADDRESS = "*";

    /** How {@code program} begins for the port that only the daemon may reach. */
    public static final String GATEWAY_PROGRAM = "program of gateway ";

    public static final String RELAY = "relay of gateway ";
    public static final String PROMETHEUS = "Prometheus";
    public static final String ALERTMANAGER = "Alertmanager";
  }

  /** The ensemble of ZooKeeper servers and the times that the lease is calculated from. */
  @Immutable
  public record Coordination(
      ImmutableList<CoordinationServer> servers, int sessionTimeoutMillis, int tickMillis) {}

  /** One ZooKeeper server, at its port for clients. */
  @Immutable
  public record CoordinationServer(String host, String address, int port) {}

  /** A host that runs the daemon, as seen from another one. */
  @Immutable
  public record OtherNode(String host, String address, int apiPort, int httpPort) {}

  /**
   * A certificate with what belongs to it.
   *
   * @param certificate path of a PEM file
   * @param key path of the PEM file of its key, which may be the same
   * @param authority path of the PEM file of the authorities that its chain ends at
   * @param address that must be among its names; empty for an operator's certificate
   */
  @Immutable
  public record CertificateFiles(
      String certificate, String key, String authority, String address) {}

  /**
   * IBKR's program for one gateway, and what its driver needs besides.
   *
   * @param parts files and directories below the directory that have to be there
   * @param source how an operator installs the program
   * @param programs that everybody has to be able to run
   * @param loginMemory MiB that have to be available for a login
   */
  @Immutable
  public record GatewayProgram(
      String gateway,
      String directory,
      ImmutableList<String> parts,
      String source,
      ImmutableList<DriverNeeds.Program> programs,
      int loginMemory) {
    public static GatewayProgram of(String gateway, DriverNeeds needs) {
      return new GatewayProgram(
          gateway,
          needs.directory(),
          needs.parts(),
          needs.source(),
          needs.programs(),
          needs.loginMemory());
    }
  }

  /**
   * The manifest of a host in its cluster, with the files of its bundle.
   *
   * @param files all except this manifest
   */
  public static HostManifest of(
      ClusterFile cluster,
      Host host,
      ImmutableList<TunnelKeys> tunnels,
      ImmutableList<InstalledFile> files) {
    return new ExpectedHost(cluster, host, tunnels, files).manifest();
  }
}
