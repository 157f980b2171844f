package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.GatewayId;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How the processes that a gateway driver starts are recognised from outside, also by another
 * program and after the daemon has died.
 *
 * @param markers arguments that only they carry, each alone enough
 * @param pidFile holds pid and start time (milliseconds since 1970) of the last gateway program
 * @param port of the gateway's API on loopback
 * @param closing where a program that ends its session by closing says how long it may take after
 *     the daemon has died; empty for one that is killed at once
 * @param runsWhile a file that another program removes once it has ended the gateway
 */
public record GatewayTraces(
    GatewayId gateway,
    ImmutableList<String> markers,
    Path pidFile,
    int port,
    Optional<Path> closing,
    Optional<Path> runsWhile) {
  public GatewayTraces(
      GatewayId gateway,
      ImmutableList<String> markers,
      Path pidFile,
      int port,
      Optional<Path> closing) {
    this(gateway, markers, pidFile, port, closing, Optional.empty());
  }
}
