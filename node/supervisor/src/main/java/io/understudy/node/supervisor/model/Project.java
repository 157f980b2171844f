package io.understudy.node.supervisor.model;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What {@code compose config} prints, which may contain secrets.
 *
 * @param modern it comes from Docker's Compose 2 or later, and not from a program in Python
 * @param separator stands between project and service in the name of an image that Compose builds
 */
public record Project(Json json, String folderName, boolean modern, String separator) {
  public static final String BRIDGE_OPTION = "com.docker.network.bridge.name";

  /** A network of the project, with its name at Docker. */
  public record Network(String key, String name, Json definition) {
    public boolean external() {
      return definition.get("external").isSet();
    }

    /** Whether its owner has given it no setting but its name. */
    public boolean isPlain() {
      return definition.get("name").isPresent()
          && definition.fields().entrySet().stream()
              .filter(field -> !field.getKey().equals("name"))
              .map(field -> field.getValue().element().toString())
              .allMatch(Set.of("{}", "null", "false", "\"bridge\"")::contains);
    }
  }

  public Project(Json json, String folderName, boolean modern) {
    this(json, folderName, modern, "-");
  }

  public Project withSeparator(String other) {
    return new Project(json, folderName, modern, other);
  }

  public String name() {
    return json.get("name").findText().orElse(folderName);
  }

  public List<Service> services() {
    return json.get("services").fields().entrySet().stream()
        .map(each -> new Service(each.getKey(), each.getValue()))
        .toList();
  }

  public List<String> namesOf(Predicate<Service> wanted) {
    return services().stream().filter(wanted).map(Service::name).toList();
  }

  public List<String> names() {
    return json.get("services").names();
  }

  /** The gateway's service, in the part of an engine that shares its project. */
  public Optional<Service> gateway() {
    return Optional.of(new Service("-", json.get("gateway")))
        .filter(service -> service.definition().isPresent());
  }

  /** Each agent sees only its own services, and the engine's sees the gateway beside them. */
  public Project partOf(Declaration declared) {
    JsonObject part = only(declared::covers).json.copyOfObject();
    if (!declared.gatewayService().isEmpty()) {
      part.add("gateway", json.get("services", declared.gatewayService()).element());
    }
    return new Project(new Json(part), folderName, modern, separator);
  }

  public Project only(Predicate<String> wanted) {
    JsonObject copy = json.copyOfObject();
    if (copy.get("services") instanceof JsonObject services) {
      services.keySet().removeIf(wanted.negate());
    }
    return new Project(new Json(copy), folderName, modern, separator);
  }

  /**
   * Each service's own by its name, and as SERVICE/IMAGE the others that it needs to start. The
   * programs in Python do not say how they call what they build.
   */
  public Map<String, String> images() {
    Map<String, String> images = new LinkedHashMap<>();
    for (Service service : services()) {
      service
          .get("image")
          .findText()
          .or(() -> Optional.of(builtImage(service.name())).filter(_ -> modern))
          .ifPresent(image -> images.put(service.name(), image));
      otherImages(service)
          .filter(image -> !image.isEmpty() && !image.equals(images.get(service.name())))
          .forEach(image -> images.put(service.name() + "/" + image, image));
    }
    return images;
  }

  private String builtImage(String service) {
    return name() + separator + service;
  }

  /** Those of its hooks and of its volumes. A volume may name a service that Compose builds. */
  private Stream<String> otherImages(Service service) {
    List<String> built = namesOf(each -> !each.get("image").isPresent());
    return Stream.concat(
        service.get("pre_start").items().stream().map(hook -> hook.get("image").text()),
        service.get("volumes").items().stream()
            .filter(volume -> volume.get("type").text().equals("image"))
            .map(volume -> volume.get("source").text())
            .map(source -> built.contains(source) ? builtImage(source) : source));
  }

  public Json volume(String key) {
    return json.get("volumes", key);
  }

  public String volumeName(String key) {
    return volume(key).get("name").findText().orElse(name() + "_" + key);
  }

  /** The key of the volume with that name, if it is a mere folder of Docker's. */
  public Optional<String> plainVolumeKey(String name) {
    return json.get("volumes").names().stream()
        .filter(key -> volumeName(key).equals(name) && !volume(key).get("driver_opts").isPresent())
        .filter(key -> volume(key).get("driver").findText().orElse("local").equals("local"))
        .findFirst();
  }

  public List<Mount> mounts() {
    return Stream.concat(services().stream(), gateway().stream())
        .flatMap(service ->
            service.get("volumes").items().stream()
                .flatMap(entry -> Mount.parse(this, service, entry).stream()))
        .toList();
  }

  public List<Path> secretFiles() {
    return filesOf("secrets");
  }

  public List<Path> configFiles() {
    return filesOf("configs");
  }

  private List<Path> filesOf(String section) {
    return services().stream()
        .flatMap(service -> service.get(section).items().stream())
        .flatMap(used -> json.get(section, used.get("source").text(), "file").findText().stream())
        .map(Path::of)
        .toList();
  }

  private Network network(String key) {
    Json definition = json.get("networks", key);
    return new Network(
        key, definition.get("name").findText().orElse(folderName + "_" + key), definition);
  }

  public List<Network> networks() {
    return json.get("networks").names().stream().map(this::network).toList();
  }

  public List<Network> usedNetworks() {
    return services().stream()
        .flatMap(service -> service.networks().stream())
        .distinct()
        .sorted()
        .map(this::network)
        .toList();
  }

  /** The network that has the name of the bridge, or can be given it. */
  public Optional<Network> bridged(String bridge) {
    List<Network> open =
        usedNetworks().stream()
            .filter(each -> !each.external() && !each.definition.get("internal").isSet())
            .toList();
    return usedNetworks().stream()
        .filter(each -> each.definition.get("driver_opts", BRIDGE_OPTION).text().equals(bridge))
        .findFirst()
        .or(() ->
            open.stream().filter(each -> each.key.equals("default") || open.size() == 1).findAny())
        .filter(_ -> !bridge.isEmpty());
  }

  @Override
  public String toString() {
    return name();
  }
}
