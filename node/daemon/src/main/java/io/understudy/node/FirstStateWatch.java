package io.understudy.node;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.engine.CopierState;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.EngineState;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.Watched;
import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports once that an engine has got its first state. The configuration must say so, and the
 * copier must answer, because the installer starts that after it has written all other files.
 */
final class FirstStateWatch implements Watched {
  private static final Logger log = LoggerFactory.getLogger(FirstStateWatch.class);

  private final Reloaded<ImmutableList<GatewayConfig>> installed;
  private final Set<GatewayId> withoutState;
  private final BiConsumer<GatewayConfig, EngineState> onState;

  FirstStateWatch(
      Path file, Set<GatewayId> withoutState, BiConsumer<GatewayConfig, EngineState> onState)
      throws DriverException {
    this.installed = Reloaded.of("configuration", ImmutableList.of(file), () -> gatewaysIn(file));
    this.withoutState = new HashSet<>(withoutState);
    this.onState = onState;
  }

  /** A file that this daemon cannot use waits for a restart, as during an upgrade. */
  private static ImmutableList<GatewayConfig> gatewaysIn(Path file) {
    try {
      return NodeConfig.load(file, TotpVerify::remark).gateways().values().asList();
    } catch (ConfigException _) {
      return ImmutableList.of();
    }
  }

  @Override
  public ImmutableList<Path> files() {
    return installed.files();
  }

  @Override
  public void check(Instant now) {
    installed.check(now);
    for (GatewayConfig gateway : installed.current()) {
      if (withoutState.contains(gateway.id())) {
        CopierState.of(gateway).ifPresent(copier -> tryCopier(gateway, copier));
      }
    }
  }

  private void tryCopier(GatewayConfig gateway, EngineState copier) {
    try {
      var _ = copier.observe();
    } catch (DriverException _) {
      copier.close();
      return;
    }
    withoutState.remove(gateway.id());
    log.info("Found the engine's first state gateway={}", gateway.id());
    onState.accept(gateway, copier);
  }
}
