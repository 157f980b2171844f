package io.understudy.node.supervisor.rules;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Service;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The compose files that the node adds to the owner's. They are JSON, which is YAML, and YAML has
 * tags: a key that ends with "!" here replaces the owner's value, and is not merged with it.
 */
public final class Overrides {
  public static final String HEADER = "# Written by Understudy, which overwrites each change.\n";

  private static final String GATEWAY_NETWORK = "understudy";
  private static final String PERMIT_TARGET = "/.understudy";
  private static final Set<String> SCREEN_PORTS = Set.of("3389", "5800", "5900");
  private static final Pattern ANY_OR_LOOPBACK = Pattern.compile("(127\\.|0\\.).*|::1?|");

  private final JsonObject services = new JsonObject();
  private final JsonObject networks = new JsonObject();
  private final JsonArray included = new JsonArray();

  /** A file that makes Compose fail with an error that quotes this missing path. */
  public static String refusal(Path missing) {
    return HEADER + "include: [" + new JsonPrimitive(missing.toString()) + "]\n";
  }

  /**
   * Makes Compose refuse each project that has no file NAME.yaml in that folder, such as a copy of
   * this one. It fails before it creates a network or a container, and no service changes.
   */
  @CanIgnoreReturnValue
  public Overrides onlyForProjectsIn(Path folder) {
    included.add(folder + "/${COMPOSE_PROJECT_NAME}.yaml");
    return this;
  }

  /** A service that has crashed is told so, and all lie in the slice that the copier pauses. */
  @CanIgnoreReturnValue
  public Overrides engine(
      Declaration declared,
      Resolution resolved,
      EngineEnvironment environment,
      Collection<String> crashed) {
    for (Service service : resolved.whole().services()) {
      JsonObject added = entry(service.name());
      EngineEnvironment own =
          new EngineEnvironment(
              environment.epoch(), environment.clean() && !crashed.contains(service.name()));
      added.add("environment", Json.objectOf(own.variables(declared)));
      if (!declared.slice().isEmpty()) {
        added.addProperty("cgroup_parent", declared.slice());
      }
      resolved.whole().gateway().ifPresent(gateway -> leadToRelay(declared, service, gateway));
    }
    resolved
        .project()
        .bridged(declared.bridge())
        .filter(not(Project.Network::external))
        .ifPresent(network -> networks.add(network.key(), bridge(declared)));
    return this;
  }

  /** Nothing depends on the gateway's service, and its names lead to the relay. */
  private void leadToRelay(Declaration declared, Service service, Service gateway) {
    String name = declared.gatewayService();
    JsonObject added = entry(service.name());
    JsonObject dependencies = service.get("depends_on").copyOfObject();
    dependencies.remove(name);
    added.add("depends_on!", dependencies);
    List<String> links = service.get("links").names();
    added.add(
        "links!",
        Json.arrayOf(links.stream().filter(link -> !(link + ":").startsWith(name + ":")).toList()));
    if (service.networkMode().isEmpty() || service.networkMode().equals("host")) {
      Set<String> names = new TreeSet<>(Set.of(name));
      gateway.get("container_name").findText().ifPresent(names::add);
      gateway.get("hostname").findText().ifPresent(names::add);
      gateway
          .get("networks")
          .fields()
          .values()
          .forEach(each -> names.addAll(each.get("aliases").names()));
      Stream<String> aliases =
          links.stream()
              .filter(link -> link.startsWith(name + ":"))
              .map(link -> link.substring(name.length() + 1));
      added.add(
          "extra_hosts",
          Json.arrayOf(
              Stream.concat(names.stream(), aliases)
                  .map(host -> host + ":" + declared.relayHost())
                  .toList()));
    }
  }

  /** Gives the gateway's service a profile that is never active. */
  @CanIgnoreReturnValue
  public Overrides withoutGateway(Declaration declared, Resolution resolved) {
    if (resolved.whole().gateway().isPresent()) {
      JsonObject added = new JsonObject();
      added.add("profiles!", Json.arrayOf(List.of("run-by-understudy")));
      services.add(declared.gatewayService(), added);
    }
    return this;
  }

  /**
   * The container gets a bridge of its own, which the firewall closes. Its API is published for the
   * daemon alone.
   *
   * @param addresses of this host
   */
  @CanIgnoreReturnValue
  public Overrides gateway(Declaration declared, Project project, List<String> addresses) {
    for (Service service : project.services()) {
      JsonObject added = entry(service.name());
      added.add("depends_on!", new JsonObject());
      added.add("links!", new JsonArray());
      added.add("networks!", Json.arrayOf(List.of(GATEWAY_NETWORK)));
      JsonArray ports = new JsonArray();
      keptPorts(declared, project, addresses).forEach(port -> ports.add(port.element()));
      ports.add(declared.published() + ":" + declared.apiPort());
      added.add("ports!", ports);
      // Around midnight in New York, ibg-controller would wait longer than a login may take.
      Map<String, String> variables = new HashMap<>();
      variables.put("CCP_MAINTENANCE_RECOVERY_DELAY_SECONDS", "0");
      variables.putAll(declared.supplied());
      added.add("environment", Json.objectOf(variables));
      // IBGA's first process ignores the signal to stop.
      if (service.sets("IB_USERNAME")) {
        added.addProperty("init", true);
      }
      if (!service.networkMode().isEmpty()) {
        added.addProperty("network_mode", "!reset");
      }
    }
    JsonObject network = bridge(declared);
    network.addProperty("name", declared.bridge());
    networks.add(GATEWAY_NETWORK, network);
    return this;
  }

