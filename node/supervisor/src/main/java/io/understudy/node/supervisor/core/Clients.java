package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.api.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The connections.
 *
 * @param pending the requests without an answer
 * @param closing those that are closed once what they have started has ended
 * @param leader the connection that says that this node leads
 * @param knowsRole a daemon has said whether it leads. Until then, the host is its owner's
 * @param deployments by connection, the services that each may stop without replacing them
 */
@RecordBuilder
record Clients(
    List<Pending> pending,
    List<Long> closing,
    Optional<Long> leader,
    boolean knowsRole,
    Map<Long, List<String>> deployments)
    implements ClientsBuilder.With {
  static final Clients NONE = new Clients(List.of(), List.of(), Optional.empty(), false, Map.of());

  /**
   * A request without an answer.
   *
   * @param firstTask the first task that began after it, so that its result is fresh
   * @param awaitsEnd the stop under way answers it
   */
  record Pending(
      long connection, Request request, Duration since, long firstTask, boolean awaitsEnd) {}

  boolean isLeading() {
    return leader.isPresent();
  }

  boolean isDeploying() {
    return !deployments.isEmpty();
  }

  List<String> stoppedByDeployments() {
    return deployments.values().stream().flatMap(List::stream).distinct().toList();
  }
}
