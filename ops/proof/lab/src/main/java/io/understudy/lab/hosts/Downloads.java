package io.understudy.lab.hosts;

import static java.nio.file.StandardOpenOption.APPEND;

import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** The stand-ins of IBKR's programs, packed as IBKR offers them for download. */
final class Downloads {
  /** Like IBKR's, it writes the folder that it was given into the installation. */
  private static final String INSTALLER =
      """
      #!/bin/sh
      set -e
      mkdir -p "$3"
      tail -n +8 "$0" >"$3/program.zip"
      cd "$3" && unzip -q program.zip && rm program.zip && chmod -R go+rX .
      printf 'name=%s/live\\nscenario=%s/scenario\\n' "$(cat /etc/hostname)" "$3" >>simulator.properties
      exit 0
      """;

  private Downloads() {}

  /**
   * Writes an installer of IB Gateway.
   *
   * @param version such as 10.45
   * @param scenario how the stand-in behaves
   */
  static void installer(HostsWorld world, Path file, String version, String scenario) {
    Path folder = world.folder().resolve("download");
    world.simulates("InstallIbGateway", folder.toString(), "broker=" + HostsWorld.BROKER);
    try {
      Path parameters = folder.resolve(".install4j/i4jparams.conf");
      Files.writeString(
          parameters,
          Files.readString(parameters).replaceFirst("IB Gateway [\\d.]+", "IB Gateway " + version));
      Files.writeString(folder.resolve("scenario"), scenario + "\n");
      zip(folder, file);
      byte[] program = Files.readAllBytes(file);
      Files.write(Files.writeString(file, INSTALLER), program, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  /** Writes a Client Portal Gateway that was built in that year. */
  static void portal(HostsWorld world, Path file, int year) {
    Path folder = world.folder().resolve("download");
    world.simulates("InstallGateway", folder.toString(), "name-file=/etc/hostname");
    var _ =
        PrivateFiles.write(
            folder.resolve("dist/version.txt"),
            "%s Mon, 1 Jan %d 12:00:00 -0500".formatted(("" + year).repeat(10), year));
    zip(folder, file);
  }

  private static void zip(Path folder, Path file) {
    ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
    if (jar.run(System.out, System.err, "-cMf", "" + file, "-C", "" + folder, ".") != 0) {
      throw new LabException("Cannot write " + file);
    }
    PrivateFiles.deleteTree(folder);
  }
}
