package io.understudy.node.status;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.loop.NodeStatus;

/**
 * Commands as an operator types them for one gateway.
 *
 * @param named whether they have to name it, because there are others
 * @param external whether the driver refuses the commands for the gateway's program
 */
@Immutable
public record GatewayCommands(GatewayId gateway, boolean named, boolean external) {
  public static GatewayCommands of(GatewayId gateway, NodeStatus status) {
    return new GatewayCommands(
        gateway, status.gateways().size() > 1, status.installation().isExternal(gateway));
  }

  /** The command in backticks, which the page shows as code. */
  public String command(String arguments) {
    return "`understudy " + arguments + (named ? " -g " + gateway : "") + "`";
  }

  /** Where an operator sees the windows of IB Gateway. */
  String screen() {
    return external
        ? "your gateway's own VNC"
        : "`understudy gateway view " + gateway + " --reason TEXT`";
  }
}
