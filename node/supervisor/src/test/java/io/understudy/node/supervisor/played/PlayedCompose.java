package io.understudy.node.supervisor.played;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compose with the project of {@code compose.yaml}, for an agent and for the project's owner. */
public final class PlayedCompose {
  public static final String GATEWAY = "ib-gateway";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NETWORK = "engine_default";
  private static final List<String> OPTIONS_WITH_VALUE =
      List.of("-f", "--format", "--profile", "--pull", "--timeout");

  /** An {@code up} that has asked nothing of Docker yet, so it ends with its process. */
  public final Hang ups = new Hang();

  public final Hang stops = new Hang();

  /** The commands that the owner has typed, as processes. They do nothing but last. */
  final Hang ownersCommands = new Hang();

  private final PlayedDocker docker;
  private final Path file;
  private final Map<String, Path> programs = new ConcurrentHashMap<>();
  private final List<String> upsOfAgents = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> jobResults = new ConcurrentHashMap<>();
  private volatile ObjectNode project;
  private volatile String override = "";

  PlayedCompose(PlayedDocker docker, Path file, Path loginTool) throws IOException {
    this.docker = docker;
    this.file = file;
    project = (ObjectNode) JSON.readTree(PlayedFiles.text("resolved.json"));
    PlayedFiles.install("compose.yaml", file);
    PlayedFiles.installScript("login-tool.sh", loginTool);
    programs.put(GATEWAY, loginTool);
  }

  /** The last file that the last {@code up} of an agent has read. */
  public String override() {
    return override;
  }

  /**
   * The services and the options that matter of each {@code up} of an agent since the last call.
   */
  public List<String> takeUps() {
    List<String> taken = List.copyOf(upsOfAgents);
    taken.forEach(upsOfAgents::remove);
    return taken;
  }

  /** Changes what Compose resolves. */
  public void edit(Consumer<ObjectNode> change) {
    ObjectNode next = project.deepCopy();
    change.accept(next);
    project = next;
  }

  /** Leaves a project that is the engine's alone. */
  public void removeGateway() {
    edit(next -> {
      next.withObject("/services").remove(GATEWAY);
      next.withObject("/services/trader/depends_on").remove(GATEWAY);
    });
  }

  /** Adds a job that the trader waits for. Each of its runs ends at once, with that status. */
  public void addJobOfTrader(String job, int status) {
    jobResults.put(job, status);
    edit(next -> {
      next.withObject("/services/" + job).put("restart", "no");
      next.withObject("/services/trader/depends_on/" + job)
          .put("condition", "service_completed_successfully");
    });
  }

  /** The owner's {@code up --force-recreate}, interrupted right after the former one's stop. */
  public void interruptReplacement(String service) {
    PlayedContainer former = docker.container(service);
    docker.create(replacementOf(former, former.definition, former.files));
    docker.stopByHand(service);
  }

  /** The container of a {@code pre_start} hook of that service, which goes on without Compose. */
  public PlayedContainer runHookOf(String service) {
    PlayedContainer hook =
        new PlayedContainer(
            docker, service, JSON.createObjectNode(), List.of(file), Optional.empty());
    hook.makeHook();
    docker.create(hook);
    docker.start(hook);
    return hook;
  }

  /** What the owner's {@code run} leaves without {@code --rm}. */
  public void leaveEndedJobs(String service, int count) {
    for (int number = 0; number < count; number++) {
      PlayedContainer job =
          new PlayedContainer(
              docker, service, JSON.createObjectNode(), List.of(file), Optional.empty());
      job.makeOneOff(number);
      docker.create(job);
      docker.start(job);
      job.finish(0);
    }
  }

  /** Docker has accepted the start of a job, and shows it as created until that is over. */
  public void beginJob(String service) {
    PlayedContainer job =
        new PlayedContainer(
            docker, service, JSON.createObjectNode(), List.of(file), Optional.empty());
    job.makeOneOff(0);
    docker.create(job);
    docker.starting.add(job);
  }

  void runInContainer(String service, Path program) {
    programs.put(service, program);
  }

