package io.understudy.node.driver.external;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.GatewayId;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.Tool;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The driver's settings.
 *
 * @param marker exists until the agent has seen the gateway's end
 * @param unadopted exists while the gateway runs as its owner started it
 * @param account that must be among those of the login; empty if any will do
 * @param upstream shows whether IBKR is away
 * @param unattended its tool logs in without a person
 * @param install how long its container may run without IB Gateway
 * @param login from the start of the gateway until its API names the accounts
 * @param usualRestart how long a restart that needs no tap may take
 * @param restart how long the API of a gateway that was logged in may be silent
 * @param fence how long before the lease's end the gateway must begin to stop
 * @param reportsProject no engine's agent reports the digests of the owner's project
 */
public record ExternalSettings(
    GatewayId gateway,
    Path socket,
    Path marker,
    Path unadopted,
    InetSocketAddress api,
    Mode mode,
    boolean readOnly,
    Optional<String> account,
    URI upstream,
    Tool tool,
    boolean unattended,
    Duration install,
    Duration login,
    Duration usualRestart,
    Duration restart,
    Duration fence,
    boolean reportsProject,
    ImmutableList<MaintenanceWindow> maintenance) {
  /** The slowest one in users' reports took 79 s. */
  private static final Duration USUAL_RESTART = Duration.ofSeconds(90);

  public static ExternalSettings of(GatewayConfig gateway) {
    return new ExternalSettings(
        gateway.id(),
        gateway.path(GatewayKeys.EXTERNAL_SOCKET),
        gateway.path(GatewayKeys.EXTERNAL_MARKER),
        gateway.unadopted(),
        new InetSocketAddress(gateway.get(GatewayKeys.EXTERNAL_ADDRESS), gateway.programPort()),
        gateway.get(GatewayKeys.MODE),
        gateway.get(GatewayKeys.EXTERNAL_READ_ONLY),
        gateway.find(GatewayKeys.EXTERNAL_ACCOUNT),
        gateway.get(GatewayKeys.EXTERNAL_UPSTREAM),
        gateway.get(GatewayKeys.EXTERNAL_TOOL),
        gateway.get(GatewayKeys.EXTERNAL_UNATTENDED),
        gateway.get(GatewayKeys.EXTERNAL_INSTALL_TIMEOUT),
        gateway.get(GatewayKeys.LOGIN_TIMEOUT),
        USUAL_RESTART,
        gateway.get(GatewayKeys.START_TIMEOUT),
        gateway.get(GatewayKeys.FENCE_TIMEOUT),
        gateway.engine().isEmpty(),
        gateway.cellSettings().maintenance());
  }
}
