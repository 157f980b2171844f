package io.understudy.node.supervisor.played;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import io.understudy.bundle.render.RenderedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A node's host below one folder. The compose project is /opt/engine/compose.yaml. */
public final class PlayedHost implements AutoCloseable {
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

  public final PlayedDocker docker = new PlayedDocker();
  public final PlayedCompose compose;
  public final PlayedSystemd systemd;

  private final Path root;
  private final UnitFolder units;
  private final ProgramCalls calls;
  private final PlayedDockerSocket socket;
  private final Map<String, AgentService> services = new HashMap<>();
  private final List<AgentUnit> agents = new ArrayList<>();
  private final List<Process> ownersCommands = new ArrayList<>();
  private List<String> clock = List.of();

  public PlayedHost(Path root) throws IOException {
    this.root = root;
    units = new UnitFolder(root.resolve("etc/systemd/system"));
    compose =
        new PlayedCompose(
            docker, root.resolve("opt/engine/compose.yaml"), root.resolve("gateway/login-tool"));
    systemd = new PlayedSystemd(units);
    socket = docker.listen(root.resolve("docker.sock"));
    calls =
        new ProgramCalls(
            root.resolve("bin"),
            ImmutableMap.of(
                "docker", docker::run, "docker-compose", compose::run, "systemctl", systemd::run));
  }

  /** Moves the paths in these files below the host's folder, too. */
  public void install(List<RenderedFile> files) throws IOException {
    for (RenderedFile file : files) {
      Path path = Path.of(root + file.target());
      PlayedFiles.write(
          path,
          file.content()
              .replaceAll("/((run|var/lib)/understudy-|etc/understudy/|opt/engine)", root + "$0"));
      Files.setPosixFilePermissions(path, file.permissions());
    }
  }

  /** Where that path of the host lies. */
  public Path path(String onHost) {
    return Path.of(root + onHost);
  }

  /**
   * As install.sh does for a gateway that has never logged in for the cluster. Returns the file.
   */
  public Path markUnadopted() throws IOException {
    Path marker = path("/var/lib/understudy-unadopted/live");
    PlayedFiles.write(marker, "");
    return marker;
  }

  /** Runs each such line of an installed unit. The shell reads their quotes as systemd does. */
  public void runLines(String unit, String key) throws IOException {
    for (String line : units.values(unit, key)) {
      run(line.startsWith("-") ? line.substring(1) + " || true" : line);
    }
  }

  /** Runs a line of the shell in the host's folder. It must succeed. */
  public void run(String line) throws IOException {
    ProcessBuilder command = new ProcessBuilder("sh", "-c", line).directory(root.toFile());
    command.environment().keySet().retainAll(Set.of("PATH"));
    assertThat(PlayedFiles.start(logged(command)).onExit().join().exitValue()).as(line).isZero();
  }

  private ProcessBuilder logged(ProcessBuilder command) {
    return command.redirectError(
        ProcessBuilder.Redirect.appendTo(root.resolve("journal").toFile()));
  }

  /** What the agents and their programs have written to standard error. */
  public String journal() throws IOException {
    return String.join("\n", linesOf(root.resolve("journal")));
  }

