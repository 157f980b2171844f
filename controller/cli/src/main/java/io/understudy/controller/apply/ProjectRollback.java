package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.apply.Shell.Input;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
import io.understudy.v1.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * `cluster rollback`. The node with the newest version goes back from its own store. The others get
 * the result as by a sync, and the leader brings it up.
 */
public final class ProjectRollback {
  private static final String GATEWAY_LOGIN = "GATEWAY_LOGIN";

  private final ClusterFile cluster;
  private final List<SyncHost> hosts;
  private final Control control;
  private final Choices choices;
  private final List<String> overruled;

  /** The ways of one node, for the projects that were changed last. */
  private final List<Way> ways;

  private record Way(Project project, SyncHost host, SyncHost.Answer plan) {
    /** A run that was interrupted has left it so. */
    boolean isTaken() {
      return !plan.tagged("Back").isEmpty();
    }

    /** What the gateway would be given differently; empty if nothing. */
    String login() {
      return String.join(", ", plan.tagged("Login"));
    }

    String target() {
      return plan.value(isTaken() ? "Back" : "Former");
    }
  }

  /**
   * Asks the nodes, and changes nothing.
   *
   * @param choices the files that go back although they were edited since, and those that stay
   * @param overruled the checks that may fail
   */
  public ProjectRollback(
      ClusterFile cluster,
      List<SyncHost> hosts,
      Control control,
      Choices choices,
      List<String> overruled) {
    this.cluster = cluster;
    this.hosts = hosts;
    this.control = control;
    this.choices = choices;
    this.overruled = overruled;
    List<Project> projects = ProjectSync.projectsOf(cluster);
    Cluster status = control.status();
    ProjectDeploy.requireLeader(
        projects.stream().map(Project::gateway).toList(),
        hosts.stream().map(SyncHost::id).collect(toSet()),
        status);
    List<Way> all = new ArrayList<>();
    List<Failure> failures = new ArrayList<>();
    for (Project project : projects) {
      for (SyncHost host : hosts) {
        try {
          all.add(new Way(project, host, host.ask(project.agent(), "way-back", input())));
        } catch (Failure broken) {
          // A node whose project cannot be read still gets the former version from another one.
          failures.add(broken);
        }
      }
    }
    if (all.isEmpty()) {
      throw ProjectDeploy.refusal(failures.getFirst().sentence());
    }
    ways = choose(all, status);
    for (Way way : ways) {
      if (!way.login().isEmpty() && !overruled.contains(GATEWAY_LOGIN)) {
        throw new Failure(
            ExitCode.REFUSED,
            GATEWAY_LOGIN,
            "Version %s would change the gateway's %s. If that brings back no old password, add --overrule %s. No host was changed."
                .formatted(way.target(), way.login(), GATEWAY_LOGIN));
      }
    }
  }

  /** The leader's former version is the one that has traded. */
  private static List<Way> choose(List<Way> all, Cluster status) {
    long newest = all.stream().mapToLong(way -> way.plan.serial()).max().orElseThrow();
    List<Way> known =
        all.stream().filter(way -> way.plan.serial() == newest && !way.target().isEmpty()).toList();
    if (known.isEmpty()) {
      throw ProjectDeploy.refusal(
          "No node has kept a former version: check it out, and run `understudy cluster sync --deploy`.");
    }
    Comparator<Way> preference =
        Comparator.<Way, Boolean>comparing(way -> way.plan.tagged("Lacks").isEmpty())
            .thenComparing(way ->
                Rules.gateway(way.project.gateway(), status).getLeader().equals(way.host.id()));
    SyncHost host = Collections.max(known, preference).host;
    List<Way> ways = known.stream().filter(way -> way.host.equals(host)).toList();
    for (Way way : ways) {
      if (!way.plan.tagged("Lacks").isEmpty()) {
        throw ProjectDeploy.refusal(
            "Docker no longer has the image %s of version %s: check that version out, build it, and run `understudy cluster sync --deploy`."
                .formatted(ProjectCopy.names(way.plan.tagged("Lacks")), way.target()));
      }
    }
    if (ways.stream().allMatch(way -> !way.isTaken() && ProjectCopy.workOf(way.plan).isEmpty())) {
      List<String> staying =
          ways.stream().flatMap(way -> way.plan.tagged("Secret|Keeps").stream()).toList();
      throw ProjectDeploy.refusal(
          "Nothing would go back to version %s%s."
              .formatted(
                  ways.getFirst().target(),
                  staying.isEmpty()
                      ? ""
                      : ", because secrets and edited files stay: change %s yourself, and deploy"
                          .formatted(ProjectCopy.names(staying))));
    }
    return ways;
  }

