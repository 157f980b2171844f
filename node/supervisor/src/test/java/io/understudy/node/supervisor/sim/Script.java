package io.understudy.node.supervisor.sim;

import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.Decision;
import io.understudy.node.supervisor.core.Effect;
import io.understudy.node.supervisor.core.Installation;
import io.understudy.node.supervisor.core.Now;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.ResultSnapshotBuilder;
import io.understudy.node.supervisor.core.RunDecider;
import io.understudy.node.supervisor.core.RunRecord;
import io.understudy.node.supervisor.core.RunState;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Listing;
import io.understudy.node.supervisor.model.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the decider one observation after the other, in an order that chance seldom finds. */
final class Script {
  /** Longer than the pause before the next poll. */
  private static final long STEP = 200;

  final List<Box> boxes = new ArrayList<>();
  final List<Answer> answers = new ArrayList<>();
  final Scenario scenario;
  RunRecord files = SupervisorUnit.NO_FILES;
  long time = 1_000;

  private final Installation installation;
  private final List<Effect.Begin> begun = new ArrayList<>();
  private RunState state;

  Script(boolean isGateway, boolean hasUnits) {
    scenario = new Scenario(1, isGateway, hasUnits, false, false, List.of());
    installation = new Installation(scenario.declared(), false, false);
    state = RunState.restore(installation, files, now());
    observe(new Observation.StreamChanged(1));
  }

  /** A container that starts now. */
  Box run(String service) {
    Box box = create(service);
    box.pid = 100L * boxes.size();
    box.startedAt = time;
    return box;
  }

  Box create(String service) {
    Box box = new Box(service + time, service, false, time);
    boxes.add(box);
    return box;
  }

  void ask(long connection, Request request) {
    observe(new Observation.Requested(connection, request, Optional.of(installation)));
  }

  void report(String action, Box box) {
    DockerEvent event = new DockerEvent("container", action, box.id, box.labels(), now().wall());
    observe(new Observation.EventSeen(event));
  }

  /** The last probe shows the containers as they are, and these units. */
  void probe(Part... units) {
    Listing listing =
        new Listing(
            boxes.stream().map(Box::inspected).toList(),
            boxes.stream().filter(Box::runs).map(box -> box.id).collect(toSet()));
    finish(
        Task.Probe.class,
        ResultSnapshotBuilder.builder()
            .isRecorded(true)
            .isSettled(true)
            .listing(listing)
            .commands(List.of())
            .networks(Optional.empty())
            .units(List.of(units))
            .unitEnds(List.of())
            .startedAgain(List.of())
            .build());
  }

  /** The last task of that kind. */
  void finish(Class<? extends Task> kind, Result result) {
    observe(new Observation.Finished(numberOfLast(kind), result));
    pass(STEP);
  }

  void pass(long millis) {
    time += millis;
    observe(new Observation.Woken());
  }

  long numberOfLast(Class<? extends Task> kind) {
    return begun.stream().filter(each -> kind.isInstance(each.task())).toList().getLast().number();
  }

  /** All tasks of that kind that have begun. */
  <T extends Task> List<T> tasks(Class<T> kind) {
    return begun.stream().map(Effect.Begin::task).filter(kind::isInstance).map(kind::cast).toList();
  }

  void observe(Observation observation) {
    Decision decision = RunDecider.decide(state, observation, now());
    state = decision.state();
    for (Effect effect : decision.effects()) {
      switch (effect) {
        case Effect.Begin begin -> begun.add(begin);
        case Effect.Reply reply -> answers.add(reply.answer());
        case Effect.Save save -> files = save.next();
        default -> {}
      }
    }
    if (decision.effects().stream().anyMatch(Effect.Save.class::isInstance)) {
      observe(new Observation.Saved(true));
    }
  }

  private Now now() {
    return new Now(Duration.ofMillis(time), World.wall(time));
  }
}
