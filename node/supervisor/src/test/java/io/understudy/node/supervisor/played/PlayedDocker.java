package io.understudy.node.supervisor.played;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Docker's daemon, and the program {@code docker}. Any thread. */
public final class PlayedDocker {
  private static final List<String> OPTIONS_WITH_VALUE =
      List.of(
          "--filter",
          "--last",
          "--format",
          "--label",
          "--opt",
          "--signal",
          "--since",
          "--until",
          "-t");

  /** The forms of Go's templates that are played: a field, its JSON, and a key of a map. */
  private static final Pattern ACTION =
      Pattern.compile("\\{\\{(json |index )?(\\.[\\w.]+)(?: \"([^\"]+)\")?}}");

  /** Every request. */
  public final Hang requests = new Hang();

  /**
   * A start that the daemon has accepted. As in moby's daemon/start.go, it goes on without its
   * caller, but not for a container that was removed.
   */
  public final Hang starts = new Hang();

  /** The socket's answer about a container, which may be outdated when it arrives. */
  public final Hang inspections = new Hang();

  /** A request about a network. */
  public final Hang networkRequests = new Hang();

  final List<PlayedContainer> containers = new CopyOnWriteArrayList<>();

  /** Those whose start is under way. As in moby's daemon/inspect.go, an inspection waits for it. */
  final List<PlayedContainer> starting = new CopyOnWriteArrayList<>();

  /** By name, with their options and labels. */
  final Map<String, List<String>> networks = new ConcurrentHashMap<>();

  private final AtomicInteger numbers = new AtomicInteger();
  private volatile boolean stopsFail;
  private volatile boolean removalsFail;
  private volatile boolean down;
  private volatile boolean pruned;
  private volatile boolean networksOccupied;
  private volatile Optional<PlayedDockerSocket> socket = Optional.empty();

  PlayedDockerSocket listen(Path path) throws IOException {
    socket = Optional.of(new PlayedDockerSocket(this, path));
    return socket.orElseThrow();
  }

  /** The events and their order are those that Docker 26.1 was seen to send. */
  void report(String action, PlayedContainer container) {
    socket.ifPresent(open -> open.report(action, container.id(), container.labels()));
  }

  /** Events of an earlier run of that container, which a busy follower reads only now. */
  public void reportLate(String service, String... actions) {
    List.of(actions).forEach(action -> report(action, container(service)));
    flushEvents();
  }

  int nextNumber() {
    return numbers.incrementAndGet();
  }

  /** From now on, its socket answers each listing with the status 500, and a message in JSON. */
  public void failListings() {
    socket.orElseThrow().failListings();
  }

  /** The owner's {@code docker update --restart}. */
  public void setRestartPolicyByHand(String service, String policy) {
    container(service).setRestartPolicy(policy);
    report("update", container(service));
  }

  /** How often its socket was asked about one container. */
  public int inspectionCount() {
    return socket.orElseThrow().inspections();
  }

  void create(PlayedContainer container) {
    containers.add(container);
    report("create", container);
  }

  /** The services whose containers run. */
  public List<String> running() {
    return containers.stream().filter(PlayedContainer::runs).map(each -> each.service).toList();
  }

  public PlayedContainer container(String service) {
    return ofService(service).orElseThrow();
  }

  /** From now on, only a kill ends a container. */
  public void failStops() {
    stopsFail = true;
  }

  /** The owner's {@code docker stop}. */
  public void stopByHand(String service) {
    assertThat(stop(container(service))).isTrue();
    flushEvents();
  }

  /** The owner's {@code docker start}. */
  public void startByHand(String service) {
    start(container(service));
  }

  /** The owner's {@code docker restart}. */
  public void restartByHand(String service) {
    stopByHand(service);
    int starts = container(service).starts();
    startByHand(service);
    if (container(service).starts() > starts) {
      report("restart", container(service));
    }
  }

  /** The owner's {@code docker kill}. */
  public void killByHand(String service) {
    report("kill", container(service));
    assertThat(container(service).kill()).isTrue();
  }

