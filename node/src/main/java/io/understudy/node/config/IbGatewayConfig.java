package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.config.GatewayConfig.Mode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * IBKR's desktop program IB Gateway and the display that it runs on.
 *
 * @param program the directory of the program, or the one above its only version
 * @param java the java that runs it; empty for the one that was installed with it
 * @param javaOptions for that java, after those of the installation
 * @param listenPort its API port on this machine
 * @param readOnly whether the API refuses orders
 * @param restartTime of the daily restart, by the program's clock
 * @param account that must be among those of the login; empty if any will do
 * @param device the second factor to choose where the program offers several; empty for the usual
 *     name of the configured kind
 * @param display the X server without a screen
 * @param nodeAddresses by node, the address or host name from which IBKR sees it; may be empty
 * @param clock an address of IBKR's whose answers carry the time
 */
@Immutable
@SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
public record IbGatewayConfig(
    Path program,
    Optional<Path> java,
    ImmutableList<String> javaOptions,
    int listenPort,
    boolean readOnly,
    LocalTime restartTime,
    Optional<String> account,
    Optional<String> device,
    Path display,
    ImmutableMap<String, String> nodeAddresses,
    URI clock)
    implements ProgramConfig {
  static final Path DISPLAY_DEFAULT = Path.of("/usr/bin/Xvfb");

  /** What the directory of a version holds. */
  private static final String JARS = "jars";

  /** The port that the program has without any setting. */
  public static int standardPort(Mode mode) {
    return switch (mode) {
      case LIVE -> 4001;
      case PAPER -> 4002;
    };
  }

  /**
   * Every version of the program in that directory: itself, or those below it, where IBKR's
   * installer puts each into a directory of its own.
   */
  public static ImmutableList<Path> versions(Path program) {
    if (Files.isDirectory(program.resolve(JARS))) {
      return ImmutableList.of(program);
    }
    return Stream.of(program, program.resolve("ibgateway"))
        .flatMap(IbGatewayConfig::below)
        .filter(directory -> Files.isDirectory(directory.resolve(JARS)))
        // Another name of a version beside it.
        .filter(directory -> !Files.isSymbolicLink(directory))
        .collect(ImmutableList.toImmutableList());
  }

  private static Stream<Path> below(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList().stream();
    } catch (IOException _) {
      // It is not there, and so are no versions.
      return Stream.empty();
    }
  }
}
