package io.understudy.node.supervisor.installed;

import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.Material;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.render.Bundle;
import io.understudy.bundle.render.RenderedFile;
import io.understudy.bundle.render.Renderer;
import io.understudy.settings.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files of a node's bundle that belong to the supervisor, rendered from a cluster file. */
final class SupervisorFiles {
  /** Its launcher and declarations, its units, and its drop-ins for the owner's units. */
  private static final Pattern TARGETS =
      Pattern.compile(
          "/etc/understudy/engine-.*"
              + "|/etc/systemd/system/understudy-(engine|override)-.*"
              + "|/etc/systemd/system/(?!nftables\\.).*\\.d/understudy\\.conf");

  /** Keys take time to make, and none of these files has one, so all tests share them. */
  private static @Nullable Material material;

  private SupervisorFiles() {}

  /**
   * Those of the primary.
   *
   * @param scratch gets the cluster file, and the first time an authority
   * @param keys of the gateway {@code live}
   */
  static List<RenderedFile> render(Path scratch, String keys, Duration sessionTimeout)
      throws IOException {
    Path file = scratch.resolve("cluster.yaml");
    Files.writeString(
        file,
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        timings: {session-timeout: %dms}
        hosts:
          alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
          beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
          gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
        gateways:
          live: {mode: live, relay-port: 4001, %s}
        operators:
          anna: {role: operator, host: alpha}
        """
            .formatted(sessionTimeout.toMillis(), keys));
    ClusterFile cluster;
    try {
      cluster = ClusterFile.load(file);
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
    Bundle primary = Renderer.render(cluster, materialOf(cluster, scratch), "").getFirst();
    return primary.files().stream()
        .filter(each -> TARGETS.matcher(each.target()).matches())
        .toList();
  }

  private static synchronized Material materialOf(ClusterFile cluster, Path scratch) {
    if (material == null) {
      try (Authority authority =
          Authority.create(scratch.resolve("authority"), cluster.name(), InstantSource.system())) {
        material = authority.material(cluster);
      }
    }
    return material;
  }
}
