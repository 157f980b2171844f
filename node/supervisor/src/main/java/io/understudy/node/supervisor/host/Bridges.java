package io.understudy.node.supervisor.host;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.model.Bridge;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import java.nio.file.Path;
import java.util.Optional;

/** Makes and checks the {@link Bridge}. */
public final class Bridges {
  private Bridges() {}

  /** The owner's last start may have made the network, and a bridge cannot be renamed. */
  public static Bridge prepare(Docker docker, Declaration declared, Project project) {
    Optional<Project.Network> found =
        project.bridged(declared.bridge()).filter(not(Project.Network::external));
    if (found.isEmpty()) {
      return Bridge.NONE;
    }
    Project.Network network = found.get();
    boolean other = isOther(docker, declared, network.name());
    if (other && !docker.run("network", "rm", network.name()).succeeded()) {
      return new Bridge(Optional.of(network.name()), true, false);
    }
    // Since 2.31, the owner's `up` and `run` stop all services to replace a network that Compose
    // has
    // made with other options. They leave one alone that lacks its digest.
    if (project.modern() && network.isPlain() && !exists(declared)) {
      docker.run(
          "network",
          "create",
          "--opt",
          Project.BRIDGE_OPTION + "=" + declared.bridge(),
          "--label",
          Container.LABEL + "project=" + project.name(),
          "--label",
          Container.LABEL + "network=" + network.key(),
          network.name());
    }
    return new Bridge(Optional.of(network.name()), false, other);
  }

  private static boolean exists(Declaration declared) {
    return Path.of("/sys/class/net", declared.bridge()).toFile().exists();
  }

  /** Whether that network exists, and is not the bridge. */
  public static boolean isOther(Docker docker, Declaration declared, String network) {
    return docker.isBridge(network, declared.bridge()).equals(Optional.of(false));
  }

  /** The same, but Docker is asked only if the bridge is missing. */
  public static boolean isLost(Docker docker, Declaration declared, String network) {
    return !exists(declared) && isOther(docker, declared, network);
  }
}
