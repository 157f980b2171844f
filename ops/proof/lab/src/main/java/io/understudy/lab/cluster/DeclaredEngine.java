package io.understudy.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * What a node has of an engine with state: the agent of its bundle, and the copier. The engine has
 * no control group, so the copier does not pause it. Needs the fault lab's network, and root.
 */
public final class DeclaredEngine implements AutoCloseable {
  /** The state has one path on all nodes, so each copier sees its node's folder at /mnt. */
  static final String STATE = "/mnt/state";

  private static final String MAIN = "io.understudy.lab.trading.OrderingEngine";

  private final LabWorld world;
  private final Host host;
  private final Path folder;
  private final RootAgent agent;

  DeclaredEngine(LabWorld world, LabNode.Endpoints node) {
    this.world = world;
    this.host = node.host();
    this.folder = folder(world, node.id());
    String start =
        command(host, node.relay(), folder).stream()
            .map("'%s'"::formatted)
            .collect(Collectors.joining(" ", "exec ", "\n"));
    String places =
        "state=(%s)\nplacing=%s\n"
            .formatted(folder.resolve("state"), folder.resolve("store/placing"));
    var _ = PrivateFiles.directory(folder.resolve("state"));
    if (host.equals(world.settings().nodes().getFirst())) {
      PrivateFiles.write(state(), "");
    }
    this.agent = new RootAgent(world, host, LabCluster.GATEWAY, folder, start, places);
    prepareCopier();
    startCopier();
  }

  /** The engine's program for the TWS API at that port. It keeps its files in the folder. */
  public static ImmutableList<String> command(Host host, int port, Path folder) {
    return JavaCommand.of("-Xmx32m")
        .with(ImmutableList.of("-Dengine.folder=" + folder))
        .classPath(System.getProperty("java.class.path"))
        .main(MAIN, host.name(), host.address(), Integer.toString(port));
  }

  /** Gives the lab's paths to a gateway's section that has an engine. */
  static void locate(YamlTree gateway, LabWorld world, String node) {
    gateway.replace("engine.socket", folder(world, node).resolve("socket"));
    gateway.replace("engine.state-socket", folder(world, node).resolve("copier"));
  }

  private static Path folder(LabWorld world, String node) {
    return world.home(node).resolve("engine");
  }

  public Path folder() {
    return folder;
  }

  /** The file with the references of all orders. */
  public Path state() {
    return folder.resolve("state/orders");
  }

  public boolean runs() {
    return agent.service().isPresent();
  }

  /** As with {@code systemctl stop}. */
  public void stopAsOwner() {
    agent.stopServiceAsOwner();
  }

  /** The copier's answer to {@code status}. */
  public String copierStatus() {
    try (SocketChannel copier =
        SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("copier")))) {
      Channels.newOutputStream(copier).write("status\n".getBytes(UTF_8));
      return new String(Channels.newInputStream(copier.shutdownOutput()).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new LabException("The copier of node " + host.name() + " does not answer", e);
    }
  }

  long agentPid() {
    return agent.pid();
  }

  /** After a power cut. */
  void boot() {
    agent.boot();
    startCopier();
  }

  private void prepareCopier() {
    Host other =
        world.settings().nodes().stream()
            .filter(each -> !each.equals(host))
            .findAny()
            .orElseThrow();
    PrivateFiles.write(folder.resolve("cgroup.controllers"), "");
    PrivateFiles.write(folder.resolve("password"), "of-%s\n".formatted(host.name()));
    PrivateFiles.write(folder.resolve("passwords"), "%1$s.wg0:of-%1$s\n".formatted(other.name()));
    PrivateFiles.write(
        folder.resolve("copier.conf"),
        """
        gateway %s
        socket /mnt/copier
        socket-owner root
        store /mnt/store
        engine /mnt/run
        group /mnt/group
        mib-max 1024
        owners names
        address %s
        port 874
        passwords /mnt/passwords
        folder %s
        node %s %s %s.wg0 /mnt/password
        """
            .formatted(
                LabCluster.GATEWAY,
                host.address(),
                STATE,
                other.name(),
                other.address(),
                host.name()));
  }

  private void startCopier() {
    Path copier = world.installation().root().resolve("node/bin/understudy-copier");
    world
        .processes()
        .start(
            "the copier of node " + host.name(),
            host,
            ImmutableList.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" /mnt && exec \"$1\" /mnt/copier.conf",
                folder.toString(),
                copier.toString()),
            folder.resolve("copier.log"))
        .awaitReady(Waiting.PATIENCE, () -> Files.exists(folder.resolve("copier")));
  }

  /** After the daemon. The copier ends with the lab's other programs. */
  @Override
  public void close() {
    agent.close();
  }
}
