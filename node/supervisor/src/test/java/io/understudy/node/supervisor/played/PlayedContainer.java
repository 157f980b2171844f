package io.understudy.node.supervisor.played;

import static io.understudy.testing.Waits.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One container. One that has a command is a real namespace of processes. Any thread. */
public final class PlayedContainer {
  static final String LABEL = "com.docker.compose.";

  volatile String name;
  final String service;
  final JsonNode definition;
  private final PlayedDocker docker;
  final List<Path> files;
  private final Optional<Path> command;
  private final String id;
  private final Instant created = Instant.now();
  private Optional<ProcessHandle> firstProcess = Optional.empty();
  private String status = "created";
  private int exitCode;
  private String restartPolicy;
  private String startedAt = "0001-01-01T00:00:00Z";
  private String finishedAt = startedAt;
  private boolean survivesKill;
  private boolean lostNetwork;
  private boolean oneOff;
  private boolean hook;
  private boolean awaitsRestart;
  private boolean failsToStart;
  private String error = "";
  private int starts;

  /**
   * @param files of its compose project
   * @param command empty if it needs no real process
   */
  PlayedContainer(
      PlayedDocker docker,
      String service,
      JsonNode definition,
      List<Path> files,
      Optional<Path> command) {
    this.name = "engine-" + service + "-1";
    this.docker = docker;
    this.service = service;
    this.definition = definition;
    this.files = files;
    this.command = command;
    this.id = unusedId();
    restartPolicy = definition.path("restart").asText("no");
  }

  /** Before Docker knows it. */
  void makeOneOff(int number) {
    name = "engine-" + service + "-run-" + number;
    oneOff = true;
  }

  /** Before Docker knows it. Compose 5.5.1 gives it a random name, and few labels. */
  void makeHook() {
    name = "exciting_sutherland";
    hook = true;
  }

  /** Docker applies the restart policy after a signal that it has not sent itself. */
  public synchronized boolean runs() {
    if (firstProcess.filter(process -> !process.isAlive()).isPresent()) {
      ended(137);
      awaitsRestart = true;
    }
    if (awaitsRestart && !docker.requests.hasBegun()) {
      awaitsRestart = false;
      if (!restartPolicy.equals("no")) {
        start();
      }
    }
    return status.equals("running");
  }

  public String variable(String variable) {
    return definition.path("environment").path(variable).asText();
  }

  /** As a process does that waits for a dead disk. */
  public synchronized void surviveKill(boolean survives) {
    survivesKill = survives;
  }

  public synchronized void crash() {
    endProcesses();
    ended(1);
  }

  /** Docker then reports that it has run for that time. */
  public synchronized void crashAfter(Duration time) {
    crash();
    finishedAt = Instant.parse(startedAt).plus(time).toString();
  }

  synchronized boolean isNew() {
    return status.equals("created");
  }

  public synchronized int starts() {
    return starts;
  }

  public synchronized String restartPolicy() {
    return restartPolicy;
  }

  /** Docker refuses a start if it must not create the source of a bind mount. */
  private boolean hasMounts() {
    return definition
        .path("volumes")
        .valueStream()
        .filter(mount -> !mount.at("/bind/create_host_path").asBoolean(true))
        .allMatch(mount -> Files.exists(Path.of(mount.path("source").asText())));
  }

  /** Docker keeps the id of a container's network, so a new one of the same name does not help. */
  synchronized void loseNetwork() {
    lostNetwork = true;
  }

  synchronized boolean hasLostNetwork() {
    return lostNetwork;
  }

  /** Its next start fails, as when a signal hits runc. */
  public synchronized void failNextStart() {
    failsToStart = true;
  }

  /** It has done its work, or has failed. */
  synchronized void finish(int code) {
    if (runs()) {
      ended(code);
    }
  }

  synchronized int exitCode() {
    return exitCode;
  }

  /** A start that fails has no event. It leaves an error, which the next start removes. */
  synchronized void start() {
    if (runs()) {
      return;
    }
    error =
        failsToStart || !hasMounts() || lostNetwork ? "failed to create task for container" : "";
    failsToStart = false;
    if (error.isEmpty()) {
      starts++;
      firstProcess = command.map(PlayedContainer::startInNamespace);
      status = "running";
      exitCode = 0;
      startedAt = Instant.now().toString();
      docker.report("start", this);
    }
  }

