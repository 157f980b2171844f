package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.DriverNeeds;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Operator;
import io.understudy.bundle.cluster.Subnet;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What starts hosts as containers: {@code compose.yaml}, for Docker and Podman. The image is that
 * of {@code ./ops/package image}; its first process takes everything else from the bundle and its
 * units.
 *
 * <p>In the file of one host, the containers use the network of their machine, so addresses and
 * ports are those of an installation from packages. In the file of a whole cluster on one machine,
 * a network of containers takes the place of the tunnel, with the same addresses.
 */
final class ComposeFile {
  static final String NAME = "compose.yaml";

  /** In every file of ours. */
  static final String MARK = "# " + Dialect.RENDERED + "\n";

  private static final String RIGHTS = "CHOWN, DAC_OVERRIDE, KILL, SETGID, SETUID";

  /** Added to what the first process allows the daemon and the undertaker. */
  private static final Duration STOP_MARGIN = Duration.ofSeconds(5);

  private static final Pattern IN_THE_IMAGE = Pattern.compile("/(?:usr|bin|opt/understudy)/.*");

  /** A container has its own of these. */
  private static final ImmutableSet<String> OWN_FOLDERS =
      ImmutableSet.of("/etc", "/etc/understudy", "/run", "/tmp", "/var/lib/understudy");

  /** IB Gateway has its Java here up to version 10.47. Compose creates a folder that is missing. */
  private static final String INSTALLERS_JAVA = "/usr/local/i4j_jres";

  private static final int PORT_STEP = 10_000;

  private final ClusterFile cluster;
  private final StringBuilder text = new StringBuilder();

  private ComposeFile(ClusterFile cluster) {
    this.cluster = cluster;
  }

  /** For one host on a machine of its own. */
  static String host(Place place) {
    ComposeFile file = new ComposeFile(place.cluster());
    Host host = place.host();
    file.text.append(place.header());
    file.head();
    file.tunnel();
    if (host.role().votes()) {
      file.zookeeper("zookeeper", ".", "host", "tunnel");
    }
    if (host.role().node()) {
      // Beside the bundle: what is in it, every container of the host sees.
      file.node("node", ".", "../secrets", "host", "tunnel, zookeeper");
    }
    place.cluster().operatorsAt(host).stream()
        .filter(operator -> place.material().operators().containsKey(operator.name()))
        .findFirst()
        .ifPresent(operator -> file.commandLine(operator, ".", "network_mode: host"));
    file.volumes(ImmutableList.of(host), false);
    return file.text.toString();
  }

  /**
   * For all hosts that need no machine of their own, together on one machine.
   *
   * @param bundles of the cluster
   */
  static String together(ClusterFile cluster, ImmutableList<Bundle> bundles) {
    ComposeFile file = new ComposeFile(cluster);
    file.text.append(
        "# Cluster %s on one machine, for a trial: nothing survives the loss of that machine.\n"
            .formatted(cluster.name()));
    file.text.append(MARK);
    file.head();
    ImmutableList<Host> voters = cluster.voters();
    for (int i = 0; i < voters.size(); i++) {
      Host host = voters.get(i);
      String network = "service:" + host.id() + "_network";
      file.network(host, i);
      file.zookeeper(host.id() + "_zookeeper", "./" + host.id(), network, host.id() + "_network");
      if (host.role().node()) {
        file.node(
            host.id() + "_node",
            "./" + host.id(),
            "./secrets",
            network,
            voters.stream()
                .map(each -> each.id() + "_zookeeper")
                .collect(Collectors.joining(", ")));
      }
    }
    cluster.operators().values().stream()
        .filter(Operator::hasHost)
        // One whose certificate was revoked has no configuration.
        .filter(operator -> hasFile(bundles, OperatorContext.target(operator)))
        .findFirst()
        .ifPresent(
            operator -> file.commandLine(operator, "./" + operator.host(), "networks: [tunnel]"));
    file.volumes(voters, true);
    file.text.append(
        """
        networks:
          tunnel:
            ipam: {config: [{subnet: %s, gateway: %s}]}
        """
            .formatted(cluster.tunnel().subnet(), freeAddress(cluster)));
    return file.text.toString();
  }

