package io.understudy.node.supervisor.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * One line of Docker's events.
 *
 * @param labels of a container
 */
public record DockerEvent(
    String type, String action, String id, Map<String, String> labels, Instant at) {
  /** Without {@code exec_…} of each health check. Only a new result is a {@code health_status}. */
  public static final List<String> FOLLOWED =
      Words.of(
          "create start kill stop die restart pause unpause rename update destroy health_status"
              + " tag untag delete pull load import");

  public static DockerEvent parse(Json line) {
    return new DockerEvent(
        line.get("Type").text(),
        line.get("Action").text(),
        line.get("Actor", "ID").text(),
        Container.labelsOf(line.get("Actor", "Attributes")),
        Instant.EPOCH.plusNanos(line.get("timeNano").number()));
  }

  public boolean is(String wanted) {
    return action.equals(wanted);
  }

  public String service() {
    return labels.getOrDefault(Container.LABEL + "service", "");
  }

  public Container.Kind kind() {
    return Container.Kind.of(labels);
  }
}