  /** The owner's {@code up --detach --no-deps}, which reads the link to an override too. */
  public void upByHand(String... services) {
    upByHandIn(Objects.requireNonNull(file.getParent()), services);
  }

  /** The same in that path to the project's folder. Compose resolves no link for its labels. */
  public void upByHandIn(Path folder, String... services) {
    Path own = folder.resolve("compose.yaml");
    Path link = folder.resolve("compose.override.yaml");
    List<Path> files = Files.exists(link) ? List.of(own, link) : List.of(own);
    JsonNode merged = merged(files.size() > 1 ? read(link) : "");
    for (String service : services) {
      create(service, merged, files, false);
      docker.ofService(service).ifPresent(docker::start);
    }
  }

  /** The owner's {@code run --detach} in a folder that has the node's link. */
  public PlayedContainer runByHandIn(Path folder, String service) {
    List<Path> files =
        List.of(folder.resolve("compose.yaml"), folder.resolve("compose.override.yaml"));
    JsonNode definition = merged(read(files.getLast())).path("services").required(service);
    PlayedContainer job = new PlayedContainer(docker, service, definition, files, Optional.empty());
    job.makeOneOff(docker.containers.size());
    docker.create(job);
    docker.start(job);
    return job;
  }

  /** The owner's {@code rm --stop}. */
  public void removeByHand(String... services) {
    for (String service : services) {
      var _ = docker.ofService(service).map(each -> docker.stop(each) && docker.remove(each));
    }
  }

  /** The owner's {@code down}. */
  public void downByHand() {
    docker.containers.forEach(container -> removeByHand(container.service));
    docker.networks.remove(NETWORK);
  }

  /**
   * Replaces the project's network by one without options, as an {@code up} without an override
   * may.
   */
  public void makeNetworkPlain() {
    docker.networks.put(NETWORK, List.of());
  }

  /** The options and labels of the project's network. */
  public List<String> network() {
    return docker.networks.getOrDefault(NETWORK, List.of());
  }

  /** Starts a service of another project, which has its file in the same folder. */
  public void upOfAnotherProject(String service) {
    JsonNode definition = JSON.createObjectNode().put("restart", "always");
    List<Path> files = List.of(file.resolveSibling("other-compose.yaml"));
    PlayedContainer container =
        new PlayedContainer(docker, service, definition, files, Optional.empty());
    docker.create(container);
    docker.start(container);
  }

  int run(ProgramCall call) throws IOException {
    if (call.has("--by-hand")) {
      ownersCommands.pass(() -> {});
      return 0;
    }
    List<String> operands = call.operands(OPTIONS_WITH_VALUE);
    List<String> services = operands.subList(1, operands.size());
    switch (operands.getFirst()) {
      case "version" -> call.print(call.has("--short") ? "5.5.1" : "Docker Compose version 5.5.1");
      case "config" -> call.print(project.toString());
      case "up" -> ups.pass(() -> up(call, services));
      case "stop" -> stops.pass(() -> stop(call, services));
      default -> throw call.notPlayed();
    }
    if (operands.getFirst().equals("up") && call.has("--detach") && hasLostNetwork(services)) {
      call.print("Error response from daemon: network %s not found".formatted("5f".repeat(32)));
      return 1;
    }
    return docker.isDown() && operands.getFirst().matches("up|stop") ? 1 : 0;
  }

  private boolean hasLostNetwork(List<String> named) {
    return docker.containers.stream()
        .filter(each -> named.isEmpty() || named.contains(each.service))
        .anyMatch(PlayedContainer::hasLostNetwork);
  }