  /** Starts the process of a Compose command of the owner's. The test plays what that does. */
  public void beginOwnersCommand(String... arguments) throws IOException {
    Path script = root.resolve("owner.sh");
    PlayedFiles.install("owner.sh", script);
    List<String> words =
        new ArrayList<>(
            List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "bash",
                script.toString(),
                root.toString()));
    words.addAll(List.of(arguments));
    compose.ownersCommands.begin();
    ownersCommands.add(PlayedFiles.start(logged(new ProcessBuilder(words))));
    compose.ownersCommands.awaitCall();
  }

  public void endOwnersCommand() {
    compose.ownersCommands.end();
    await("the end of the owner's command")
        .until(() -> ownersCommands.stream().noneMatch(Process::isAlive));
  }

  /** The containers of that one service get a real process, which ignores the signal to stop. */
  public void giveProcessTo(String service) throws IOException {
    PlayedFiles.installScript("engine.sh", root.resolve("engine/engine"));
    compose.runInContainer(service, root.resolve("engine/engine"));
  }

  /** The "start" of that process, and each "TERM" that it has got. */
  public List<String> signals() throws IOException {
    return linesOf(root.resolve("engine/signals"));
  }

  private static List<String> linesOf(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  /** The agents that start from now on find that the host has just begun to boot. */
  public void beginBoot() throws IOException {
    String uptime = Files.readString(Path.of("/proc/uptime"));
    String seconds = uptime.substring(0, uptime.indexOf('.'));
    clock = List.of("unshare", "--map-root-user", "--time", "--boottime=-" + seconds);
    systemd.beginBoot();
  }

  /** From now on there are only programs and no events, as with a DOCKER_HOST that is no socket. */
  public void removeDockerSocket() throws IOException {
    Files.delete(root.resolve("docker.sock"));
  }

  /** Each release of that agent dies before it has done anything. Call it before connecting. */
  public void failReleases(String agent) throws IOException {
    Path unit = path("/etc/systemd/system/understudy-engine-" + agent + ".service");
    Files.writeString(
        unit, Files.readString(unit).replaceFirst("(?m)^ExecStopPost=.*", "ExecStopPost=false"));
  }

  /** Opens a connection to the socket of that agent. */
  public AgentUnit connect(String agent) throws IOException {
    AgentService service = services.get(agent);
    if (service == null) {
      service = listen(agent);
      services.put(agent, service);
    }
    agents.add(service.connect());
    return agents.getLast();
  }

  private AgentService listen(String agent) throws IOException {
    String unit = "understudy-engine-" + agent + ".service";
    // The rendered path would be too long for a socket below the test's folder.
    Path path = root.resolve("s" + services.size());
    List<String> words = new ArrayList<>(clock);
    words.addAll(List.of("perl", CHECKOUT + "/ops/lib/socket-unit.pl", path.toString()));
    words.add(Iterables.getOnlyElement(units.values(unit, "ExecStart")));
    words.add(Iterables.getOnlyElement(units.values(unit, "ExecStopPost")));
    return new AgentService(path, asRoot(words));
  }

  /** One request to a process of its own, as remove.sh makes it. The answer must be "ok". */
  public void serve(String agent, String request) throws IOException {
    String line =
        "bash etc/understudy/engine-agent.sh %s serve <<<'%s' | grep -x ok"
            .formatted(agent, request);
    assertThat(PlayedFiles.start(asRoot(List.of("bash", "-c", line))).onExit().join().exitValue())
        .isZero();
  }

  private ProcessBuilder asRoot(List<String> words) {
    ProcessBuilder command = new ProcessBuilder(words).directory(root.toFile());
    command.environment().clear();
    command.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
    command.environment().put("DOCKER_HOST", "unix://" + root.resolve("docker.sock"));
    command.environment().put("UNDERSTUDY_HOME", CHECKOUT.toString());
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    // An installed agent compiles early, to be cheap when idle. That doubles the cost of its start.
    command.environment().put("_JAVA_OPTIONS", "-XX:CompileThresholdScaling=1");
    return logged(command);
  }

  /** Each "login" and "logout" of the gateway's container, in their order. */
  public List<String> sessions() throws IOException {
    return linesOf(root.resolve("gateway/sessions"));
  }

  /** The next IB Gateway ignores the signal to stop. */
  public void makeGatewayStubborn() throws IOException {
    Files.createFile(root.resolve("gateway/stubborn"));
  }

  @Override
  public void close() throws IOException {
    try (calls;
        socket) {
      for (AgentService service : services.values()) {
        service.close();
      }
      for (AgentUnit connection : agents) {
        connection.close();
      }
      List.of(
              docker.requests,
              docker.starts,
              docker.inspections,
              docker.networkRequests,
              compose.ups,
              compose.stops,
              systemd.startRequests,
              systemd.startJobs)
          .forEach(Hang::end);
      endOwnersCommand();
    } finally {
      for (PlayedContainer container : docker.containers) {
        container.surviveKill(false);
        var _ = container.kill();
      }
    }
  }
}