  /** The owner's {@code docker system prune}. */
  public void prune() {
    containers.stream()
        .filter(each -> !each.runs())
        .forEach(each -> assertThat(remove(each)).isTrue());
    if (containers.isEmpty()) {
      networks.clear();
    }
    pruned = true;
  }

  /** The owner's {@code docker network prune}, while nothing runs. */
  public void pruneNetworks() {
    assertThat(running()).isEmpty();
    networks.clear();
    containers.forEach(PlayedContainer::loseNetwork);
    pruned = true;
  }

  /** From now on, {@code docker rm} fails, as when its caller gives up on a slow Docker. */
  public void failRemovals() {
    removalsFail = true;
  }

  /** From now on, a container of another project keeps each network from being removed. */
  public void occupyNetworks() {
    networksOccupied = true;
  }

  /** It answers no request, stops each container with the usual events, and ends their stream. */
  public void shutDown() {
    down = true;
    containers.forEach(each -> assertThat(stop(each)).isTrue());
    socket.orElseThrow().hangUp();
  }

  /** Returns when an agent follows its events again. */
  public void startUp() {
    down = false;
    applyRestartPolicies();
    awaitFollower();
  }

  /** Its containers go on running. */
  public void refuseRequests(boolean refuses) {
    down = refuses;
  }

  boolean isDown() {
    return down;
  }

  /** Returns when the agents have dealt with all events so far. */
  public void flushEvents() {
    socket.orElseThrow().flush();
  }

  public void awaitFollower() {
    await("a follower of the events").until(() -> socket.orElseThrow().followers() > 0);
  }

  /** Ends the stream of events, and makes that change before the one agent follows them again. */
  public void duringGapInEvents(Runnable change) {
    awaitFollower();
    socket.orElseThrow().hangUpDuring(change);
    awaitFollower();
  }

  /** How often its socket was asked for the containers. */
  public int listings() {
    return socket.orElseThrow().listings();
  }

  /** What Docker does after a boot. */
  public void applyRestartPolicies() {
    containers.forEach(PlayedContainer::dockerRestarted);
  }

  Optional<PlayedContainer> ofService(String service) {
    return containers.stream().filter(each -> each.service.equals(service)).findFirst();
  }

  void start(PlayedContainer container) {
    starts.pass(() -> {
      if (containers.contains(container)) {
        container.start();
      }
    });
  }

  public void completeStarts() {
    starting.forEach(this::completeStart);
  }

  private void completeStart(PlayedContainer container) {
    if (starting.remove(container)) {
      start(container);
    }
  }

  JsonNode inspected(PlayedContainer container) {
    completeStart(container);
    return container.inspected();
  }

  /** The newest first. */
  List<PlayedContainer> created() {
    return containers.reversed().stream().filter(PlayedContainer::isNew).toList();
  }

  boolean stop(PlayedContainer container) {
    if (stopsFail) {
      return false;
    }
    if (!container.runs()) {
      return true;
    }
    report("kill", container);
    container.terminate();
    boolean ended = container.kill();
    if (ended) {
      report("stop", container);
    }
    return ended;
  }

  boolean remove(PlayedContainer container) {
    boolean removed = container.kill() && containers.remove(container);
    if (removed) {
      report("destroy", container);
    }
    return removed;
  }

  int run(ProgramCall call) throws IOException {
    requests.pass(() -> {});
    if (!call.callerLives() || down) {
      return 1;
    }
    List<String> operands = call.operands(OPTIONS_WITH_VALUE);
    List<String> names = operands.subList(1, operands.size());
    return switch (operands.getFirst()) {
      case "ps" -> list(call);
      case "inspect" -> inspect(call, names);
      case "stop" -> forEach(names, this::stop);
      case "kill" -> forEach(names, each -> signal(call, each));
      case "rm" ->
          forEach(
              names,
              each -> !removalsFail && (call.has("--force") || !each.runs()) && remove(each));
      case "update" -> forEach(names, each -> update(call, each));
      case "events" -> prunes(call);
      case "network" -> network(call, names.getFirst(), names.getLast());
      default -> throw call.notPlayed();
    };
  }

