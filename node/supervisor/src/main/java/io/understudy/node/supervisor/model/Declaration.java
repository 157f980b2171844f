package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file engine-NAME.conf of the bundle. Each line assigns a word, a quoted text or a list, as in
 * Bash.
 *
 * @param name GATEWAY for an engine, and GATEWAY.gateway for the user's own gateway
 */
public record Declaration(String name, String text, Map<String, String> values) {
  public static final String START_PERMIT =
      "only-the-leader-may-start-this--see-understudy-status--or-run-understudy-cluster-sync--deploy";

  private static final String GATEWAY_SUFFIX = ".gateway";
  private static final Pattern LINE = Pattern.compile("(?m)^([a-z_]+)=(?:'(.*)'|\\((.*)\\)|(.*))$");

  public static Declaration parse(String name, String text) {
    Map<String, String> values = new HashMap<>();
    for (Matcher line = LINE.matcher(text); line.find(); ) {
      int form = line.group(2) != null ? 2 : line.group(3) != null ? 3 : 4;
      values.put(line.group(1), line.group(form));
    }
    return new Declaration(name, text, Map.copyOf(values));
  }

  private String value(String key) {
    return values.getOrDefault(key, "");
  }

  private Optional<Path> path(String key) {
    return Optional.of(value(key)).filter(not(String::isEmpty)).map(Path::of);
  }

  private long number(String key) {
    return value(key).isEmpty() ? 0 : Long.parseLong(value(key));
  }

  /** Reads words of the form NAME=VALUE. */
  public static Map<String, String> assignments(List<String> words) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (String word : words) {
      String[] halves = word.split("=", 2);
      variables.put(halves[0], halves.length > 1 ? halves[1] : "");
    }
    return variables;
  }

  /** An empty file would declare nothing, and all would seem to have stopped. */
  public boolean isUsable() {
    return !value("run").isEmpty();
  }

  public boolean isGateway() {
    return name.endsWith(GATEWAY_SUFFIX);
  }

  /** The gateway's id, which is also the name of its engine's agent. */
  public String gateway() {
    return name.replace(GATEWAY_SUFFIX, "");
  }

  /** The name of the other agent of this gateway. */
  public String sibling() {
    return isGateway() ? gateway() : name + GATEWAY_SUFFIX;
  }

  public Path run() {
    return Path.of(value("run"));
  }

  /** The socket of this agent, as its unit declares it. */
  public Path socket() {
    return Path.of(run().getParent() + "-" + name + ".socket");
  }

  public List<String> units() {
    return Words.of(value("units"));
  }

  public List<String> timers() {
    return units().stream().filter(unit -> unit.endsWith(".timer")).toList();
  }

  public Optional<Path> compose() {
    return path("compose");
  }

  /** The folder of the compose file. */
  public Path folder() {
    return compose().map(Path::getParent).orElseThrow();
  }

  /** The gateway's service, for the gateway's agent. */
  public String ownService() {
    return value("own_service");
  }

  /** The gateway's service, for an engine that shares its project. */
  public String gatewayService() {
    return value("gateway_service");
  }

  /** Whether that service of the project is this agent's. */
  public boolean covers(String service) {
    return ownService().isEmpty()
        ? gatewayService().isEmpty() || !service.equals(gatewayService())
        : service.equals(ownService());
  }

  public List<String> gatewayUnits() {
    return Words.of(value("gateway_units"));
  }

  public List<Path> state() {
    return Words.of(value("state")).stream().map(Path::of).toList();
  }

  /** Whether the copier moves that path with the engine. */
  public boolean moves(Path path) {
    return state().stream().anyMatch(path::startsWith);
  }

  /** {@code engine.local}: patterns of the absolute paths that stay on each node. */
  public List<String> local() {
    return Words.of(value("stays"));
  }

  /** {@code engine.code}: what belongs to the version although a service can write to it. */
  public List<Path> code() {
    return Words.of(value("code")).stream().map(Path::of).toList();
  }

  public boolean lacksState() {
    return value("lacks_state").equals("true");
  }

  /** False for a bundle from before {@code engine.local} and {@code engine.code}. */
  public boolean hasAnswers() {
    return values.containsKey("stays");
  }

  /** This file lists the places that had no answer when the node was upgraded. */
  public Optional<Path> inheritedPlaces() {
    return placing().map(placing -> placing.resolveSibling("inherited-places"));
  }

  /** How the owner starts the project, as {@code setup} has recorded it. */
  public Map<String, String> recorded() {
    return assignments(Words.of(value("recorded")));
  }

  public boolean isRecorded() {
    return recorded().containsKey("COMPOSE_FILE");
  }

  /** The gateway's variables that the cluster file supplies. */
  public Map<String, String> supplied() {
    return assignments(Words.of(value("supplied").replace(',', ' ')));
  }

  public List<String> otherPorts() {
    return Words.of(value("other_ports").replace(',', ' '));
  }

  /** ADDRESS:PORT of each other node's metrics, by its name. */
  public Map<String, String> peers() {
    return assignments(Words.of(value("peers")));
  }

  public String bridge() {
    return value("bridge");
  }

  public String relayHost() {
    return value("relay_host");
  }

  public String relayPort() {
    return value("relay_port");
  }

  /** ADDRESS:PORT at which the daemon reaches the gateway's API. */
  public String published() {
    return value("published");
  }

  public String apiPort() {
    return value("api_port");
  }

  public String slice() {
    return value("slice");
  }

  public Duration stopTimeout() {
    return Duration.ofSeconds(number("stop_seconds"));
  }

  public Duration fenceTimeout() {
    return Duration.ofMillis(number("fence_millis"));
  }

  /** How long the supervisor may hang before it is killed. */
  public Duration hangTimeout() {
    return Duration.ofMillis(number("hang_millis"));
  }

  /** This file exists until the first login. Until then, what runs is its owner's. */
  public Optional<Path> unadopted() {
    return path("unadopted");
  }

  /** This file exists while the copier puts the state in place. */
  public Optional<Path> placing() {
    return path("placing");
  }

  /** This file exists while {@code cluster sync} has the project between two versions. */
  public Optional<Path> syncing() {
    return path("syncing");
  }

  /** The override that the owner's Compose reads too. Both agents of one project name the same. */
  public Optional<Path> sharedOverride() {
    return path("shared_override");
  }

  /** It exists if the node has made {@code .env}. An empty one of the owner's may be needed. */
  public Optional<Path> madeEnv() {
    return sharedOverride().map(override -> override.resolveSibling("made-env"));
  }

  /** This folder exists while the unit is active that takes the shared override away again. */
  public Optional<Path> attachable() {
    return path("attachable");
  }

  /** The override for a project whose owner's Compose reads none of ours. */
  public Path privateOverride() {
    return run().resolve("override.yaml");
  }

  /**
   * Containers with the shared override mount this folder, so Docker starts them only while it
   * exists. Docker's refusal quotes the name, which is all that the owner gets to read.
   */
  public Path startPermit() {
    return run().resolve(START_PERMIT);
  }
}
