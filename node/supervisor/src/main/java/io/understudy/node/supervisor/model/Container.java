package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A container as {@code inspect} shows it.
 *
 * @param health starting, healthy or unhealthy; empty without a health check
 * @param startFailed Docker's last attempt to start it has failed
 * @param files the compose files that it was made from
 * @param hasOverride it was made in the project's folder with one of the node's overrides, by
 *     whomever
 * @param runsCommand an {@code exec} or a health check runs in it
 */
public record Container(
    ContainerProcess process,
    String name,
    String status,
    String health,
    long exitCode,
    boolean startFailed,
    String restartPolicy,
    Map<String, String> labels,
    List<String> files,
    boolean hasOverride,
    boolean runsCommand,
    Times times,
    List<String> addresses) {
  public static final String LABEL = "com.docker.compose.";

  /**
   * The shared override sets it to the declared compose file. Compose's own labels have the paths
   * that its user has taken, which may lead through any link.
   */
  public static final String OVERRIDE_LABEL = "io.understudy.override";

  private static final Set<String> ENDED = Set.of("exited", "dead");

  public enum Kind {
    SERVICE,
    /** {@code compose run} has made it. */
    JOB,
    /** It runs a hook of its service, and has none of the labels that name the project's files. */
    HOOK;

    public static Kind of(Map<String, String> labels) {
      if (labels.containsKey(LABEL + "hook")) {
        return HOOK;
      }
      return labels.getOrDefault(LABEL + "oneoff", "").equalsIgnoreCase("true") ? JOB : SERVICE;
    }
  }

  /** What has not happened yet has a time before 1971. */
  public record Times(Instant created, Instant started, Instant finished) {
    public Instant madeOrStarted() {
      return started.isAfter(created) ? started : created;
    }
  }

  /**
   * Reads what Docker shows.
   *
   * @param isCopy whether a folder is another one than the project's
   */
  public static Container parse(Json shown, Declaration declared, Predicate<String> isCopy) {
    Json state = shown.get("State");
    Json settings = shown.get("HostConfig");
    Map<String, String> labels = labelsOf(shown.get("Config", "Labels"));
    List<String> files = filesOf(labels);
    Path run = declared.run();
    boolean hasOverride =
        (labels.containsKey(OVERRIDE_LABEL)
                && !isCopy.test(labels.getOrDefault(LABEL + "project.working_dir", "")))
            || Stream.of(run, run.resolveSibling(declared.sibling()))
                .anyMatch(folder -> files.contains(folder + "/override.yaml"));
    return new Container(
        new ContainerProcess(
            state.get("Pid").number(),
            shown.get("Id").text(),
            shown
                .get("Config", "StopSignal")
                .findText()
                .filter(not(String::isEmpty))
                .orElse("TERM"),
            settings.get("Runtime").text() + settings.get("PidMode").text()),
        shown.get("Name").text().replaceFirst("^/", ""),
        state.get("Status").text(),
        state.get("Health", "Status").text(),
        state.get("ExitCode").number(),
        !state.get("Error").text().isEmpty(),
        settings.get("RestartPolicy", "Name").findText().filter(not(String::isEmpty)).orElse("no"),
        labels,
        files,
        hasOverride,
        !shown.get("ExecIDs").items().isEmpty(),
        new Times(
            time(shown.get("Created")),
            time(state.get("StartedAt")),
            time(state.get("FinishedAt"))),
        shown.get("NetworkSettings", "Networks").fields().values().stream()
            .map(network -> network.get("IPAddress").text())
            .filter(not(String::isEmpty))
            .toList());
  }

  public static Map<String, String> labelsOf(Json labels) {
    Map<String, String> texts = new HashMap<>();
    labels.fields().forEach((key, value) -> texts.put(key, value.text()));
    return Map.copyOf(texts);
  }

  private static List<String> filesOf(Map<String, String> labels) {
    return List.of(labels.getOrDefault(LABEL + "project.config_files", "").split(",", -1));
  }

  /** Another project may have its file in the same folder. */
  public static boolean belongsTo(Path compose, Map<String, String> labels) {
    String name = "/" + compose.getFileName();
    return compose.toString().equals(labels.get(OVERRIDE_LABEL))
        || (namesFolderOf(compose, labels)
            && filesOf(labels).stream().anyMatch(file -> ("/" + file).endsWith(name)));
  }

  /** Whether it is a hook of a project with one of these names. */
  public static boolean isHookOf(Collection<String> projects, Map<String, String> labels) {
    return Kind.of(labels) == Kind.HOOK
        && projects.contains(labels.getOrDefault(LABEL + "project", ""));
  }

  /** False if its owner has entered the folder by another path. */
  public static boolean namesFolderOf(Path compose, Map<String, String> labels) {
    return String.valueOf(compose.getParent()).equals(labels.get(LABEL + "project.working_dir"));
  }

  private static Instant time(Json text) {
    try {
      return OffsetDateTime.parse(text.text()).toInstant();
    } catch (DateTimeParseException _) {
      return Instant.EPOCH;
    }
  }

  public String id() {
    return process.id();
  }

  /** One of Compose's labels, without its prefix. */
  public String label(String key) {
    return labels.getOrDefault(LABEL + key, "");
  }

  public String service() {
    return label("service");
  }

  public Kind kind() {
    return Kind.of(labels);
  }

  /** Whether it is a job or a hook. */
  public boolean oneOff() {
    return kind() != Kind.SERVICE;
  }

  /** Whether it is a lasting container of that service. */
  public boolean isOf(String name) {
    return !oneOff() && service().equals(name);
  }

  /** Whether Docker has started it after a stop at that time, or has tried to. */
  public boolean wasStartedAfter(Instant stop) {
    return isAlive() || startFailed || times.started().isAfter(stop);
  }

  /** A service's container that cannot reach the relay. */
  public boolean isMadeByHand() {
    return !hasOverride && !oneOff();
  }

  /** A copy of the folder has made it. With the same name, that is the same project to Compose. */
  public boolean isOfCopy() {
    return !hasOverride && labels.containsKey(OVERRIDE_LABEL);
  }

  public boolean hasRestartPolicy() {
    return !restartPolicy.equals("no");
  }

  public boolean isNew() {
    return status.equals("created");
  }

  /** A status that this version does not know counts as living. */
  public boolean isAlive() {
    return !isNew() && !ENDED.contains(status);
  }

  /** Tells one start of one container from all others. */
  public String start() {
    return id() + " " + times.started();
  }

  /** Whether both show one container, in whatever state. */
  public boolean isSameAs(Container other) {
    return id().equals(other.id()) && times.created().equals(other.times.created());
  }
}
