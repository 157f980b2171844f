package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.util.List;

/**
 * What the node remembers of a project that it has started, without its secrets.
 *
 * @param services those that a start brings up
 * @param once those with {@code restart: "no"}
 * @param lasting those that must never end
 * @param networks those that {@code down} removes
 */
public record Plan(
    List<String> services, List<String> once, List<String> lasting, List<String> networks) {
  public static Plan of(Resolution resolved) {
    Project project = resolved.project();
    return new Plan(
        resolved.services(),
        project.namesOf(Service::runsOnce),
        project.namesOf(Service::lasts),
        project.networks().stream()
            .filter(not(Project.Network::external))
            .map(Project.Network::name)
            .toList());
  }

  /**
   * Follows the owner's files. A service that they add counts only once its owner has made a
   * container for it: an edit is no deployment.
   */
  public Plan following(Plan files, List<Container> containers) {
    List<String> deployed =
        files.services.stream()
            .filter(name ->
                services.contains(name)
                    || containers.stream()
                        .anyMatch(each -> !each.oneOff() && each.service().equals(name)))
            .toList();
    return new Plan(deployed, files.once, files.lasting, files.networks);
  }
}
