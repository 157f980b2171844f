package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.ImmutableList;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** `cluster sync --deploy`: the copy, and then the new version on whichever node leads. */
public final class ProjectDeploy {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** A status may be older than the deployment, and a new version may crash at its start. */
  private static final int STEADY_POLLS = 6;

  static final ImmutableList<String> BRINGING_UP =
      ImmutableList.of(
          "the leader: bring this version up, and wait until it trades",
          "unchanged services run on; a changed gateway costs one login",
          "a halt, a logout, a `down` and a service that you have stopped stay as they are");

  private final ProjectSync sync;
  private final Control control;
  private final boolean goesBack;
  private final List<String> job;
  private final Set<String> nodes;
  private final List<String> gateways;

  /**
   * Refuses a deployment that could not reach its goal, and changes nothing.
   *
   * @param job a service that runs first, and its command; or empty
   */
  public ProjectDeploy(ProjectSync sync, Control control, List<String> job) {
    this(sync, control, /* goesBack= */ false, job);
    requireLeader(gateways, nodes, control.status());
    for (ProjectCopy copy : sync.copies()) {
      if (sync.leads(copy) && !copy.obstaclesToDeploy().isEmpty()) {
        throw refusal(
            "%s leads, and cannot get this version: %s. Deploy on %1$s. Or move the lead with `understudy failover --to %3$s`, and only then check your version out there."
                .formatted(
                    copy.to().id(),
                    String.join("; ", copy.obstaclesToDeploy()),
                    copy.version().host().id()));
      }
    }
    if (!job.isEmpty() && versionsWithJob().size() != 1) {
      throw refusal(
          "--run needs a service that exactly one engine has, and %s is none."
              .formatted(job.getFirst()));
    }
  }

  ProjectDeploy(ProjectSync sync, Control control, boolean goesBack, List<String> job) {
    this.sync = sync;
    this.control = control;
    this.goesBack = goesBack;
    this.job = job;
    nodes = sync.hosts().stream().map(SyncHost::id).collect(toSet());
    gateways = sync.versions().stream().map(each -> each.project().gateway()).distinct().toList();
  }

  static void requireLeader(List<String> gateways, Set<String> nodes, Cluster status) {
    for (String id : gateways) {
      Gateway gateway = Rules.gateway(id, status);
      String leader = gateway.getLeader();
      if (gateway.getUnadopted()) {
        throw refusal("Your project is not under the cluster's control before `understudy login`.");
      }
      if (!leader.isEmpty() && !nodes.contains(leader)) {
        throw refusal("%s leads, so do not skip it.".formatted(leader));
      }
    }
  }

  static Failure refusal(String sentence) {
    return new Failure(ExitCode.REFUSED, "CANNOT_DEPLOY", sentence + " No host was changed.");
  }

  private List<Project.Version> versionsWithJob() {
    return sync.versions().stream()
        .filter(version -> version.description().tagged("service").contains(job.getFirst()))
        .toList();
  }

  public List<String> plan() {
    Stream<String> first =
        job.stream()
            .limit(1)
            .map(
                "the leader: run %s with the new version, and go on only if it succeeds"
                    ::formatted);
    return Stream.concat(first, BRINGING_UP.stream()).toList();
  }

  /** Returns the sentence that says how the version runs, or fails with the reason. */
  public String carryOut(Consumer<String> progress, Pause pause, Duration patience)
      throws InterruptedException {
    DeployHistory history = new DeployHistory(control, gateways, goesBack, sync.versionName());
    history.begin();
    return carryOut(history, sync.hosts(), progress, pause, patience);
  }

  /** For a history that has begun, and the nodes that have not brought the version up yet. */
  String carryOut(
      DeployHistory history,
      List<SyncHost> hosts,
      Consumer<String> progress,
      Pause pause,
      Duration patience)
      throws InterruptedException {
    String outcome;
    Background<Optional<Failure>> check;
    try {
      sync.copy(progress, /* isDeployed= */ true);
      start(hosts, progress);
      sync.report();
      progress.accept("waiting until the %s version trades".formatted(adjective()));
      check = new Background<>(sync::obstacle);
      try (check) {
        outcome = awaitTrading(pause, patience);
      }
    } catch (Failure failure) {
      history.fail(failure);
      throw failure;
    }
    history.end(outcome);
    sync.shortfall(check.result(), pause)
        .ifPresent(failure -> progress.accept("Warning: " + failure.sentence()));
    return "Done: the %s version %s. It is version %s."
            .formatted(adjective(), outcome, sync.versionName())
        + (sync.hasUnits() ? " The engine's units were neither copied nor restarted." : "");
  }

  private void start(List<SyncHost> hosts, Consumer<String> progress) {
    try {
      if (!job.isEmpty()) {
        runJob(versionsWithJob().getFirst().project(), progress);
      }
      sync.versions().forEach(version -> bringUp(version.project(), hosts, control, progress));
    } catch (Failure failure) {
      // The new files are in place all the same. The owner must get to read the first failure.
      try {
        sync.report();
      } catch (Failure second) {
        progress.accept("Warning: " + second.sentence());
      }
      throw failure;
    }
  }