  /** The gateway's ports that stay published. */
  public static List<Json> keptPorts(
      Declaration declared, Project project, List<String> addresses) {
    return project.services().stream()
        .flatMap(service -> service.get("ports").items().stream())
        .filter(port ->
            SCREEN_PORTS.contains(port.get("target").text())
                || declared.otherPorts().contains(port.get("target").text()))
        .filter(port -> canBind(port.get("host_ip").text(), addresses))
        .toList();
  }

  /** A project that was copied may name an address of another host. */
  public static boolean canBind(String address, List<String> addresses) {
    return ANY_OR_LOOPBACK.matcher(address).matches() || addresses.contains(address);
  }

  /** Lets Docker start that agent's services only while its permit exists. */
  @CanIgnoreReturnValue
  public Overrides guarded(Declaration declared) {
    for (String name : List.copyOf(services.keySet())) {
      if (declared.covers(name)) {
        JsonObject mount =
            Json.objectOf(
                Map.of(
                    "type",
                    "bind",
                    "source",
                    declared.startPermit().toString(),
                    "target",
                    PERMIT_TARGET));
        mount.addProperty("read_only", true);
        JsonObject bind = new JsonObject();
        bind.addProperty("create_host_path", false);
        mount.add("bind", bind);
        JsonArray volumes = new JsonArray();
        volumes.add(mount);
        entry(name).add("volumes", volumes);
        String project = declared.compose().orElseThrow().toString();
        entry(name).add("labels", Json.objectOf(Map.of(Container.OVERRIDE_LABEL, project)));
      }
    }
    return this;
  }

  /**
   * The owner's files may use the engine's variables, which the owner's shell lacks. This repeats
   * each value that depends on them, and returns whether there was one. It may be a secret.
   *
   * @param resolved the project as the node resolves it
   * @param plain the same without those variables
   */
  public boolean carry(Project resolved, Project plain) {
    boolean carried = false;
    for (Service service : resolved.services()) {
      Json theirs = plain.json().get("services", service.name());
      if (!services.has(service.name()) || !theirs.isPresent()) {
        continue;
      }
      for (Map.Entry<String, Json> field : service.definition().fields().entrySet()) {
        if (!field.getValue().equals(theirs.get(field.getKey()))) {
          carry(
              entry(service.name()), field.getKey(), field.getValue(), theirs.get(field.getKey()));
          carried = true;
        }
      }
    }
    return carried;
  }

  private static void carry(JsonObject added, String key, Json ours, Json theirs) {
    if (key.equals("environment") || key.equals("labels")) {
      JsonObject entries = new Json(added).get(key).copyOfObject();
      ours.fields()
          .forEach((name, value) -> {
            if (!value.equals(theirs.get(name)) && !entries.has(name)) {
              entries.add(name, value.element());
            }
          });
      added.add(key, entries);
    } else if (added.remove(key) instanceof JsonArray own) {
      JsonArray both = new JsonArray();
      ours.items().forEach(item -> both.add(item.element()));
      both.addAll(own);
      added.add(key + "!", both);
    } else if (!added.has(key + "!")) {
      added.add(key + "!", ours.element());
    }
  }

  private JsonObject entry(String service) {
    if (!services.has(service)) {
      services.add(service, Json.objectOf(Map.of("restart", "no")));
    }
    return services.getAsJsonObject(service);
  }

  private static JsonObject bridge(Declaration declared) {
    JsonObject network = new JsonObject();
    network.add("driver_opts", Json.objectOf(Map.of(Project.BRIDGE_OPTION, declared.bridge())));
    return network;
  }

  /** A line for each key of a service, so that a tag can follow the key. */
  public String text() {
    String entries =
        new Json(services)
            .fields().entrySet().stream()
                .map(each ->
                    "  " + new JsonPrimitive(each.getKey()) + ": " + textOf(each.getValue()))
                .collect(joining(",\n"));
    String rest = networks.isEmpty() ? "" : ",\n\"networks\": " + networks;
    String first = included.isEmpty() ? "" : "\"include\": " + included + ",\n";
    return HEADER + "{" + first + "\"services\": {\n" + entries + "\n}" + rest + "}\n";
  }

  private static String textOf(Json service) {
    return service.fields().entrySet().stream()
        .map(field -> {
          String key = field.getKey();
          String value =
              field.getValue().text().equals("!reset")
                  ? "!reset null"
                  : field.getValue().element().toString();
          return "    \""
              + key.replace("!", "")
              + (key.endsWith("!") ? "\": !override " : "\": ")
              + value;
        })
        .collect(joining(",\n", "{\n", "\n  }"));
  }
}
