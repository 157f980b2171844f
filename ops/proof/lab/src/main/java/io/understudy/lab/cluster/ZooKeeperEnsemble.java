package io.understudy.lab.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Three real ZooKeeper servers, each in its own JVM, with mutual TLS on the client port and on the
 * quorum port. The witness has the highest id, so that the ensemble's leader tends to live there.
 */
public final class ZooKeeperEnsemble {
  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  /** Each poll is a TLS handshake with every server. */
  private static final Duration POLL_PAUSE = Duration.ofMillis(300);

  private static final int ANSWER_TIMEOUT_MILLIS = 1_000;
  private static final String DATA = "data";

  /**
   * How patient the servers are with each other.
   *
   * @param syncLimitTicks how long a server that was cut off takes itself for a member
   */
  public record Timing(int tickMillis, int syncLimitTicks) {
    /** As in ZooKeeper's own sample configuration. */
    public static final Timing ZOOKEEPER_SAMPLE = new Timing(2000, 5);
  }

  /** One server of the ensemble. */
  private record Member(
      int id,
      Host host,
      Identity identity,
      int clientPort,
      int quorumPort,
      int electionPort,
      Path directory) {
    String clientAddress() {
      return host.coordinationAddress() + ":" + clientPort;
    }
  }

  private final LabProcesses processes;
  private final Installation installation;
  private final Timing timing;
  private final int memory;
  private final ImmutableList<Member> members;
  private final Map<String, LabProcess> servers = new ConcurrentHashMap<>();

  /** By host, the build that was installed after the start. */
  private final Map<String, Installation> installed = new ConcurrentHashMap<>();

  private ZooKeeperEnsemble(
      LabProcesses processes,
      Installation installation,
      Timing timing,
      int memory,
      ImmutableList<Member> members) {
    this.processes = processes;
    this.installation = installation;
    this.timing = timing;
    this.memory = memory;
    this.members = members;
  }

  /**
   * Starts one server on each machine, in the order of their ids, the witness last, and waits for a
   * quorum.
   *
   * @param memory the limit of a server's unit, in MiB
   */
  static ZooKeeperEnsemble start(
      LabProcesses processes,
      Installation installation,
      Path directory,
      Timing timing,
      int memory,
      ImmutableMap<Host, Identity> machines) {
    ImmutableList.Builder<Member> members = ImmutableList.builder();
    int id = 1;
    for (Map.Entry<Host, Identity> machine : machines.entrySet()) {
      Host host = machine.getKey();
      Path home = PrivateFiles.directory(directory.resolve("zookeeper-" + host.name()));
      members.add(
          new Member(
              id,
              host,
              machine.getValue(),
              FreePorts.next(),
              FreePorts.next(),
              FreePorts.next(),
              home));
      id++;
    }
    ZooKeeperEnsemble ensemble =
        new ZooKeeperEnsemble(processes, installation, timing, memory, members.build());
    ensemble.members.forEach(member -> ensemble.launch(member));
    ensemble.awaitQuorum();
    return ensemble;
  }

  /** The machines that run a server. */
  public ImmutableList<String> hosts() {
    return members.stream()
        .map(member -> member.host().name())
        .collect(ImmutableList.toImmutableList());
  }

  /** For a client: {@code ADDRESS:PORT,…}. */
  public String connectString() {
    return String.join(",", members.stream().map(Member::clientAddress).toList());
  }

  /** For a client on that machine: its own server comes first. */
  String connectStringFrom(String host) {
    return members.stream()
        .sorted(Comparator.comparing(member -> !member.host().name().equals(host)))
        .map(Member::clientAddress)
        .collect(Collectors.joining(","));
  }

  /** For a client that is to know only the server on that machine. */
  String connectString(String host) {
    return member(host).clientAddress();
  }

  /** The server on that machine. */
  public LabProcess server(String host) {
    return Objects.requireNonNull(servers.get(member(host).host().name()));
  }

  /** Starts the server on that machine again after it has ended. */
  public void restart(String host) {
    if (server(host).isAlive()) {
      throw new IllegalStateException(server(host).name() + " runs");
    }
    launch(member(host));
  }

  /** Ends the server on that machine, starts that of another build, and waits until all serve. */
  public void replace(String host, Installation build) {
    var _ = server(host).stop(START_LIMIT);
    installed.put(host, build);
    restart(host);
    awaitQuorum();
  }

  /** The version that the server on that machine says it has, such as {@code 3.9.7}. */
  public String version(String host) {
    return field(member(host), "srvr", "Zookeeper version: ").replaceFirst("-.*", "");
  }

  /** A number from the answer to {@code mntr}, such as {@code zk_znode_count}. */
  public long statistic(String host, String name) {
    StringBuilder value = new StringBuilder();
    server(host)
        .awaitReady(
            START_LIMIT, () -> !value.append(field(member(host), "mntr", name + "\t")).isEmpty());
    return Long.parseLong(value.toString());
  }

  /** Where the server on that machine stores its data. */
  public Path dataOf(String host) {
    return member(host).directory().resolve(DATA);
  }

  /** The configuration of the server on that machine. */
  Path configOf(String host) {
    return member(host).directory().resolve("zoo.cfg");
  }

