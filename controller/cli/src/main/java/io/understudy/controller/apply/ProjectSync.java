package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
import io.understudy.controller.output.ProjectWarning;
import io.understudy.v1.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** One run of `cluster sync`: gives the other nodes the compose projects of one. */
public final class ProjectSync {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** A daemon asks its agent for the digests every 15 s. */
  private static final int POLLS_MAX = 30;

  private final ClusterFile cluster;
  private final SyncHost from;
  private final List<SyncHost> others;
  private final Control control;
  private final List<Project.Version> versions = new ArrayList<>();
  private final List<ProjectCopy> copies = new ArrayList<>();
  private final Cluster status;

  /** Asks which node's file or image the other one shall have. */
  public interface Arbiter {
    /** Whether the target gets that of the source. */
    boolean takes(String name, String source, String target);
  }

  /** Compares the nodes, and changes nothing. */
  public ProjectSync(
      ClusterFile cluster, SyncHost from, List<SyncHost> others, Control control, Choices choices) {
    List<Project> projects = projectsOf(cluster);
    // First, because a place without an answer may be too large to be listed.
    UnansweredPlaces.require(cluster, from);
    this(cluster, projects, from, others, control, choices);
  }

  ProjectSync(
      ClusterFile cluster,
      List<Project> projects,
      SyncHost from,
      List<SyncHost> others,
      Control control,
      Choices choices) {
    this.cluster = cluster;
    this.from = from;
    this.others = others;
    this.control = control;
    for (Project project : projects) {
      Project.Version version = project.on(from);
      versions.add(version);
      others.forEach(other -> copies.add(version.copyTo(other, choices)));
    }
    copies.forEach(ProjectCopy::requirePrivate);
    status = control.statusIfAny();
  }

  static List<Project> projectsOf(ClusterFile cluster) {
    if (Project.of(cluster).isEmpty()) {
      throw Failure.usage(
          "The cluster file has no compose project: name yours as engine.compose or external.compose.");
    }
    return Project.of(cluster);
  }

  /** Lets the owner choose wherever both nodes have changed something. */
  public void settleConflicts(Arbiter arbiter) {
    copies.replaceAll(copy -> {
      Choices choices = copy.choices();
      for (String name : copy.conflicts()) {
        choices = choices.with(name, arbiter.takes(name, from.id(), copy.to().id()));
      }
      return copy.conflicts().isEmpty() ? copy : copy.version().copyTo(copy.to(), choices);
    });
  }

  public void requireNoConflict() {
    copies.forEach(ProjectCopy::requireNoConflict);
  }

  /** What the source's projects are called. */
  public String versionName() {
    return versions.stream().map(Project.Version::name).distinct().collect(joining(" and "));
  }

  List<Project.Version> versions() {
    return versions;
  }

  boolean hasUnits() {
    return cluster.engines().stream().anyMatch(engine -> !engine.units().isEmpty());
  }

  List<ProjectCopy> copies() {
    return copies;
  }

  List<SyncHost> hosts() {
    return ImmutableList.<SyncHost>builder().add(from).addAll(others).build();
  }

  /** Empty if there is nothing to copy. */
  public ImmutableList<String> plan() {
    ImmutableList.Builder<String> plan = ImmutableList.builder();
    for (ProjectCopy copy : copies) {
      String where = "%s, in %s: ".formatted(copy.to().id(), copy.version().project().folder());
      copy.work().forEach(work -> plan.add(where + work));
    }
    return plan.build();
  }

  public List<String> notes() {
    return copies.stream().flatMap(copy -> copy.notes().stream()).distinct().toList();
  }

  /** The nodes that would be changed although they lead. */
  public List<String> leaders() {
    return copies.stream()
        .filter(copy -> copy.hasWork() && leads(copy))
        .map(copy -> copy.to().id())
        .distinct()
        .toList();
  }

  boolean leads(ProjectCopy copy) {
    String gateway = copy.version().project().gateway();
    return copy.runsThere() || Rules.gateway(gateway, status).getLeader().equals(copy.to().id());
  }

  /** Returns when each other node could start it, and the status no longer shows a difference. */
  public void carryOut(Consumer<String> progress, Pause pause) throws InterruptedException {
    copy(progress, /* isDeployed= */ false);
    report();
    Optional<Failure> shortfall = shortfall(obstacle(), pause);
    if (shortfall.isPresent()) {
      throw shortfall.get();
    }
  }

  /** The leader comes last, so that a takeover brings no older version than the one that traded. */
  void copy(Consumer<String> progress, boolean isDeployed) {
    requireNoConflict();
    // One number for all projects, so that a rollback knows which of them were changed last.
    long serial =
        LongStream.concat(
                versions.stream().mapToLong(version -> version.description().serial()),
                copies.stream().mapToLong(ProjectCopy::highestSerial))
            .max()
            .orElseThrow();
    Project.Recording recording = new Project.Recording(serial, isDeployed);
    versions.forEach(version -> version.recordOn(from, recording));
    for (ProjectCopy copy : copies.stream().sorted(Comparator.comparing(this::leads)).toList()) {
      try {
        copy.carryOut(leads(copy), recording, progress);
      } catch (Failure stop) {
        throw new Failure(
            stop.exitCode(),
            stop.reason(),
            "%s %s has one whole version. The same command continues from here."
                .formatted(stop.sentence(), copy.to().id()));
      }
    }
  }

  /** The next version may take this one for its way back. */
  void approve() {
    for (Project.Version version : versions) {
      var _ =
          Background.forEach(
              hosts(), host -> host.ask(version.project().agent(), "approve", _ -> {}));
    }
  }

  void report() {
    for (String reporter :
        versions.stream().map(each -> each.project().reporter()).distinct().toList()) {
      var _ = Background.forEach(hosts(), host -> host.report(reporter));
    }
  }

  /** Why another node could not start this version. */
  Optional<Failure> obstacle() {
    for (ProjectCopy copy : copies) {
      List<String> obstacles = copy.obstaclesToStart();
      if (!obstacles.isEmpty()) {
        return Optional.of(
            new Failure(
                ExitCode.DEGRADED,
                "CANNOT_START",
                "The project is copied, but %s cannot start it. %s"
                    .formatted(copy.to().id(), obstacles.getFirst())));
      }
    }
    return Optional.empty();
  }

  /** What keeps another node from taking over with this version: that obstacle, or a difference. */
  Optional<Failure> shortfall(Optional<Failure> obstacle, Pause pause) throws InterruptedException {
    if (obstacle.isPresent()) {
      return obstacle;
    }
    return difference(pause)
        .map(sentence ->
            new Failure(
                ExitCode.DEGRADED,
                "PROJECT_DIFFERS",
                "The files and images are copied, but %s. See runbooks/alerts/ProjectDiffers.md for what no copy corrects."
                    .formatted(sentence.replaceFirst(";.*", ""))));
  }

  private Optional<String> difference(Pause pause) throws InterruptedException {
    // A node that was left out may differ, and so does one that keeps a change.
    if (hosts().size() < cluster.nodes().size()
        || copies.stream().anyMatch(ProjectCopy::keepsChanges)) {
      return Optional.empty();
    }
    for (int polls = 0; ; polls++) {
      Optional<String> left =
          control.statusIfAny().getGatewaysList().stream()
              .flatMap(gateway -> ProjectWarning.of(gateway).stream())
              .findFirst();
      if (left.isEmpty() || polls == POLLS_MAX) {
        return left;
      }
      pause.take(INTERVAL);
    }
  }
}
