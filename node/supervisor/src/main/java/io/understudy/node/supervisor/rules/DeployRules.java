package io.understudy.node.supervisor.rules;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import java.util.List;

/**
 * What a deployment does with one agent's services. Like {@code up}, it repeats those that have
 * finished their work, and each job that has failed.
 */
public final class DeployRules {
  /**
   * The services, by what they need.
   *
   * @param created get a container of the new version, which their owner or the node starts
   * @param orphans the new version has no such service
   */
  public record Changes(List<String> started, List<String> created, List<Container> orphans) {}

  private DeployRules() {}

  /** False after a {@code down}, and for a gateway whose start would be a login. */
  public static boolean runs(Declaration agent, List<Container> containers) {
    return agent.isGateway()
        ? containers.stream().anyMatch(Container::isAlive)
        : !containers.isEmpty();
  }

  /**
   * A service that has just ended may have been stopped, and the node restarts it otherwise.
   *
   * @param stopped by their owner, as far as the cluster knows
   */
  public static Changes changes(
      Resolution resolved, List<Container> containers, List<String> stopped) {
    List<String> lasting = resolved.whole().namesOf(service -> service.lasts());
    List<String> created =
        resolved.services().stream()
            .filter(name ->
                stopped.contains(name)
                    || containers.stream()
                        .filter(each -> each.service().equals(name) && !each.isAlive())
                        .anyMatch(each ->
                            lasting.contains(name)
                                || (each.exitCode() != 0 && !isJob(name, resolved.whole()))))
            .toList();
    return new Changes(
        resolved.services().stream().filter(not(created::contains)).toList(),
        created,
        containers.stream()
            .filter(each -> !resolved.whole().names().contains(each.service()))
            .toList());
  }

  private static boolean isJob(String name, Project project) {
    return project.services().stream()
        .anyMatch(each -> each.awaitsEndOf(name) || (each.name().equals(name) && each.runsOnce()));
  }
}
