package io.understudy.node.supervisor.sync;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.rules.DeployRules;
import io.understudy.node.supervisor.task.RunningProject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Brings the present version up on the leader, with the commands of its owner, so nothing starts on
 * a former leader. It tells the supervisors, which then take none of its stops for the owner's.
 */
final class Deployment {
  private static final Duration UP_MAX = Duration.ofMinutes(10);

  private final Bundle bundle;
  private final List<String> stopped;
  private final Survey survey;
  private final ProgramRunner runner = new ProgramRunner();
  private final Lines done = new Lines();

  private Deployment(Bundle bundle, Declaration declared, List<String> stopped)
      throws HostException, IOException {
    this.bundle = bundle;
    this.stopped = stopped;
    survey = new Survey(bundle, declared);
  }

  /**
   * Returns a line "Started" or "Removed" for each such service, and "Unlisted" for each folder
   * that is too large to compare. The engine comes first, so that its former version never trades
   * through a gateway with new settings.
   *
   * @param stopped the services that their owner has stopped
   */
  static Lines run(Bundle bundle, Declaration declared, List<String> stopped)
      throws HostException, IOException {
    if (!CopyPlan.isWanted(declared)) {
      return new Lines();
    }
    Deployment deployment = new Deployment(bundle, declared, stopped);
    deployment.bringUp(declared);
    Optional<Declaration> gateway = bundle.sharing(declared).filter(Declaration::isGateway);
    if (gateway.isPresent()) {
      deployment.bringUp(gateway.get());
    }
    return deployment.done;
  }

  /**
   * Runs a service once with the new version, beside what runs. Returns a line "Ran" or "Failed",
   * and "Running" for each other service. It does nothing where the project does not run.
   *
   * @param job the service, and any command
   */
  static Lines runJob(Bundle bundle, Declaration declared, List<String> job) throws HostException {
    ProgramRunner runner = new ProgramRunner();
    Lines done = new Lines();
    Optional<RunningProject> running = RunningProject.find(bundle, declared, runner, UP_MAX);
    if (running.isEmpty()) {
      return done;
    }
    // Its dependencies would start in the new version.
    Command run =
        running.get().compose().asOwner().command().with("run", "--rm", "--no-deps", "-T");
    Outcome outcome = runner.run(run.with(job).within(Transfers.TIME_MAX));
    if (outcome.succeeded()) {
      done.add("Ran", job.getFirst());
    } else {
      String complaint = AnswerLines.printable(outcome.complaint());
      done.add("Failed", Lines.bytesOf("status %d: %s".formatted(outcome.status(), complaint)));
    }
    containers(runner, declared).stream()
        .filter(Container::isAlive)
        .forEach(container -> done.add("Running", container.service()));
    return done;
  }

  private void bringUp(Declaration agent) throws HostException, IOException {
    Optional<RunningProject> running =
        RunningProject.find(new Bundle(bundle.folder(), agent.name()), agent, runner, UP_MAX);
    List<Container> before = containers(agent);
    // The node's next start takes the new version.
    if (running.isEmpty() || !DeployRules.runs(agent, before)) {
      return;
    }
    // Compose would end the pause, or leave the former version in it.
    Optional<Container> paused =
        before.stream().filter(each -> each.status().equals("paused")).findFirst();
    if (paused.isPresent()) {
      throw new HostException(
          paused.get().service()
              + " stays paused, so nothing was brought up (unpause it, and run this again)");
    }
    try (SupervisorLine supervisor = new SupervisorLine(agent)) {
      if (agent.isGateway()) {
        replaceGateway(running.get().compose().asOwner(), before, supervisor);
      } else {
        bringUpEngine(running.get(), before, supervisor);
      }
      supervisor.ask(Request.Verb.DEPLOYED);
    }
  }

  /** Its supervisor logs the gateway out. The node then starts the new one, with a permit. */
  private void replaceGateway(Compose compose, List<Container> before, SupervisorLine supervisor)
      throws HostException, IOException {
    List<String> service = List.of(compose.declared().ownService());
    supervisor.ask(new Request.Deploy(List.of()));
    boolean isDue =
        compose.wouldReplace(service.getFirst()) || !outdated(compose.declared(), before).isEmpty();
    if (isDue) {
      supervisor.ask(Request.Verb.REPLACE);
    }
    // Also if the trial has announced nothing, so that Compose has the last word.
    require(compose.create(service, false));
    if (isDue || !startsOf(containers(compose.declared())).equals(startsOf(before))) {
      done.add("Started", service.getFirst());
    }
  }

  private void bringUpEngine(
      RunningProject project, List<Container> before, SupervisorLine supervisor)
      throws HostException, IOException {
    Compose compose = project.compose().asOwner();
    Declaration agent = compose.declared();
    DeployRules.Changes due = DeployRules.changes(project.resolved(), before, stopped);
    supervisor.ask(
        new Request.Deploy(project.resolved().project().namesOf(Service::restartsWithDependency)));
    for (Container orphan : survey.hasAllProfiles ? due.orphans() : List.<Container>of()) {
      remove(agent, orphan);
    }
    if (!due.created().isEmpty()) {
      var _ = compose.create(due.created(), false);
    }
    if (!due.started().isEmpty()) {
      require(
          compose.up(
              UP_MAX, Stream.concat(Stream.of("--no-deps"), due.started().stream()).toList()));
    }
    Set<String> former = startsOf(before);
    List<Container> after = containers(agent);
    List<String> outdated = outdated(agent, after);
    if (!outdated.isEmpty()) {
      supervisor.ask(new Request.Deploy(outdated));
      require(runner.run(compose.command().with("restart").with(outdated).within(UP_MAX)));
    }
    Stream.concat(
            after.stream().filter(each -> !former.contains(each.start())).map(Container::service),
            outdated.stream())
        .filter(not(due.created()::contains))
        .distinct()
        .sorted()
        .forEach(service -> done.add("Started", service));
  }

  private static Set<String> startsOf(List<Container> containers) {
    return containers.stream().map(Container::start).collect(toSet());
  }

  private List<Container> containers(Declaration agent) throws HostException {
    return containers(runner, agent);
  }

  static List<Container> containers(ProgramRunner runner, Declaration agent) throws HostException {
    return new Docker(runner)
        .list(agent, List.of()).coveredBy(agent).stream().filter(not(Container::oneOff)).toList();
  }

  /** Compose's own option would also remove those of another project with the same name. */
  private void remove(Declaration agent, Container orphan) throws HostException {
    String seconds = "" + agent.stopTimeout().toSeconds();
    require(runner.run(Docker.command("stop", "-t", seconds, orphan.id()).within(UP_MAX)));
    require(runner.run(Docker.command("rm", orphan.id()).within(UP_MAX)));
    done.add("Removed", orphan.service());
  }

  private List<String> outdated(Declaration agent, List<Container> containers)
      throws HostException, IOException {
    MountedFiles mounted = new MountedFiles(survey);
    for (Container container : containers.stream().filter(Container::isAlive).toList()) {
      for (Path folder : mounted.unlistedOf(container.service())) {
        done.add("Unlisted", Lines.bytesOf("%s (%s)".formatted(folder, container.service())));
      }
    }
    return mounted.outdated(agent, containers);
  }

  private static void require(Outcome outcome) throws HostException {
    if (!outcome.succeeded()) {
      throw new HostException("the new version could not be brought up: " + outcome.complaint());
    }
  }
}
