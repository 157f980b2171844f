package io.understudy.controller.verb.cluster;

import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.controller.client.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** For verbs that work on the host that they run on. */
public final class HostFileOption {
  @Option(
      names = "--host-file",
      paramLabel = "FILE",
      defaultValue = HostManifest.TARGET,
      description = "What the host should be (default: " + HostManifest.TARGET + ").")
  private Path hostFile = Path.of(HostManifest.TARGET);

  public HostManifest manifest() {
    try {
      return ManifestJson.read(Files.readString(hostFile));
    } catch (NoSuchFileException _) {
      throw Failure.usage(
          "This is not a host of a cluster: "
              + hostFile
              + " does not exist (install it with `understudy cluster apply` or `setup` first).");
    } catch (IOException e) {
      throw Failure.usage(hostFile + " cannot be read: " + e.getMessage() + ".");
    } catch (IllegalArgumentException e) {
      throw Failure.usage(
          hostFile
              + " is not a valid host manifest: "
              + e.getMessage()
              + " (run `understudy cluster apply` with an understudy of the same version).");
    }
  }
}
