package io.understudy.node.supervisor.task;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.host.Bridges;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.ComposeProgram;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Bridge;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.rules.HomeRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tasks that read the owner's files, or run Compose. */
record ProjectTasks(Bundle bundle, OverrideFile override) {
  Result.Prepared prepare(Task.Prepare task, ProgramRunner runner) throws HostException {
    Declaration declared = task.declared();
    if (task.beginsRun()) {
      settleSync(declared, runner);
    }
    OverrideFile.Written written = override.write(runner, declared);
    Resolution resolved = written.resolved();
    Compose compose = written.overridden();
    boolean beginsEngine = task.beginsRun() && !declared.isGateway();
    Optional<String> objection =
        beginsEngine
            ? HomeRules.objection(declared, resolved.project(), compose.home())
            : Optional.empty();
    if (objection.isPresent()) {
      throw new HostException(objection.get());
    }
    return new Result.Prepared(
        Plan.of(resolved),
        resolved.whole().names(),
        new Result.ComposeCall(compose.program().isModern(), compose.files(), compose.variables()),
        beginsEngine ? jobVariables(compose) : Map.of(),
        beginsEngine
            ? Bridges.prepare(new Docker(runner), declared, resolved.project())
            : Bridge.NONE);
  }

  /** Ends what a crash of {@code cluster sync} has left between two versions. */
  private void settleSync(Declaration declared, ProgramRunner runner) throws HostException {
    if (declared.syncing().filter(Files::exists).isEmpty()) {
      return;
    }
    Outcome settled = runner.run(bundle.launch("sync", "settle"));
    Journal.quote(settled);
    if (!settled.succeeded() && declared.syncing().filter(Files::exists).isPresent()) {
      throw new HostException(
          "cluster sync has left its project between two versions: " + settled.complaint());
    }
  }

  /** The containers of the timers' jobs must get the same override. */
  private static Map<String, String> jobVariables(Compose compose) {
    Map<String, String> variables = new LinkedHashMap<>(compose.declared().recorded());
    variables.keySet().removeIf(name -> !name.startsWith("COMPOSE_"));
    variables.put(
        "COMPOSE_FILE", compose.files().stream().map(Path::toString).collect(joining(":")));
    variables.put("COMPOSE_PATH_SEPARATOR", ":");
    return variables;
  }

  static Outcome up(Task.Up up, ProgramRunner runner) {
    Result.ComposeCall call = up.compose();
    ComposeProgram program = call.isModern() ? ComposeProgram.PLUGIN : ComposeProgram.PYTHON;
    Compose compose =
        new Compose(
            runner,
            up.declared(),
            program,
            call.files(),
            List.of(),
            Optional.empty(),
            call.variables());
    new Docker(runner).runOn(up.leftovers(), "rm");
    if (!up.createdOnly().isEmpty()) {
      var _ = compose.create(up.createdOnly(), up.recreates());
    }
    List<String> arguments =
        new ArrayList<>(up.recreates() ? List.of("--force-recreate") : List.of());
    if (!up.startsDependencies()) {
      arguments.add("--no-deps");
    }
    if (up.namesServices()) {
      arguments.addAll(up.services());
    }
    return up.services().isEmpty()
        ? new Outcome(0, "", "")
        : compose.upOrRecreate(up.limit(), arguments);
  }

  /**
   * Compose keeps the order of dependencies. It leaves jobs out, and fails if its file is broken.
   */
  static Result stop(Task.StopContainers stop, ProgramRunner runner) throws HostException {
    Declaration declared = stop.declared();
    Docker docker = new Docker(runner);
    Duration end = Clocks.monotonic().plus(declared.stopTimeout());
    List<Container> living = living(stop, docker);
    if (living.isEmpty()) {
      return new Result.Done();
    }
    docker.runOn(
        living.stream().filter(Container::oneOff).map(Container::name).toList(),
        "kill",
        "--signal",
        "TERM");
    Duration left =
        stopByCompose(stop, living, runner) ? Clocks.until(end) : declared.stopTimeout();
    List<String> rest = living(stop, docker).stream().map(Container::name).toList();
    if (!rest.isEmpty() && left.toSeconds() > 0) {
      runner.run(
          Docker.command("stop", "-t", "" + left.toSeconds()).with(rest).within(stop.limit()));
    }
    return new Result.Done();
  }

  private static List<Container> living(Task.StopContainers stop, Docker docker)
      throws HostException {
    List<Container> own = docker.list(stop.declared(), stop.projects()).coveredBy(stop.declared());
    docker.dropRestartPolicies(own);
    return own.stream().filter(Container::isAlive).toList();
  }

  /** Returns whether Compose has run. */
  private static boolean stopByCompose(
      Task.StopContainers stop, List<Container> living, ProgramRunner runner) {
    Declaration declared = stop.declared();
    // Without a name, Compose would stop the gateway too.
    List<String> services =
        declared.gatewayService().isEmpty()
            ? List.of()
            : living.stream().map(Container::service).distinct().sorted().toList();
    try {
      Command compose = Compose.find(runner, declared, variablesOf(declared, declared)).command();
      String seconds = "" + declared.stopTimeout().toSeconds();
      Journal.quote(
          runner.run(
              compose.with("stop", "--timeout", seconds).with(services).within(stop.limit())));
      return true;
    } catch (HostException e) {
      Journal.warn("Stopping the containers without Compose: " + e.sentence());
      return false;
    }
  }

  /** Those that the last run of that agent has had, for the relay of that engine. */
  static Map<String, String> variablesOf(Declaration agent, Declaration engine) {
    return new RunFolder(agent.run()).environment().variables(engine);
  }

  Result resolve(Declaration declared, ProgramRunner runner) throws HostException {
    Declaration engine = bundle.sharing(declared).orElse(declared);
    Compose.Config config = Compose.find(runner, declared, variablesOf(declared, engine)).config();
    List<String> services =
        Resolution.of(config.plain(), config.whole(), new Systemd(runner, engine).jobCommands())
            .services();
    return new Result.Resolved(
        services,
        services.stream().filter(name -> declared.covers(name) || engine.covers(name)).toList());
  }
}
