package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.GatewayPrograms;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * IB Gateway as IBKR's installer leaves it: {@code jars}, the run time of the installer in {@code
 * .install4j}, and its {@link LauncherOptions}.
 *
 * @param classPath all that the program needs, in the order of names
 * @param version empty if the installation does not tell
 * @param identity differs after each installation, whatever the version
 */
record InstalledGateway(
    Path directory,
    Path java,
    ImmutableList<String> options,
    String classPath,
    String version,
    String identity) {
  private static final String JARS = "jars";

  /** The installer's own folder names the Java that it has installed. */
  private static final ImmutableList<String> JAVA_FILES =
      ImmutableList.of(".install4j/pref_jre.cfg", ".install4j/inst_jre.cfg");

  /**
   * Finds the installation in that directory, or in the one version below it.
   *
   * @param java instead of the one that was installed with it
   * @throws DriverException permanent, if it is not there or not complete
   */
  static InstalledGateway find(Path configured, Optional<Path> java) throws DriverException {
    Path directory = version(configured.toAbsolutePath().normalize());
    checkLauncher(directory);
    try {
      return new InstalledGateway(
          directory,
          java.isPresent() ? java.get() : installedJava(directory),
          LauncherOptions.of(directory),
          classPath(directory),
          LauncherOptions.version(directory),
          directory.toRealPath() + " " + Files.getLastModifiedTime(directory.resolve(JARS)));
    } catch (IOException e) {
      throw DriverException.permanentError(
          "IB Gateway in " + directory + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static Path version(Path configured) throws DriverException {
    ImmutableList<Path> versions = GatewayPrograms.ibGatewayVersions(configured);
    if (versions.size() == 1) {
      return versions.getFirst();
    }
    throw DriverException.permanentError(
        versions.isEmpty()
            ? "IB Gateway is not in "
                + configured
                + " (the directory jars is missing): install IBKR's offline version there or"
                + " correct ib-gateway.program"
            : "Several versions of IB Gateway are in "
                + configured
                + ": name one of them in ib-gateway.program, for example "
                + versions.getLast());
  }

  /**
   * At its daily restart the program starts itself again by its own launcher: without the agent,
   * and logged in. So the launcher must not be there under its name.
   */
  private static void checkLauncher(Path directory) throws DriverException {
    Path launcher = directory.resolve("ibgateway");
    Path aside = directory.resolve("ibgateway.disabled");
    if (!Files.isRegularFile(launcher)) {
      return;
    }
    try {
      Files.move(launcher, aside);
    } catch (IOException e) {
      throw DriverException.permanentError(
          "IB Gateway could start itself again without Understudy: rename its launcher, mv "
              + launcher
              + " "
              + aside,
          e);
    }
  }

  /** Newer installers put Java into the program's directory, and name a place that is gone. */
  private static Path installedJava(Path directory) throws DriverException, IOException {
    Path inside = directory.resolve("jre/bin/java");
    if (Files.isExecutable(inside)) {
      return inside;
    }
    for (String name : JAVA_FILES) {
      Path file = directory.resolve(name);
      if (Files.isRegularFile(file)) {
        Path java = Path.of(Files.readString(file).strip()).resolve("bin/java");
        if (Files.isExecutable(java)) {
          return java;
        }
      }
    }
    throw DriverException.permanentError(
        "The Java that was installed with IB Gateway in "
            + directory
            + " is neither in its folder jre nor where .install4j/pref_jre.cfg says: run the"
            + " installer as root, or name a Java in ib-gateway.java (17 up to version 10.47, then"
            + " 25)");
  }

  private static String classPath(Path directory) throws IOException {
    try (Stream<Path> jars = Files.list(directory.resolve(JARS))) {
      return Stream.concat(
              jars.filter(jar -> jar.toString().endsWith(".jar")).sorted(),
              Stream.of("i4jruntime.jar", ".install4j/i4jruntime.jar")
                  .map(directory::resolve)
                  .filter(Files::isRegularFile)
                  .limit(1))
          .map(Path::toString)
          .collect(Collectors.joining(":"));
    }
  }
}
