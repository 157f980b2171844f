package io.understudy.bundle.foreign;

import io.understudy.settings.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names what may restart a kept gateway behind the node's back. */
final class Restarters {
  private Restarters() {}

  static void check(KeptProject kept, Map<String, String> checks) throws ConfigException {
    String remedy =
        "The node watches %s itself, and may count such a restart as a failed login: remove that tool, or exclude the gateway from it. To restart it by hand, use `understudy logout` and `understudy login`"
            .formatted(kept.gateway);
    for (Map.Entry<String, ComposeService> service : kept.engine().entrySet()) {
      boolean mayRestart =
          service.getValue().mayTrade()
              && service.getValue().volumes().stream()
                  .anyMatch(mount -> mount.source().text().endsWith("/docker.sock"));
      habit(service.getValue().image())
          .or(() ->
              Optional.of("has Docker's socket, so it may restart containers")
                  .filter(_ -> mayRestart))
          .ifPresent(habit -> checks.put("restarts by " + service.getKey(), habit + ". " + remedy));
    }
    // Both tools watch the containers of all projects.
    for (DockerContainer container : kept.containers.orElse(List.of())) {
      if (container.runs() && !kept.own.contains(container)) {
        habit(container.image())
            .ifPresent(
                habit -> checks.put("restarts by " + container.name(), habit + ". " + remedy));
      }
    }
  }

  private static Optional<String> habit(String image) {
    if (image.contains("autoheal")) {
      return Optional.of("autoheal restarts containers that are unhealthy");
    }
    return Optional.of("watchtower replaces containers whose image has a new version")
        .filter(_ -> image.contains("watchtower"));
  }
}
