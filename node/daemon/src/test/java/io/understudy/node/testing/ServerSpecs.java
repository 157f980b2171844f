package io.understudy.node.testing;

import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.curator.test.InstanceSpec;

/**
 * Settings for Curator's ZooKeeper servers. Each start leaves a {@code
 * zookeeper.configuration*.properties} beside the data directory, so that directory is in the
 * build's temporary folder. Curator's default is the system's: the JDK ignores the {@code
 * java.io.tmpdir} that Surefire sets after the start.
 */
public final class ServerSpecs {
  private static final int ANY = -1;

  private ServerSpecs() {}

  /** Free ports, and a new data directory that is removed when the server closes. */
  public static InstanceSpec withTick(int tickMillis) throws IOException {
    Path folder = Files.createDirectories(Path.of(System.getProperty("java.io.tmpdir")));
    Path data = Files.createTempDirectory(folder, "zookeeper-");
    return new InstanceSpec(
        data.toFile(),
        FreePorts.next(),
        FreePorts.next(),
        FreePorts.next(),
        true,
        ANY,
        tickMillis,
        ANY);
  }
}
