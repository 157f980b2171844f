package io.understudy.simulator.desktop;

import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;

/**
 * What the stand-in can be told and the real program cannot. Each option is the system property
 * {@code simulator.gateway.NAME}, or a line {@code NAME=value} of {@code simulator.properties} in
 * the settings directory or in the program's directory.
 *
 * @param broker where the simulated IBKR listens
 * @param name how the program calls itself to the broker; the settings directory if not given
 * @param address from where IBKR sees it come
 * @param apiPort the API's port until the configuration dialog sets another one
 * @param apiVersion the highest server version of the API
 * @param scenario what the windows do, see {@link Scenario}
 */
record DesktopOptions(
    URI broker,
    String name,
    String address,
    OptionalInt apiPort,
    int apiVersion,
    Optional<Path> scenario) {

  static DesktopOptions read(Path programDirectory, Path settingsDirectory) throws IOException {
    Properties properties = new Properties();
    for (Path folder : List.of(programDirectory, settingsDirectory)) {
      Path file = folder.resolve("simulator.properties");
      if (Files.isRegularFile(file)) {
        try (Reader reader = Files.newBufferedReader(file)) {
          properties.load(reader);
        }
      }
    }
    return new DesktopOptions(
        URI.create(
            value(properties, "broker")
                .orElseThrow(() ->
                    new IOException("simulator.properties: broker=http://HOST:PORT is missing"))),
        value(properties, "name").orElse(settingsDirectory.toString()),
        value(properties, "address").orElse("127.0.0.1"),
        value(properties, "api-port")
            .map(Integer::valueOf)
            .map(OptionalInt::of)
            .orElse(OptionalInt.empty()),
        value(properties, "api-version").map(Integer::valueOf).orElse(200),
        value(properties, "scenario").map(Path::of));
  }

  private static Optional<String> value(Properties properties, String name) {
    return Optional.ofNullable(
        System.getProperty("simulator.gateway." + name, properties.getProperty(name)));
  }
}
