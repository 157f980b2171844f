package io.understudy.node.input;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.GatewayPrograms;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks what a configuration refers to and a daemon can start without: gateway programs and files
 * of positions. The rest is checked when the configuration is read.
 */
public final class InputCheck {
  /** A block: a smaller file may fit into its folder's entry on a full disk. */
  private static final int TRIAL_BYTES = 4096;

  private InputCheck() {}

  /**
   * Something that cannot be used.
   *
   * @param awaited it does not exist yet, which is normal before the trading engine has run
   */
  public record Finding(UnusableInput input, boolean awaited) {}

  public static ImmutableList<Finding> of(NodeConfig config) {
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    programs(config).forEach(input -> findings.add(new Finding(input, /* awaited= */ false)));
    for (GatewayConfig gateway : config.gateways().values()) {
      PositionSources.check(gateway.id(), gateway.positions().source()).ifPresent(findings::add);
    }
    return findings.build();
  }

  /** The gateway programs that are missing. */
  public static ImmutableList<UnusableInput> programs(NodeConfig config) {
    ImmutableList.Builder<UnusableInput> missing = ImmutableList.builder();
    config
        .missingPrograms()
        .forEach((gateway, sentence) -> missing.add(new UnusableInput(gateway, sentence)));
    return missing.build();
  }

  /**
   * For a standby's trial: fails if the gateway's program is missing, or its relay's port taken.
   */
  public static void require(GatewayConfig gateway, BooleanSupplier relayListens)
      throws DriverException {
    Optional<String> problem =
        GatewayPrograms.missing(gateway)
            .or(() -> RelayPorts.taken(gateway, relayListens).map(UnusableInput::sentence));
    if (problem.isPresent()) {
      throw DriverException.permanentError(problem.get());
    }
  }

  /** For a standby's trial: a takeover writes its program's files, and a halt, to this disk. */
  public static void requireWritable(Path stateDirectory, GatewayId gateway)
      throws DriverException {
    try {
      Files.delete(Files.write(stateDirectory.resolve("trial-" + gateway), new byte[TRIAL_BYTES]));
    } catch (IOException e) {
      throw DriverException.transientError(
          "no file can be written in %s (%s): make room on that disk, or repair it"
              .formatted(stateDirectory, e.getMessage()),
          e);
    }
  }
}
