package io.understudy.node.supervisor.agent;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Bridge;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.rules.HomeRules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Brings an engine's compose project up. */
record ProjectStart(Agent agent, Supervision supervision, Run.State state) {
  private static final Duration UP_MAX = Duration.ofMinutes(10);

  void run() throws HostException {
    Work work = state.work();
    Declaration declared = state.declared();
    agent.owner.requireLeaveToStart(work, declared);
    OverrideFile.Written written = agent.override.write(work, state);
    Resolution resolved = written.resolved();
    Optional<String> objection =
        HomeRules.objection(declared, resolved.project(), written.compose().home());
    if (objection.isPresent()) {
      throw new HostException(objection.get());
    }
    List<Container> earlier = agent.inventory(work, declared);
    Agent.removeLeftovers(work, earlier);
    tellJobs(written.overridden());
    Bridge bridge = Bridge.prepare(new Docker(work), declared, resolved.project());
    if (!agent.run.isStill(state)) {
      return;
    }
    supervision.projectStarts(Plan.of(resolved), earlier, bridge);
    if (!resolved.services().isEmpty()) {
      agent.owner.requireLeaveToStart(work, declared);
      bringUp(written.overridden(), resolved.services(), bridge.replaced());
    }
  }

  /** The containers of the timers' jobs must get the same override. */
  private void tellJobs(Compose compose) throws HostException {
    Declaration declared = state.declared();
    Map<String, String> variables = agent.run.files.told().variables(declared);
    declared
        .recorded()
        .forEach((name, value) -> {
          if (name.startsWith("COMPOSE_")) {
            variables.put(name, value);
          }
        });
    variables.put(
        "COMPOSE_FILE", compose.files().stream().map(Path::toString).collect(joining(":")));
    variables.put("COMPOSE_PATH_SEPARATOR", ":");
    agent.run.write(state.work(), agent.run.files.environment(), RunFolder.linesOf(variables));
  }

  /** Compose gives up at the first service that fails. The next look starts the others. */
  private void bringUp(Compose compose, List<String> services, boolean recreate)
      throws HostException {
    Declaration declared = state.declared();
    List<String> left = services.stream().filter(supervision.stopped()::contains).toList();
    List<String> wanted = services.stream().filter(not(left::contains)).toList();
    List<String> arguments = new ArrayList<>(recreate ? List.of("--force-recreate") : List.of());
    if (!left.isEmpty()) {
      compose.create(left, recreate);
      arguments.add("--no-deps");
    }
    if (!left.isEmpty() || !declared.units().isEmpty() || !declared.gatewayService().isEmpty()) {
      arguments.addAll(wanted);
    }
    boolean succeeded = wanted.isEmpty() || compose.upOrRecreate(UP_MAX, arguments).succeeded();
    try {
      agent.owner.see(agent.containers.inspected(state.work(), declared));
    } catch (HostException e) {
      if (!succeeded) {
        throw e;
      }
    }
  }
}
