package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** `cluster sync --deploy`: the copy, and then the new version on whichever node leads. */
public final class ProjectDeploy {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** A status may be older than the deployment, and a new version may crash at its start. */
  private static final int STEADY_POLLS = 6;

  private final ProjectSync sync;
  private final Control control;
  private final Set<String> nodes;
  private final List<String> gateways;

  /** Refuses a deployment that could not reach its goal, and changes nothing. */
  public ProjectDeploy(ProjectSync sync, Control control) {
    this.sync = sync;
    this.control = control;
    nodes = sync.hosts().stream().map(SyncHost::id).collect(toSet());
    gateways = sync.versions().stream().map(each -> each.project().gateway()).distinct().toList();
    Cluster status = control.status();
    for (Project.Version version : sync.versions()) {
      Gateway gateway = Rules.gateway(version.project().gateway(), status);
      String leader = gateway.getLeader();
      if (gateway.getUnadopted()) {
        throw refusal("Your project is not under the cluster's control before `understudy login`.");
      }
      if (!leader.isEmpty() && !nodes.contains(leader)) {
        throw refusal("%s leads, so do not skip it.".formatted(leader));
      }
    }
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
  }

  private static Failure refusal(String sentence) {
    return new Failure(ExitCode.REFUSED, "CANNOT_DEPLOY", sentence + " No host was changed.");
  }

  public List<String> plan() {
    return List.of(
        "the leader: bring this version up, and wait until it trades",
        "unchanged services run on; a changed gateway costs one login",
        "a halt, a logout, a `down` and a service that you have stopped stay as they are");
  }

  /** Returns the sentence that says that the new version trades, or fails with the reason. */
  public String carryOut(Consumer<String> progress, Pause pause, Duration patience)
      throws InterruptedException {
    sync.copy(progress);
    for (Project.Version version : sync.versions()) {
      bringUp(version.project(), progress);
    }
    sync.report();
    progress.accept("waiting until the new version trades");
    String trades = awaitTrading(pause, patience);
    sync.shortfall(pause).ifPresent(failure -> progress.accept("Warning: " + failure.sentence()));
    return trades
        + (sync.hasUnits() ? " The engine's units were neither copied nor restarted." : "");
  }

  /** On each node, because the lead may move meanwhile. A node that runs nothing does nothing. */
  private void bringUp(Project project, Consumer<String> progress) {
    Gateway gateway = Rules.gateway(project.gateway(), control.status());
    if (gateway.getEngineTakenDown() && project.agent().equals(project.gateway())) {
      return;
    }
    List<String> stopped =
        DeployVerdict.leaderOf(gateway).stream()
            .flatMap(cell -> cell.getEngine().getStoppedList().stream())
            .toList();
    for (SyncHost host : sync.hosts()) {
      SyncHost.Answer done = host.ask(project.agent(), "up " + Shell.words(stopped), _ -> {});
      done.tagged("Removed").forEach(name -> progress.accept(host.id() + ": removed " + name));
      done.tagged("Started").forEach(name -> progress.accept(host.id() + ": started " + name));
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
      steady = !pending && kinds(now).equals(kinds(last)) ? steady + 1 : 1;
      last = now;
      if (steady == STEADY_POLLS || (pending && polls >= patience.dividedBy(INTERVAL))) {
        return conclude(now, pending);
      }
      pause.take(INTERVAL);
    }
  }

  private static List<DeployVerdict.Kind> kinds(List<DeployVerdict> verdicts) {
    return verdicts.stream().map(DeployVerdict::kind).toList();
  }

  private static String conclude(List<DeployVerdict> verdicts, boolean pending) {
    String sentences = verdicts.stream().map(DeployVerdict::sentence).collect(joining("; "));
    if (verdicts.stream().allMatch(each -> each.kind() == DeployVerdict.Kind.TRADES)) {
      return "Done: the new version trades: " + sentences + ".";
    }
    throw new Failure(
        ExitCode.DEGRADED,
        "NOT_TRADING",
        "The new version is in place, but does not trade%s: %s."
            .formatted(pending ? " yet" : "", sentences));
  }
}
