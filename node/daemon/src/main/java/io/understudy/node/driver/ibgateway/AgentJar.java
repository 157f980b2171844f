package io.understudy.node.driver.ibgateway;

import com.google.common.base.Splitter;
import io.understudy.node.spi.DriverException;
import java.io.File;
import java.nio.file.Path;

/** Finds the agent's jar among the daemon's installed libraries. */
final class AgentJar {
  private static final String NAME = "understudy-gateway-agent";

  private AgentJar() {}

  static Path installed() throws DriverException {
    return Splitter.on(File.pathSeparatorChar)
        .splitToStream(System.getProperty("java.class.path", ""))
        .map(Path::of)
        .filter(entry -> String.valueOf(entry.getFileName()).matches(NAME + ".*\\.jar"))
        .findFirst()
        .map(Path::toAbsolutePath)
        .orElseThrow(() ->
            DriverException.permanentError(
                "The library "
                    + NAME
                    + " is not installed with the daemon: reinstall the node's package"));
  }
}
