package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Where IBKR's programs are, in the directories that the configuration names. */
public final class GatewayPrograms {
  /** The file of the Client Portal Gateway that a node starts, below its directory. */
  public static final String PORTAL_JAR = "dist/ibgroup.web.core.iblink.router.clientportal.gw.jar";

  /** What the directory of a version of IB Gateway holds. */
  private static final String JARS = "jars";

  private GatewayPrograms() {}

  /** A sentence if the gateway's program is not in its directory. */
  public static Optional<String> missing(GatewayConfig gateway) {
    return switch (gateway.driver()) {
      case CLIENT_PORTAL ->
          Files.isRegularFile(gateway.path(GatewayKeys.PORTAL_PROGRAM).resolve(PORTAL_JAR))
              ? Optional.empty()
              : holdsNo(gateway, GatewayKeys.PORTAL_PROGRAM, "gateway program", PORTAL_JAR);
      case IB_GATEWAY ->
          ibGatewayVersions(gateway.path(GatewayKeys.IB_PROGRAM)).isEmpty()
              ? holdsNo(gateway, GatewayKeys.IB_PROGRAM, "IB Gateway", JARS)
              : Optional.empty();
      case WEB_API, EXTERNAL -> Optional.empty();
    };
  }

  private static Optional<String> holdsNo(
      GatewayConfig gateway, Key<String> key, String program, String part) {
    return Optional.of(
        "gateways.%s.%s: %s holds no %s (expected: the directory with %s)"
            .formatted(gateway.id(), key.path(), gateway.get(key), program, part));
  }

  /**
   * Every version of IB Gateway in that directory: itself, or those below it, where IBKR's
   * installer puts each into a directory of its own.
   */
  public static ImmutableList<Path> ibGatewayVersions(Path program) {
    if (Files.isDirectory(program.resolve(JARS))) {
      return ImmutableList.of(program);
    }
    return Stream.of(program, program.resolve("ibgateway"))
        .flatMap(GatewayPrograms::below)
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
