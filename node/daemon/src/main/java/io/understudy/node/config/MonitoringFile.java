package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Document;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import io.understudy.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where Prometheus and Alertmanager of each node listen. It is a file of its own and is read at
 * each use, so that a first channel for alerts costs no restart of the daemon.
 */
public final class MonitoringFile {
  /** It is next to the node's configuration. */
  static final String NAME = "monitoring.yaml";

  /** The addresses on one node. */
  @Immutable
  public record Programs(NodeId node, HostAndPort prometheus, HostAndPort alertmanager) {}

  private MonitoringFile() {}

  /** Empty without the file. */
  public static ImmutableList<Programs> read(Path file) throws DriverException {
    if (!Files.exists(file)) {
      return ImmutableList.of();
    }
    try {
      Document document = new Document(SettingsFile.text(file, "install the bundle again"));
      ImmutableList<Programs> nodes =
          document.readable()
              ? document.root().sections("nodes").stream()
                  .map(MonitoringFile::programs)
                  .collect(ImmutableList.toImmutableList())
              : ImmutableList.of();
      ImmutableList<ConfigException.Problem> problems = document.problems();
      if (!problems.isEmpty()) {
        throw new ConfigException(file.toString(), problems);
      }
      return nodes;
    } catch (ConfigException e) {
      throw DriverException.permanentError(file + ": " + e.problems().getFirst(), e);
    }
  }

  private static Programs programs(Section section) {
    return new Programs(
        new NodeId(section.required("node", Format.NAME)),
        section.required("prometheus", Format.ADDRESS),
        section.required("alertmanager", Format.ADDRESS));
  }
}
