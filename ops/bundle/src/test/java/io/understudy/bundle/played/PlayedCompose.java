package io.understudy.bundle.played;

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
import java.util.Optional;
import java.util.Set;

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

  private final PlayedDocker docker;
  private final Path file;
  private final Path loginTool;
  private volatile String override = "";

  PlayedCompose(PlayedDocker docker, Path file, Path loginTool) throws IOException {
    this.docker = docker;
    this.file = file;
    this.loginTool = loginTool;
    PlayedFiles.install("compose.yaml", file);
    PlayedFiles.installScript("login-tool.sh", loginTool);
  }

  /** All that the last {@code up} has read besides the owner's file. */
  public String override() {
    return override;
  }

  /** The owner's {@code up --detach --no-deps}. */
  public void upByHand(String... services) {
    JsonNode defined = services("");
    List.of(services).forEach(service -> up(service, defined.required(service), List.of(file)));
  }

  /** The owner's {@code down}. */
  public void downByHand() {
    docker.containers.forEach(container -> {
      var _ = docker.remove(container);
    });
    docker.networks.remove(NETWORK);
  }

  /** Starts a service of another project, which has its file in the same folder. */
  public void upOfAnotherProject(String service) {
    JsonNode definition = JSON.createObjectNode().put("restart", "always");
    up(service, definition, List.of(file.resolveSibling("other-compose.yaml")));
  }

  int run(ProgramCall call) throws IOException {
    List<String> operands = call.operands(OPTIONS_WITH_VALUE);
    List<String> services = operands.subList(1, operands.size());
    switch (operands.getFirst()) {
      case "version" -> call.print(call.has("--short") ? "5.5.1" : "Docker Compose version 5.5.1");
      case "config" -> call.print(PlayedFiles.text("resolved.json"));
      case "up" -> ups.pass(() -> up(call, services));
      case "stop" -> stops.pass(() -> stop(call, services));
      default -> throw call.notPlayed();
    }
    return 0;
  }

  private void up(ProgramCall call, List<String> named) {
    docker.requests.pass(() -> {});
    if (!call.callerLives()) {
      return;
    }
    List<Path> files = call.values("-f").stream().map(Path::of).toList();
    if (files.size() != 2 || !files.getFirst().equals(file)) {
      throw call.notPlayed();
    }
    try {
      override = Files.readString(files.getLast());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    JsonNode defined = services(override);
    Set<String> selected = new LinkedHashSet<>();
    for (String service : named.isEmpty() ? withoutProfile(defined) : named) {
      if (!call.has("--no-deps")) {
        defined.path(service).path("depends_on").fieldNames().forEachRemaining(selected::add);
      }
      selected.add(service);
    }
    for (String service : selected) {
      if (call.callerLives()) {
        up(service, defined.required(service), files);
      }
    }
  }

  private static List<String> withoutProfile(JsonNode defined) {
    List<String> services = new ArrayList<>();
    defined.fieldNames().forEachRemaining(services::add);
    services.removeIf(service -> defined.path(service).has("profiles"));
    return services;
  }

  /** A container is replaced if its definition has changed. */
  private void up(String service, JsonNode definition, List<Path> files) {
    docker.networks.putIfAbsent(NETWORK, List.of());
    Optional<PlayedContainer> present = docker.ofService(service);
    if (present
        .filter(each -> each.definition.equals(definition) || !docker.remove(each))
        .isEmpty()) {
      Optional<Path> command = Optional.of(loginTool).filter(_ -> service.equals(GATEWAY));
      docker.create(new PlayedContainer(docker, service, definition, files, command));
    }
    docker.ofService(service).ifPresent(docker::start);
  }

  /** Each key of the override replaces the owner's. Tests compare the tags in the file itself. */
  private static JsonNode services(String override) {
    try {
      JsonNode services = JSON.readTree(PlayedFiles.text("resolved.json")).required("services");
      JSON.readTree(override.replaceAll("(?m)^#.*", "").replaceAll(": !(override|reset) ", ": "))
          .path("services")
          .properties()
          .forEach(each ->
              ((ObjectNode) services.required(each.getKey())).setAll((ObjectNode) each.getValue()));
      return services;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void stop(ProgramCall call, List<String> named) {
    docker.requests.pass(() -> {});
    for (String service : named.isEmpty() ? withoutProfile(services("")) : named) {
      if (call.callerLives()) {
        var _ = docker.ofService(service).map(docker::stop);
      }
    }
  }
}