  private String adjective() {
    return goesBack ? "former" : "new";
  }

  /** The job's own words may have a secret, so they go to the terminal and not into the history. */
  private void runJob(Project project, Consumer<String> progress) {
    String service = job.getFirst();
    progress.accept("running " + service + " on the leader");
    for (SyncHost host : sync.hosts()) {
      SyncHost.Answer done = host.ask(project.agent(), "run " + Shell.words(job), _ -> {});
      if (!done.tagged("Ran").isEmpty()) {
        progress.accept("%s: %s has succeeded".formatted(host.id(), service));
        return;
      }
      if (!done.tagged("Failed").isEmpty()) {
        progress.accept(
            "%s: %s has ended with %s".formatted(host.id(), service, done.value("Failed")));
        List<String> running = done.tagged("Running").stream().distinct().sorted().toList();
        throw jobFailure(
            "%s has failed on %s".formatted(service, host.id()),
            running.isEmpty()
                ? "No service runs there."
                : "These still run as before: %s.".formatted(String.join(", ", running)));
      }
    }
    throw jobFailure(service + " could not run", "No node runs the engine.");
  }

  private static Failure jobFailure(String cause, String running) {
    return new Failure(
        ExitCode.DEGRADED,
        "JOB_FAILED",
        "%s, so nothing new was started. %s The new files and images are in place, and a restart or a takeover would use them: deploy again, or run `understudy cluster rollback`."
            .formatted(cause, running));
  }

  /** On each node, because the lead may move meanwhile. A node that runs nothing does nothing. */
  static void bringUp(
      Project project, List<SyncHost> hosts, Control control, Consumer<String> progress) {
    Gateway gateway = Rules.gateway(project.gateway(), control.status());
    if (gateway.getEngineTakenDown() && project.agent().equals(project.gateway())) {
      return;
    }
    List<String> stopped =
        DeployVerdict.leaderOf(gateway).stream()
            .flatMap(cell -> cell.getEngine().getStoppedList().stream())
            .toList();
    for (SyncHost host : hosts) {
      SyncHost.Answer done = host.ask(project.agent(), "up " + Shell.words(stopped), _ -> {});
      done.tagged("Removed").forEach(name -> progress.accept(host.id() + ": removed " + name));
      done.tagged("Started").forEach(name -> progress.accept(host.id() + ": started " + name));
      for (String folder : done.tagged("Unlisted")) {
        progress.accept(
            "Warning: on %s, %s has too many files to compare. If you have changed them, restart that service."
                .formatted(host.id(), folder));
      }
    }
  }

  private String awaitTrading(Pause pause, Duration patience) throws InterruptedException {
    List<DeployVerdict> last = List.of();
    int steady = 0;
    for (long polls = 0; ; polls++) {
      Cluster status = control.statusIfAny();
      Cluster known = status.getStale() ? Cluster.getDefaultInstance() : status;
      List<DeployVerdict> now =
          gateways.stream().map(id -> DeployVerdict.of(Rules.gateway(id, known), nodes)).toList();
      boolean pending = now.stream().anyMatch(each -> each.kind() == DeployVerdict.Kind.PENDING);
      steady = pending ? 0 : areWell(now).equals(areWell(last)) ? steady + 1 : 1;
      last = now;
      if (steady == STEADY_POLLS || (pending && polls >= patience.dividedBy(INTERVAL))) {
        if (!pending) {
          sync.approve();
        }
        return conclude(now, pending);
      }
      pause.take(INTERVAL);
    }
  }

  /** A program's connection may come and go, and with it the difference between these two. */
  private static List<Boolean> areWell(List<DeployVerdict> verdicts) {
    return verdicts.stream()
        .map(DeployVerdict::kind)
        .map(kind -> kind == DeployVerdict.Kind.TRADES || kind == DeployVerdict.Kind.STARTED)
        .toList();
  }

  private String conclude(List<DeployVerdict> verdicts, boolean pending) {
    String sentences = verdicts.stream().map(DeployVerdict::sentence).collect(joining("; "));
    List<DeployVerdict.Kind> kinds = verdicts.stream().map(DeployVerdict::kind).toList();
    if (!pending && !kinds.contains(DeployVerdict.Kind.HELD)) {
      return (kinds.contains(DeployVerdict.Kind.STARTED) ? "has started: " : "trades: ")
          + sentences;
    }
    throw new Failure(
        ExitCode.DEGRADED,
        "NOT_TRADING",
        "The %s version is in place, but does not trade%s: %s.%s"
            .formatted(
                adjective(),
                pending ? " yet" : "",
                sentences,
                pending && !goesBack
                    ? " `understudy cluster rollback` goes back to the former one."
                    : ""));
  }
}
