package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the node remembers of a project that it has started, without its secrets.
 *
 * @param services those that a start brings up
 * @param once those with {@code restart: "no"}
 * @param lasting those that must never end
 * @param networks those that {@code down} removes
 * @param dependencies the {@code depends_on} of each service
 */
public record Plan(
    List<String> services,
    List<String> once,
    List<String> lasting,
    List<String> networks,
    Map<String, List<String>> dependencies) {
  public static Plan of(Resolution resolved) {
    Project project = resolved.project();
    return new Plan(
        resolved.services(),
        project.namesOf(Service::runsOnce),
        project.namesOf(Service::lasts),
        project.networks().stream()
            .filter(not(Project.Network::external))
            .map(Project.Network::name)
            .toList(),
        project.services().stream()
            .collect(Collectors.toUnmodifiableMap(Service::name, Service::dependencies)));
  }

  public Plan withServices(List<String> others) {
    return new Plan(others, once, lasting, networks, dependencies);
  }

  /**
   * Follows the owner's files. A service that they add counts only once its owner has made a
   * container for it: an edit is no deployment.
   */
  public Plan following(Plan files, List<Container> containers) {
    return files.withServices(
        files.services.stream()
            .filter(name ->
                services.contains(name) || containers.stream().anyMatch(each -> each.isOf(name)))
            .toList());
  }

  /**
   * That service, and all that it waits for, directly or through others.
   *
   * @param isLeftOut a dependency that does not count, nor does what only it waits for
   */
  public List<String> withDependencies(String service, Predicate<String> isLeftOut) {
    List<String> found = new ArrayList<>(List.of(service));
    for (int at = 0; at < found.size(); at++) {
      dependencies.getOrDefault(found.get(at), List.of()).stream()
          .filter(name -> services.contains(name) && !found.contains(name) && !isLeftOut.test(name))
          .toList()
          .forEach(found::add);
    }
    return List.copyOf(found);
  }
}