  private static boolean hasFile(ImmutableList<Bundle> bundles, String target) {
    return bundles.stream()
        .flatMap(bundle -> bundle.files().stream())
        .anyMatch(file -> file.target().equals(target));
  }

  private void head() {
    text.append(
        """
        # Start: docker compose up -d, or podman compose up -d. docs/install/containers.md explains the rest.
        x-understudy: &understudy
          image: ${UNDERSTUDY_IMAGE:-localhost/understudy:latest}
          pull_policy: never
          restart: always
          read_only: true
          cap_drop: [ALL]
          security_opt: ["no-new-privileges"]
          # Podman kills at once what names no time.
          stop_grace_period: 15s
        services:
        """);
  }

  private void tunnel() {
    text.append(
        """
          tunnel:
            <<: *understudy
            command: [tunnel]
            network_mode: host
            cap_add: [NET_ADMIN, %s]
            devices: [/dev/net/tun]
            volumes: [".:/bundle:ro"]
            tmpfs: ["/run:mode=755", "/etc/wireguard:mode=700"]
        """
            .formatted(RIGHTS));
  }

  /** Lends its address to the server and the node of a host. Ports are those of the relays. */
  private void network(Host host, int index) {
    text.append(
        """
          %s_network:
            <<: *understudy
            command: [network]
            networks: {tunnel: {ipv4_address: %s}}
        """
            .formatted(host.id(), host.address()));
    if (host.role().node()) {
      text.append(
          "    # Before version 28, Docker lets neighbours of this machine reach these too.\n");
      text.append("    ports: [%s]\n".formatted(published(index)));
    }
  }

  private String published(int index) {
    return cluster.gateways().values().stream()
        .map(Gateway::relayPort)
        .map(port -> "\"127.0.0.1:%d:%d\"".formatted(outside(port, index), port))
        .collect(Collectors.joining(", "));
  }

  /**
   * The first node has the port itself, the second one 10000 more, or less where there is no more.
   */
  private static int outside(int port, int index) {
    int step = index * PORT_STEP;
    return port + step < 1 << Character.SIZE ? port + step : port - step;
  }

  private void zookeeper(String name, String bundle, String network, String after) {
    text.append(
        """
          %s:
            <<: *understudy
            command: [zookeeper]
            network_mode: "%s"
            depends_on: [%s]
            cap_add: [%s]
            mem_limit: %dm
            pids_limit: %d
            volumes: ["%s:/bundle:ro", "%s:/var/lib/understudy-zookeeper"]
            tmpfs: ["/run:mode=755", "/tmp:exec", "/etc/understudy-zookeeper:mode=755"]
        """
            .formatted(
                name,
                network,
                after,
                RIGHTS,
                ZooKeeperUnit.memory(cluster),
                ZooKeeperUnit.TASKS,
                bundle,
                name));
  }

  /** Chromium's sandbox changes its root, and the first process loads {@link GateTable}. */
  private void node(String name, String bundle, String secrets, String network, String after) {
    text.append(
        """
          %s:
            <<: *understudy
            command: [node]
            network_mode: "%s"
            depends_on: [%s]
            cap_add: [%s, SYS_CHROOT, NET_ADMIN]
            mem_limit: %dm
            pids_limit: %d
            stop_grace_period: %ds
            healthcheck: {test: [CMD, test, -e, /run/understudy-init/ready], interval: 10s, start_period: 60s}
            volumes:
              - "%s:/bundle:ro"
              - "%s:/var/lib/understudy"
              - "${UNDERSTUDY_SECRETS:-%s}:/run/secrets:ro"
        """
            .formatted(
                name,
                network,
                after,
                RIGHTS,
                NodeUnit.memory(cluster),
                NodeUnit.tasks(cluster),
                stop().toSeconds(),
                bundle,
                name,
                secrets));
    cluster.gateways().values().stream()
        .flatMap(ComposeFile::folders)
        .distinct()
        // Compose would take $NAME for a variable.
        .map(folder -> folder.replace("$", "$$"))
        .forEach(folder ->
            text.append("      - %s\n".formatted(YamlText.quoted(folder + ":" + folder + ":ro"))));
    text.append("    tmpfs: [\"/run:mode=755\", \"/tmp:exec\", \"/etc/understudy:mode=755\"]\n");
  }

