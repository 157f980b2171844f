package io.understudy.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.jar.JarOutputStream;

/**
 * Lays the stand-in of IB Gateway out as the offline installer of the real program does.
 *
 * <p>{@code InstallIbGateway DIR broker=http://HOST:PORT [NAME=VALUE ...]}: the values are options
 * of the stand-in and are written to {@code DIR/simulator.properties}.
 */
public final class InstallIbGateway {
  private static final String VM_OPTIONS =
      """
      # One option a line.
      -Xmx192m
      -XX:+UseSerialGC
      -XX:TieredStopAtLevel=1
      -DproductName=IB Gateway
      """;

  /** Since version 10.48, the program cannot read its own settings without the limits for XML. */
  private static final String PARAMETERS =
      """
      <?xml version="1.0" encoding="UTF-8"?>
      <config>
        <general applicationName="IB Gateway 10.45" applicationVersion="(.1g) 20260401 10:00:00" />
        <variables>
          <variable name="javaOptions" value="--enable-native-access=ALL-UNNAMED \
      -Djdk.xml.elementAttributeLimit=10000 -Djdk.xml.maxGeneralEntitySizeLimit=0 \
      -Djdk.xml.totalEntitySizeLimit=0 -DjxBrowserKey=STAND-IN" />
        </variables>
      </config>
      """;

  /** As the real launcher, it takes the settings directory from a system property. */
  private static final String LAUNCHER =
      """
      #!/bin/sh
      # Starts the program: ibgateway [-J-DjtsConfigDir=SETTINGS] ...
      directory=$(cd "$(dirname "$0")" && pwd)
      settings=$directory
      for argument; do
        case $argument in
          -J-DjtsConfigDir=*) settings=${argument#-J-DjtsConfigDir=} ;;
        esac
      done
      exec "$(cat "$directory/.install4j/inst_jre.cfg")/bin/java" \\
        $(sed -n 's/.*name="javaOptions" value="\\([^"]*\\)".*/\\1/p' "$directory/.install4j/i4jparams.conf") \\
        $(grep '^-X' "$directory/ibgateway.vmoptions") $INSTALL4J_ADD_VM_PARAMS \\
        -DjtsConfigDir="$settings" -cp "$directory/jars/*:$directory/.install4j/i4jruntime.jar" \\
        ibgateway.GWClient "$settings"
      """;

  private InstallIbGateway() {}

  public static void main(String[] arguments) {
    if (arguments.length == 0) {
      System.err.println("usage: InstallIbGateway DIR broker=http://HOST:PORT [NAME=VALUE ...]");
      System.exit(2);
    }
    try {
      install(Path.of(arguments[0]), List.of(arguments).subList(1, arguments.length));
    } catch (IOException e) {
      System.err.println("cannot install into " + arguments[0] + ": " + e.getMessage());
      System.exit(1);
    }
  }

  /** Installs into the directory, which is created if need be; existing files are replaced. */
  public static void install(Path directory, List<String> options) throws IOException {
    Path jars = Files.createDirectories(directory.resolve("jars"));
    Path install4j = Files.createDirectories(directory.resolve(".install4j"));
    InstallGateway.copyProgram(jars.resolve("twslaunch-1045.jar"), jars);
    new JarOutputStream(Files.newOutputStream(install4j.resolve("i4jruntime.jar"))).close();
    String runtime = System.getProperty("java.home") + "\n";
    Files.writeString(install4j.resolve("inst_jre.cfg"), runtime);
    Files.writeString(install4j.resolve("pref_jre.cfg"), runtime);
    Files.writeString(install4j.resolve("i4jparams.conf"), PARAMETERS);
    Files.writeString(directory.resolve("ibgateway.vmoptions"), VM_OPTIONS);
    Path launcher = directory.resolve("ibgateway");
    Files.writeString(launcher, LAUNCHER);
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.write(directory.resolve("simulator.properties"), options);
  }
}