  Optional<PlayedContainer> find(String name) {
    return containers.stream()
        .filter(each -> each.name.equals(name) || each.id().equals(name))
        .findFirst();
  }

  private int forEach(List<String> names, Predicate<PlayedContainer> action) {
    long done = names.stream().flatMap(name -> find(name).stream()).filter(action).count();
    return done == names.size() ? 0 : 1;
  }

  private boolean signal(ProgramCall call, PlayedContainer container) {
    report("kill", container);
    if (call.values("--signal").stream().allMatch("KILL"::equals)) {
      return container.kill();
    }
    container.terminate();
    return true;
  }

  private boolean update(ProgramCall call, PlayedContainer container) {
    if (!call.has("--restart=no")) {
      throw call.notPlayed();
    }
    container.setRestartPolicy("no");
    report("update", container);
    return true;
  }

  private int prunes(ProgramCall call) throws IOException {
    if (!call.has("event=prune")) {
      throw call.notPlayed();
    }
    if (pruned) {
      call.print("container prune");
    }
    return 0;
  }

  private int list(ProgramCall call) throws IOException {
    if (!call.has("--quiet")) {
      throw call.notPlayed();
    }
    List<String> filters = new ArrayList<>(call.values("--filter"));
    boolean onlyNew = filters.remove("status=created");
    List<String> listed =
        (onlyNew ? created() : containers)
            .stream()
                .filter(each -> onlyNew || call.has("--all") || each.runs())
                .filter(each -> filters.stream().allMatch(filter -> hasLabel(call, each, filter)))
                .limit(
                    call.values("--last").stream()
                        .mapToLong(Long::parseLong)
                        .min()
                        .orElse(Long.MAX_VALUE))
                .map(PlayedContainer::id)
                .toList();
    for (String id : listed) {
      call.print(id);
    }
    return 0;
  }

  private static boolean hasLabel(ProgramCall call, PlayedContainer container, String filter) {
    if (!filter.startsWith("label=")) {
      throw call.notPlayed();
    }
    return container.hasLabel(filter.substring("label=".length()));
  }

  private int inspect(ProgramCall call, List<String> names) throws IOException {
    List<JsonNode> found =
        names.stream().flatMap(name -> find(name).stream()).map(this::inspected).toList();
    if (call.has("--format")) {
      for (JsonNode each : found) {
        call.print(formatted(call, each));
      }
    } else {
      call.print(found.toString());
    }
    return found.size() == names.size() ? 0 : 1;
  }

  private static String formatted(ProgramCall call, JsonNode container) {
    String text =
        ACTION
            .matcher(call.values("--format").getFirst())
            .replaceAll(action -> {
              JsonNode field = container.requiredAt(action.group(2).replace('.', '/'));
              JsonNode value = action.group(3) == null ? field : field.path(action.group(3));
              boolean json = Objects.equals(action.group(1), "json ");
              return Matcher.quoteReplacement(json ? value.toString() : value.asText());
            });
    if (text.contains("{{")) {
      throw call.notPlayed();
    }
    return text;
  }

  private int network(ProgramCall call, String verb, String name) throws IOException {
    networkRequests.pass(() -> {});
    boolean done =
        switch (verb) {
          case "create" ->
              networks.putIfAbsent(
                      name,
                      Stream.concat(call.values("--opt").stream(), call.values("--label").stream())
                          .toList())
                  == null;
          case "rm" -> !networksOccupied && running().isEmpty() && networks.remove(name) != null;
          case "inspect" -> inspectNetwork(call, name);
          case "ls" -> {
            for (String each : networks.keySet()) {
              call.print(each);
            }
            yield true;
          }
          default -> throw call.notPlayed();
        };
    return done ? 0 : 1;
  }

  private boolean inspectNetwork(ProgramCall call, String name) throws IOException {
    List<String> options = networks.get(name);
    if (options == null) {
      return false;
    }
    List<String> pairs =
        options.stream().map(each -> '"' + each.replaceFirst("=", "\": \"") + '"').toList();
    call.print("[{\"Name\": \"%s\", \"Options\": {%s}}]".formatted(name, String.join(",", pairs)));
    return true;
  }
}