  private Input input() {
    String lines =
        Stream.concat(choices.lines().stream(), overruled.stream().map("overrule\t"::concat))
            .collect(joining("\n", "", "\n"));
    return stream -> stream.write(lines.getBytes(UTF_8));
  }

  public String versionName() {
    return ways.stream().map(Way::target).distinct().collect(joining(" and "));
  }

  public ImmutableList<String> plan() {
    ImmutableList.Builder<String> plan = ImmutableList.builder();
    for (Way way : ways) {
      String where = "%s, in %s: ".formatted(way.host.id(), way.project.folder());
      plan.add(
          where
              + (way.isTaken()
                  ? "it has gone back to version %s already, and goes back no further"
                      .formatted(way.target())
                  : "go back from version %s to %s"
                      .formatted(way.plan.value("Holds"), way.target())));
      ProjectCopy.workOf(way.plan).forEach(work -> plan.add(where + work));
      if (!way.login().isEmpty()) {
        plan.add(where + "change the gateway's " + way.login());
      }
      List<String> secrets = way.plan.tagged("Secret");
      if (!secrets.isEmpty()) {
        plan.add(
            where
                + "keep %s, which differs from the former one, because no password goes back"
                    .formatted(ProjectCopy.names(secrets)));
      }
      List<String> edited = way.plan.tagged("Keeps");
      if (!edited.isEmpty()) {
        plan.add(
            where
                + "keep %s, which was edited since; --take gives it the former contents"
                    .formatted(ProjectCopy.names(edited)));
      }
    }
    if (hosts.size() > 1) {
      plan.add("the other nodes: get that version, and keep their own edits");
    }
    return plan.addAll(ProjectDeploy.BRINGING_UP)
        .add("the state stays as it is, and so does each migration")
        .build();
  }

  /** Returns the sentence that says how the former version runs, or fails with the reason. */
  public String carryOut(Consumer<String> progress, Pause pause, Duration patience)
      throws InterruptedException {
    List<String> gateways = ways.stream().map(way -> way.project.gateway()).distinct().toList();
    DeployHistory history = new DeployHistory(control, gateways, true, versionName());
    history.begin();
    ProjectSync sync;
    try {
      goBack(progress);
      // If it leads, no trouble of another node keeps the broken version running.
      ways.forEach(way -> ProjectDeploy.bringUp(way.project, List.of(source()), control, progress));
      sync = compare(progress);
    } catch (Failure failure) {
      history.fail(failure);
      throw failure;
    }
    return new ProjectDeploy(sync, control, /* goesBack= */ true, List.of())
            .carryOut(history, others(), progress, pause, patience)
        + " The state is as it was, so a migration stays."
        + adviceForCheckout();
  }

  /** Not all that git shows, because that may be an edit which has come from another node. */
  private String adviceForCheckout() {
    List<String> restored =
        ways.stream().flatMap(way -> way.plan.tagged("Replace|Add|Remove").stream()).toList();
    return restored.isEmpty()
        ? ""
        : " If git tracks them, restore these in your checkout just before your next deployment: %s."
            .formatted(ProjectCopy.names(restored));
  }

  private SyncHost source() {
    return ways.getFirst().host;
  }

  private List<SyncHost> others() {
    return hosts.stream().filter(not(source()::equals)).toList();
  }

  void goBack(Consumer<String> progress) {
    for (Way way : ways.stream().filter(not(Way::isTaken)).toList()) {
      progress.accept("%s: going back to version %s".formatted(way.host.id(), way.target()));
      way.host
          .ask(way.project.agent(), "go-back " + way.plan.serial(), input())
          .tagged("Kept")
          .forEach(
              folder -> progress.accept(way.host.id() + ": its replaced files are in " + folder));
    }
  }

  /** Returns the sync that gives the result to the other nodes. */
  ProjectSync compare(Consumer<String> progress) {
    try {
      ProjectSync sync =
          new ProjectSync(
              cluster,
              ways.stream().map(Way::project).toList(),
              source(),
              others(),
              control,
              choices.keepingConflicts());
      sync.plan().forEach(progress);
      sync.notes().forEach(progress);
      for (ProjectCopy copy : sync.copies()) {
        if (sync.leads(copy) && copy.lacksImages()) {
          throw ProjectDeploy.refusal(copy.to().id() + " leads, and lacks the former images.");
        }
      }
      return sync;
    } catch (Failure stop) {
      throw new Failure(
          ExitCode.DEGRADED,
          stop.reason(),
          "%s Only %s has gone back. The same command continues from here."
              .formatted(stop.sentence().replace(" No host was changed.", ""), source().id()));
    }
  }
}
