package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Runs the agent of a node's bundle for the driver external, where no systemd is. This plays the
 * socket unit, and a script plays {@code systemctl}.
 */
public final class GatewayAgent implements AutoCloseable {
  private static final String NAME = LabCluster.GATEWAY + ".gateway";

  private final Path folder;
  private final Path script;
  private final Host host;
  private final ServerSocketChannel socket;
  private final Set<Process> agents = ConcurrentHashMap.newKeySet();

  private GatewayAgent(Path folder, Path script, Host host) throws IOException {
    this.folder = folder;
    this.script = script;
    this.host = host;
    socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    socket.bind(UnixDomainSocketAddress.of(folder.resolve("socket")));
  }

  static GatewayAgent start(LabWorld world, LabNode.Endpoints node) {
    Path folder = world.gatewayProgram(node.id(), Driver.EXTERNAL);
    Path script = world.installed().file(node.id(), "etc/understudy/engine-agent.sh");
    try {
      Files.setPosixFilePermissions(
          PrivateFiles.write(folder.resolve("start"), startScript(world, node, folder)),
          PosixFilePermissions.fromString("rwx------"));
      Files.writeString(
          script.resolveSibling("engine-" + NAME + ".conf"),
          "run=%s\npublished=127.0.0.1:%d\n".formatted(folder.resolve("run"), node.program()),
          StandardOpenOption.APPEND);
      byte[] played =
          Resources.toByteArray(Resources.getResource(GatewayAgent.class, "systemctl.sh"));
      Files.setPosixFilePermissions(
          Files.write(folder.resolve("systemctl"), played),
          PosixFilePermissions.fromString("rwx------"));
      GatewayAgent agent = new GatewayAgent(folder, script, node.host());
      var _ = Thread.ofPlatform().daemon().name("agent-" + node.id()).start(agent::accept);
      Runtime.getRuntime().addShutdownHook(new Thread(agent::killGateway));
      return agent;
    } catch (IOException e) {
      throw new LabException("Cannot prepare the gateway's agent in " + folder, e);
    }
  }

  private static String startScript(LabWorld world, LabNode.Endpoints node, Path folder) {
    return """
    export TWS_USERID=%s TWS_PASSWORD_FILE=%s TRADING_MODE=%s
    export EXISTING_SESSION_DETECTED_ACTION=primaryoverride TWS_MASTER_CLIENT_ID=10007
    export SIMULATOR_BROKER=%s SIMULATOR_NAME=%s SIMULATOR_PORT=%d SIMULATOR_ORDERS=%s
    exec %s
    """
        .formatted(
            LabCluster.USER,
            world.secrets().passwordFile(),
            world.settings().account() == LabSettings.Account.PAPER ? "paper" : "live",
            world.broker().uri(),
            node.id(),
            node.program(),
            folder.resolve("orders"),
            JavaCommand.of("-Xmx128m")
                .classPath(folder.resolve("jars") + "/*")
                .main(OwnGateway.MAIN)
                .stream()
                .map("'%s'"::formatted)
                .collect(Collectors.joining(" ")));
  }

  /** The gateway's next start carries out the orders in this file, and removes it. */
  public Path ordersForNextStart() {
    return folder.resolve("orders");
  }

  void killGateway() {
    gateway().ifPresent(ProcessHandle::destroyForcibly);
  }

  public Optional<ProcessHandle> gateway() {
    try {
      String pid = Files.readString(folder.resolve("pid")).strip();
      return ProcessHandle.of(Long.parseLong(pid))
          .filter(found -> found.info().commandLine().orElse("").contains(folder.toString()));
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel connection = socket.accept();
        ProcessBuilder unit =
            new ProcessBuilder(
                host.command(
                    ImmutableList.of(
                        "bash",
                        "-c",
                        "bash $0 $1 serve; exec >&2; bash $0 $1 release",
                        script.toString(),
                        NAME)));
        unit.environment().put("INVOCATION_ID", UUID.randomUUID().toString());
        unit.environment().merge("PATH", folder.toString(), (usual, own) -> own + ":" + usual);
        Process agent =
            unit.redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
        agents.removeIf(earlier -> !earlier.isAlive());
        agents.add(agent);
        var _ = Thread.ofPlatform().daemon().start(() -> passRequests(connection, agent));
        var _ = Thread.ofPlatform().daemon().start(() -> passAnswers(agent, connection));
      }
    } catch (IOException _) {
      // The lab has ended.
    }
  }

  private static void passRequests(SocketChannel connection, Process agent) {
    ByteBuffer bytes = ByteBuffer.allocate(1_024);
    try (OutputStream requests = agent.getOutputStream()) {
      while (connection.read(bytes.clear()) > 0) {
        requests.write(bytes.array(), 0, bytes.position());
        requests.flush();
      }
    } catch (IOException _) {
      // Either side has ended, and the other one sees that.
    }
  }

  private static void passAnswers(Process agent, SocketChannel connection) {
    byte[] bytes = new byte[1_024];
    try (connection;
        InputStream answers = agent.getInputStream()) {
      for (int count = answers.read(bytes); count > 0; count = answers.read(bytes)) {
        connection.write(ByteBuffer.wrap(bytes, 0, count));
      }
    } catch (IOException _) {
      // The same.
    }
  }

  /** After the daemon, whose end also ends the agents. */
  @Override
  public void close() {
    killGateway();
    try {
      socket.close();
    } catch (IOException e) {
      throw new LabException("Cannot close the agent's socket in " + folder, e);
    }
    if (!Waiting.until(Waiting.PATIENCE, () -> agents.stream().noneMatch(Process::isAlive))) {
      throw new LabException("An agent in " + folder + " has not ended");
    }
  }
}