  /**
   * What the node reads of its machine. A mount of the positions file alone would miss a rename.
   */
  static Stream<String> folders(Gateway gateway) {
    DriverNeeds needs = DriverNeeds.of(gateway);
    return Stream.of(
            Stream.of(needs.directory()),
            Stream.of(INSTALLERS_JAVA)
                .filter(_ ->
                    gateway.driver() == Driver.IB_GATEWAY
                        && gateway.values().find(GatewayKeys.IB_JAVA).isEmpty()),
            needs.programs().stream()
                .map(DriverNeeds.Program::path)
                .filter(path ->
                    !IN_THE_IMAGE.matcher(path).matches()
                        && !path.startsWith(needs.directory() + "/"))
                .map(ComposeFile::installation),
            gateway.values().find(GatewayKeys.POSITIONS_PATH).map(ComposeFile::parent).stream())
        .flatMap(folders -> folders)
        .filter(folder -> !folder.isEmpty() && !OWN_FOLDERS.contains(folder));
  }

  /** The folder of a program with its libraries, unless that is one like /opt, which is shared. */
  private static String installation(String program) {
    String folder = parent(program).replaceFirst("/bin$", "");
    return parent(folder).isEmpty() ? program : folder;
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  /** The daemon's limit, the undertaker's, and a margin. */
  private Duration stop() {
    Duration timeout = cluster.sessionTimeout();
    return NodeUnit.stop(cluster).plus(timeout).plus(STOP_MARGIN);
  }

  private void commandLine(Operator operator, String bundle, String network) {
    text.append(
        """
          understudy:
            image: ${UNDERSTUDY_IMAGE:-localhost/understudy:latest}
            pull_policy: never
            profiles: [command]
            entrypoint: [understudy]
            %s
            environment: {UNDERSTUDY_CONFIG: /bundle/files%s}
            volumes: ["%s:/bundle:ro"]
        """
            .formatted(network, OperatorContext.target(operator), bundle));
  }

  private void volumes(ImmutableList<Host> hosts, boolean named) {
    String names =
        hosts.stream()
            .flatMap(host -> {
              String prefix = named ? host.id() + "_" : "";
              return ImmutableList.of(
                  host.role().votes() ? prefix + "zookeeper" : "",
                  host.role().node() ? prefix + "node" : "")
                  .stream();
            })
            .filter(name -> !name.isEmpty())
            .map(name -> name + ": {}")
            .collect(Collectors.joining(", "));
    if (!names.isEmpty()) {
      text.append("volumes: {%s}\n".formatted(names));
    }
  }

  /**
   * For the machine itself, which the container engine connects to the network: the last free one.
   */
  private static String freeAddress(ClusterFile cluster) {
    Subnet subnet = cluster.tunnel().subnet();
    int last = (1 << (Integer.SIZE - subnet.prefixLength())) - 2;
    ImmutableList<String> taken =
        cluster.hosts().values().stream()
            .map(Host::address)
            .collect(ImmutableList.toImmutableList());
    return IntStream.iterate(last, number -> number > 0, number -> number - 1)
        .mapToObj(subnet::address)
        .filter(address -> !taken.contains(address))
        .findFirst()
        .orElse(subnet.address(last));
  }
}
