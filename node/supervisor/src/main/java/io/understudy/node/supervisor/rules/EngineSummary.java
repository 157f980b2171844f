package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.node.supervisor.api.RunStatus.Activity;
import io.understudy.node.supervisor.api.RunStatus.Condition;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** What an engine that the node has started is doing, as one answer. */
public final class EngineSummary {
  private EngineSummary() {}

  /** Docker shows a container that has ended or is paused as unhealthy. */
  public static RunStatus.Checks checks(List<Container> containers) {
    return new RunStatus.Checks(
        servicesThatAre("healthy", containers),
        servicesThatAre("starting", containers),
        servicesThatAre("unhealthy", containers));
  }

  private static List<String> servicesThatAre(String health, List<Container> containers) {
    List<String> services = new ArrayList<>();
    for (Container each : containers) {
      if (each.health().equals(health)
          && each.status().equals("running")
          && !each.oneOff()
          && !services.contains(each.service())) {
        services.add(each.service());
      }
    }
    Collections.sort(services);
    return List.copyOf(services);
  }

  /**
   * Sums the parts up.
   *
   * @param parts without the services that stay stopped
   * @param excused the services that are down because their owner deploys
   * @param anyStopped its owner has stopped a service
   */
  public static RunStatus of(
      List<Part> parts, Restarts restarts, Collection<String> excused, boolean anyStopped) {
    boolean alive = Part.anyAlive(parts);
    if (!alive
        && !anyStopped
        && Part.any(parts, Part.State.FAILED)
        && !Part.any(parts, Part.State.DOWN)) {
      return RunStatus.of(Activity.FAILED, Part.first(parts, Part.State.FAILED));
    }
    boolean cutOff =
        parts.stream().anyMatch(part -> part.remedy() == Part.Remedy.REPLACE_CONTAINER);
    Activity activity =
        Part.any(parts, Part.State.UP) && !cutOff ? Activity.RUNNING : Activity.STARTING;
    List<Part> blamed = parts.stream().filter(part -> !excused.contains(part.name())).toList();
    String away =
        blamed.stream()
            .filter(Part::isDown)
            .map(restarts::sentenceOf)
            .reduce(Part.first(blamed, Part.State.FAILED), (_, last) -> last);
    if (!away.isEmpty()) {
      return RunStatus.of(activity, Condition.FAILING, away);
    }
    String recent = restarts.lastFailure().orElse(Part.first(blamed, Part.State.RESTARTED));
    if (!recent.isEmpty()) {
      return RunStatus.of(activity, Condition.RECOVERING, recent);
    }
    String missing = Part.first(parts, Part.State.DOWN, Part.State.STARTING, Part.State.STOPPING);
    if (!missing.isEmpty()) {
      return RunStatus.of(Activity.STARTING, missing);
    }
    return RunStatus.of(
        Activity.RUNNING,
        alive || anyStopped
            ? Part.first(parts, Part.State.UP, Part.State.DONE)
            : "all of its jobs are done");
  }
}