  private static ProcessHandle startInNamespace(Path command) {
    try {
      Process outer =
          PlayedFiles.start(
              new ProcessBuilder(
                      "unshare", "--map-root-user", "--pid", "--fork", command.toString())
                  .redirectErrorStream(true)
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD));
      return await("the container's first process")
          .until(() -> outer.children().findFirst(), Optional::isPresent)
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether it has ended. */
  synchronized boolean kill() {
    if (runs() && !survivesKill) {
      endProcesses();
      ended(137);
    }
    return !runs();
  }

  private void endProcesses() {
    firstProcess.ifPresent(process -> {
      var _ = process.destroyForcibly();
      await("the container's end").until(() -> !process.isAlive());
    });
  }

  /** A real first process here passes no signal on. */
  synchronized void terminate() {
    if (runs() && !survivesKill && firstProcess.isEmpty()) {
      ended(0);
    }
  }

  private void ended(int code) {
    firstProcess = Optional.empty();
    status = "exited";
    exitCode = code;
    finishedAt = Instant.now().toString();
    docker.report("die", this);
  }

  synchronized void setRestartPolicy(String policy) {
    restartPolicy = policy;
  }

  /** The policy "always" starts even a container that was stopped. */
  synchronized void dockerRestarted() {
    if (restartPolicy.equals("always") && status.equals("exited")) {
      start();
    }
  }

  /**
   * A real process has its container's id in /proc/PID/cgroup. The test has no right to make
   * control groups, so the id is a text that this file always has. It must not have 64 hex digits:
   * an agent kills every process of such a group.
   */
  private String unusedId() {
    if (command.isEmpty()) {
      return "%012x".formatted(docker.nextNumber());
    }
    String usual = service.equals(PlayedCompose.GATEWAY) ? "0::" : "::";
    return docker.find(usual).isEmpty() ? usual : usual + "/";
  }

  String id() {
    return id;
  }

  /** What {@code docker inspect} prints. */
  synchronized JsonNode inspected() {
    boolean runs = runs();
    ObjectNode shown = JsonNodeFactory.instance.objectNode();
    shown.put("Id", id()).put("Name", "/" + name).put("Created", created.toString());
    shown
        .putObject("State")
        .put("Status", status)
        .put("Running", runs)
        .put("Pid", firstProcess.map(ProcessHandle::pid).orElse(0L))
        .put("ExitCode", exitCode)
        .put("Error", error)
        .put("StartedAt", startedAt)
        .put("FinishedAt", finishedAt);
    shown
        .putObject("HostConfig")
        .put("Runtime", "runc")
        .put("PidMode", "")
        .putObject("RestartPolicy")
        .put("Name", restartPolicy);
    shown.putObject("Config").set("Labels", labels());
    return shown;
  }

  JsonNode labels() {
    if (hook) {
      return JsonNodeFactory.instance
          .objectNode()
          .put(LABEL + "hook", "pre_start")
          .put(LABEL + "project", "engine")
          .put(LABEL + "service", service);
    }
    ObjectNode own =
        definition.path("labels") instanceof ObjectNode set
            ? set.deepCopy()
            : JsonNodeFactory.instance.objectNode();
    return own.put(LABEL + "service", service)
        .put(LABEL + "project", files.getFirst().endsWith("compose.yaml") ? "engine" : "other")
        .put(LABEL + "oneoff", oneOff ? "True" : "False")
        .put(LABEL + "project.working_dir", String.valueOf(files.getFirst().getParent()))
        .put(
            LABEL + "project.config_files",
            String.join(",", files.stream().map(Path::toString).toList()));
  }

  /** As Docker's filter: a key, or a key with its value. */
  boolean hasLabel(String filter) {
    String[] halves = filter.split("=", 2);
    JsonNode value = labels().path(halves[0]);
    return halves.length == 1 ? !value.isMissingNode() : value.asText().equals(halves[1]);
  }
}
