package io.understudy.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs the agent of a node's bundle for the driver external, where no systemd is. Scripts play its
 * units and {@code systemctl}.
 */
public final class GatewayAgent implements AutoCloseable {
  private static final String NAME = LabCluster.GATEWAY + ".gateway";

  private final Path folder;
  private final Process unit;

  private GatewayAgent(Path folder, Process unit) {
    this.folder = folder;
    this.unit = unit;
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
      GatewayAgent agent = new GatewayAgent(folder, listen(world, node.host(), folder, script));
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

  private static Process listen(LabWorld world, Host host, Path folder, Path script)
      throws IOException {
    Path root = world.installation().root();
    String launcher = "bash " + script + " " + NAME;
    ProcessBuilder builder =
        new ProcessBuilder(
            host.command(
                ImmutableList.of(
                    "perl",
                    root.resolve("ops/lib/socket-unit.pl").toString(),
                    folder.resolve("socket").toString(),
                    launcher + " listen",
                    launcher + " release")));
    builder.environment().put("UNDERSTUDY_HOME", root.toString());
    builder.environment().merge("PATH", folder.toString(), (usual, own) -> own + ":" + usual);
    Process unit =
        builder
            .redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
            .start();
    if (unit.inputReader(UTF_8).readLine() == null) {
      throw new IOException("the socket does not listen");
    }
    return unit;
  }

  /** After the daemon, whose end also ends the agent. */
  @Override
  public void close() {
    killGateway();
    try {
      unit.getOutputStream().close();
    } catch (IOException e) {
      throw new LabException("Cannot close the agent's socket in " + folder, e);
    }
    if (!Waiting.until(Waiting.PATIENCE, () -> !unit.isAlive())) {
      throw new LabException("The agent in " + folder + " has not ended");
    }
  }
}