  private void up(ProgramCall call, List<String> named) {
    docker.requests.pass(() -> {});
    if (!call.callerLives() || docker.isDown()) {
      return;
    }
    List<Path> files = call.values("-f").stream().map(Path::of).toList();
    if (files.size() < 2 || !files.getFirst().equals(file)) {
      throw call.notPlayed();
    }
    String text = read(files.getLast());
    override = text;
    Stream<String> options =
        Stream.of("--no-start", "--force-recreate", "--no-deps").filter(call::has);
    upsOfAgents.add(
        Stream.of(Stream.of("up"), options, named.stream())
            .flatMap(words -> words)
            .collect(joining(" ")));
    JsonNode merged = merged(text);
    JsonNode defined = merged.path("services");
    Set<String> selected = new LinkedHashSet<>();
    for (String service : named.isEmpty() ? withoutProfile(defined) : named) {
      if (!call.has("--no-deps")) {
        defined.path(service).path("depends_on").fieldNames().forEachRemaining(selected::add);
      }
      selected.add(service);
    }
    for (String service : selected) {
      if (call.callerLives()) {
        create(service, merged, files, call.has("--force-recreate"));
      }
    }
    if (!call.has("--no-start")) {
      startInOrder(call, defined, selected);
    }
  }

  /**
   * Also with {@code --no-deps}, Compose keeps the conditions among the services that it starts.
   */
  private void startInOrder(ProgramCall call, JsonNode defined, Set<String> selected) {
    List<String> jobs = selected.stream().filter(jobResults::containsKey).toList();
    for (String service : Stream.concat(jobs.stream(), selected.stream()).distinct().toList()) {
      JsonNode dependencies = defined.path(service).path("depends_on");
      boolean blocked =
          jobs.stream()
              .anyMatch(job -> dependencies.has(job) && docker.container(job).exitCode() != 0);
      if (!blocked && call.callerLives()) {
        docker.ofService(service).ifPresent(docker::start);
        Optional.ofNullable(jobResults.get(service))
            .ifPresent(status -> docker.container(service).finish(status));
      }
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> withoutProfile(JsonNode defined) {
    List<String> services = new ArrayList<>();
    defined.fieldNames().forEachRemaining(services::add);
    services.removeIf(service -> defined.path(service).has("profiles"));
    return services;
  }

  /**
   * A container is replaced if its definition has changed. Compose 2.26 and 5.5 make the new one
   * before they stop the former one.
   */
  private void create(String service, JsonNode merged, List<Path> files, boolean again) {
    JsonNode definition = merged.path("services").required(service);
    if (definition.path("networks").has("default")) {
      docker.networks.putIfAbsent(
          NETWORK,
          merged
              .at("/networks/default/driver_opts")
              .propertyStream()
              .map(option -> option.getKey() + "=" + option.getValue().asText())
              .toList());
    }
    Optional<PlayedContainer> former = docker.ofService(service);
    if (former.isEmpty()) {
      docker.create(new PlayedContainer(docker, service, definition, files, programOf(service)));
    } else if (again || !former.get().definition.equals(definition)) {
      PlayedContainer next = replacementOf(former.get(), definition, files);
      docker.create(next);
      var _ = docker.stop(former.get());
      if (docker.remove(former.get())) {
        next.name = former.get().name;
        docker.report("rename", next);
      }
    }
  }

  private PlayedContainer replacementOf(
      PlayedContainer former, JsonNode definition, List<Path> files) {
    PlayedContainer next =
        new PlayedContainer(docker, former.service, definition, files, programOf(former.service));
    next.name = "%012x_%s".formatted(docker.nextNumber(), former.name);
    return next;
  }

  private Optional<Path> programOf(String service) {
    return Optional.ofNullable(programs.get(service));
  }

  /**
   * Each key of a service in the override replaces the owner's. Tests compare the tags in the file
   * itself.
   */
  private JsonNode merged(String override) {
    try {
      ObjectNode merged = project.deepCopy();
      JsonNode added =
          JSON.readTree(
              override.replaceAll("(?m)^#.*", "").replaceAll(": !(override|reset) ", ": "));
      if (added.path("networks") instanceof ObjectNode networks) {
        merged.withObject("/networks").setAll(networks);
      }
      added
          .path("services")
          .properties()
          .forEach(each ->
              ((ObjectNode) merged.path("services").required(each.getKey()))
                  .setAll((ObjectNode) each.getValue()));
      return merged;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void stop(ProgramCall call, List<String> named) {
    docker.requests.pass(() -> {});
    for (String service : named.isEmpty() ? withoutProfile(project.path("services")) : named) {
      if (call.callerLives()) {
        var _ = docker.ofService(service).map(docker::stop);
      }
    }
  }
}