  /** What the server on that machine has stored is gone, as after the loss of its disk. */
  public void loseData(String host) {
    PrivateFiles.deleteTree(dataOf(host));
  }

  /** Whether the server on that machine belongs to a quorum. */
  public boolean serves(String host) {
    return !mode(member(host)).isEmpty();
  }

  /** Whether all servers belong to one quorum. One that thaws may still take itself to lead. */
  public boolean isWhole() {
    List<String> modes = members.stream().map(ZooKeeperEnsemble::mode).toList();
    return !modes.contains("") && Collections.frequency(modes, "leader") == 1;
  }

  /** The name of the server that leads the ensemble now. */
  public Optional<String> leader() {
    return members.stream()
        .filter(member -> mode(member).equals("leader"))
        .map(member -> member.host().name())
        .findFirst();
  }

  /**
   * Makes the server with the highest id the leader of an ensemble in which nothing is stored yet.
   * Among servers with empty stores it wins the election, unless the others have made a quorum
   * before it was there; then all begin again, and one of the others joins later.
   */
  void placeLeader(String host) {
    checkArgument(members.getLast().equals(member(host)), "%s does not have the highest id", host);
    if (leader().filter(host::equals).isPresent()) {
      return;
    }
    for (LabProcess server : servers.values()) {
      server.kill();
      var _ = Waiting.until(START_LIMIT, () -> !server.isAlive());
    }
    members.forEach(member -> loseData(member.host().name()));
    // Two of them need each other for a quorum.
    Member late = members.getFirst();
    members.stream().filter(member -> !member.equals(late)).forEach(this::launch);
    if (!Waiting.until(START_LIMIT, POLL_PAUSE, () -> leader().filter(host::equals).isPresent())) {
      throw new LabException("The ZooKeeper server on " + host + " was not elected");
    }
    launch(late);
    awaitQuorum();
  }

  private void awaitQuorum() {
    for (Member member : members) {
      server(member.host().name()).awaitReady(START_LIMIT, () -> !mode(member).isEmpty());
    }
    if (leader().isEmpty()) {
      throw new LabException("The ZooKeeper servers answer, but none of them leads");
    }
  }

  private Member member(String host) {
    return members.stream()
        .filter(member -> member.host().name().equals(host))
        .findFirst()
        .orElseThrow(() -> new LabException("There is no ZooKeeper server on " + host));
  }

  private void launch(Member member) {
    Path data = PrivateFiles.directory(dataOf(member.host().name()));
    Path config = PrivateFiles.write(configOf(member.host().name()), config(member, data));
    PrivateFiles.write(data.resolve("myid"), member.id() + "\n");
    ImmutableList.Builder<String> command = ImmutableList.builder();
    command.add("env", "UNDERSTUDY_MEMORY_MIB=" + memory);
    command.addAll(
        JavaCommand.script(
            installed.getOrDefault(member.host().name(), installation).coordinationServer(),
            "UNDERSTUDY_ZOOKEEPER_JAVA_OPTIONS",
            ImmutableList.of(),
            config.toString()));
    String host = member.host().name();
    servers.put(
        host,
        processes.start(
            "ZooKeeper server " + host,
            member.host(),
            command.build(),
            member.directory().resolve("server.log")));
  }

  private String config(Member member, Path data) {
    StringBuilder servers = new StringBuilder();
    for (Member each : members) {
      servers.append(
          "server.%d=%s:%d:%d%n"
              .formatted(
                  each.id(),
                  each.host().coordinationAddress(),
                  each.quorumPort(),
                  each.electionPort()));
    }
    Identity identity = member.identity();
    return """
    tickTime=%d
    initLimit=10
    syncLimit=%d
    minSessionTimeout=2000
    maxSessionTimeout=60000
    dataDir=%s
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    quorumListenOnAllIPs=false
    admin.enableServer=false
    4lw.commands.whitelist=srvr,mntr,ruok
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
    secureClientPort=%d
    secureClientPortAddress=%s
    authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider
    ssl.clientAuth=need
    ssl.keyStore.location=%s
    ssl.trustStore.location=%s
    sslQuorum=true
    learner.closeSocketAsync=true
    leader.closeSocketAsync=true
    ssl.quorum.clientAuth=need
    ssl.quorum.keyStore.location=%s
    ssl.quorum.trustStore.location=%s
    """
            .formatted(
                timing.tickMillis(),
                timing.syncLimitTicks(),
                data,
                member.clientPort(),
                member.host().coordinationAddress(),
                identity.keyAndCertificate(),
                identity.authority(),
                identity.keyAndCertificate(),
                identity.authority())
        + servers;
  }

  /** What the server says that it is: leader, follower, or nothing while it serves no client. */
  private static String mode(Member member) {
    return field(member, "srvr", "Mode: ");
  }

  private static String field(Member member, String word, String label) {
    return ask(member, word)
        .lines()
        .filter(line -> line.startsWith(label))
        .map(line -> line.substring(label.length()))
        .findFirst()
        .orElse("");
  }

  private static String ask(Member member, String word) {
    String address = member.host().coordinationAddress();
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(address, member.clientPort()), ANSWER_TIMEOUT_MILLIS);
      plain.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
      Socket socket =
          member
              .identity()
              .sslContext()
              .getSocketFactory()
              .createSocket(plain, address, member.clientPort(), true);
      socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }
}
