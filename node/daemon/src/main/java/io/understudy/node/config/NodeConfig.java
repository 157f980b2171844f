package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/**
 * The configuration of one node.
 *
 * @param cluster the cluster's name; coordination data lives under it
 * @param stateDirectory absolute; private to the daemon's user
 * @param tunnelSocket where root's part of the host answers what concerns the tunnels; empty: there
 *     is none
 * @param supervision who starts the daemon again when it is killed
 * @param page the status page; empty: there is none
 * @param monitoringFile the {@link MonitoringFile}, which may come and go
 * @param gateways by id, in the order of the file; at least one
 * @param remarks possible mistakes in usable files; one sentence each
 * @param effective every key with the value in effect, as {@link #describe} prints it
 */
@Immutable
@SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
public record NodeConfig(
    String cluster,
    NodeId node,
    Optional<String> publicAddress,
    Path stateDirectory,
    Optional<Path> tunnelSocket,
    Supervision supervision,
    CoordinationConfig coordination,
    LeaseTimings lease,
    ApiConfig api,
    HttpConfig http,
    LogConfig log,
    Optional<PageConfig> page,
    Path monitoringFile,
    ImmutableMap<GatewayId, GatewayConfig> gateways,
    ImmutableList<String> remarks,
    ImmutableMap<String, String> effective) {

  /**
   * Reads and checks a configuration file, with all files that it names. Changes nothing.
   *
   * @param totp tries the secrets for one-time codes
   * @throws ConfigException with every problem at once
   */
  public static NodeConfig load(Path file, TotpCheck totp) throws ConfigException {
    return NodeConfigReader.load(file, totp, Clock.systemUTC());
  }

  /** Whether the file can be read, and names servers without {@code coordination.alone}. */
  public static boolean allowsOtherNodes(Path file) {
    return NodeConfigReader.allowsOtherNodes(file);
  }

  /**
   * One sentence for each gateway whose program is not where the file says. The daemon starts
   * nevertheless, because the other gateways do not need it.
   */
  public ImmutableMap<GatewayId, String> missingPrograms() {
    ImmutableMap.Builder<GatewayId, String> missing = ImmutableMap.builder();
    gateways.forEach((id, gateway) ->
        GatewayPrograms.missing(gateway).ifPresent(sentence -> missing.put(id, sentence)));
    return missing.buildOrThrow();
  }

  /**
   * The values in effect, one {@code key=value} a line; secrets appear as the name of their file.
   */
  public ImmutableList<String> describe() {
    return effective.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(ImmutableList.toImmutableList());
  }
}
