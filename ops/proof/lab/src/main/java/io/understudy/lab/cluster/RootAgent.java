package io.understudy.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs an agent of a node's bundle with its one service, where no systemd is. Scripts play its
 * units and {@code systemctl}.
 */
final class RootAgent implements AutoCloseable {
  private final Host host;
  private final Path root;
  private final Path folder;
  private final String launcher;
  private volatile Process unit;

  /**
   * @param start the service's script; its program must have the folder in its arguments
   * @param places lines that replace those of the agent's settings
   */
  RootAgent(LabWorld world, Host host, String name, Path folder, String start, String places) {
    Path script = world.installed().file(host.name(), "etc/understudy/engine-agent.sh");
    this.host = host;
    this.root = world.installation().root();
    this.folder = folder;
    this.launcher = "bash " + script + " " + name;
    try {
      Files.writeString(
          script.resolveSibling("engine-" + name + ".conf"),
          "run=" + folder.resolve("run") + "\n" + places,
          StandardOpenOption.APPEND);
      writeScript("start", start);
      writeScript(
          "systemctl",
          Resources.toString(Resources.getResource(RootAgent.class, "systemctl.sh"), UTF_8));
    } catch (IOException e) {
      throw new LabException("Cannot prepare the agent in " + folder, e);
    }
    this.unit = listen();
    Runtime.getRuntime().addShutdownHook(new Thread(this::killService));
  }

  private void writeScript(String name, String text) throws IOException {
    Files.setPosixFilePermissions(
        PrivateFiles.write(folder.resolve(name), text),
        PosixFilePermissions.fromString("rwx------"));
  }

  /** That of the process which plays its units. */
  long pid() {
    return unit.pid();
  }

  Optional<ProcessHandle> service() {
    try {
      String pid = Files.readString(folder.resolve("pid")).strip();
      return ProcessHandle.of(Long.parseLong(pid))
          .filter(found -> found.info().commandLine().orElse("").contains(folder.toString()));
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  void killService() {
    service().ifPresent(ProcessHandle::destroyForcibly);
  }

  /** systemd takes a service out of "active" before its program ends only if it was asked to. */
  void stopServiceAsOwner() {
    long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime());
    PrivateFiles.write(
        folder.resolve("moments"),
        "ActiveExitTimestampMonotonic=%d\nExecMainExitTimestampMonotonic=%d\n"
            .formatted(micros, micros + 1));
    service().ifPresent(ProcessHandle::destroy);
  }

  /** After a power cut, which also empties {@code /run}. */
  void boot() {
    close();
    if (Files.exists(folder.resolve("run"))) {
      PrivateFiles.deleteTree(folder.resolve("run"));
    }
    unit = listen();
  }

  private Process listen() {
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
    builder.redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
    try {
      Process started = builder.start();
      if (started.inputReader(UTF_8).readLine() == null) {
        throw new IOException("the socket does not listen");
      }
      return started;
    } catch (IOException e) {
      throw new LabException("Cannot start the agent in " + folder, e);
    }
  }

  @Override
  public void close() {
    killService();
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
