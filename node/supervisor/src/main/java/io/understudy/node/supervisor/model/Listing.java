package io.understudy.node.supervisor.model;

import java.util.List;
import java.util.Set;

/**
 * The containers of a project, apart from jobs that do not run.
 *
 * @param running the ids of all that run and name the project's folder, also another project's
 */
public record Listing(List<Container> containers, Set<String> running) {
  public static final Listing EMPTY = new Listing(List.of(), Set.of());

  /** Those that are that agent's. */
  public List<Container> coveredBy(Declaration declared) {
    return containers.stream().filter(each -> declared.covers(each.service())).toList();
  }
}
