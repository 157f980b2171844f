package io.understudy.node.status;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.loop.NodeStatus;

/**
 * Commands as an operator types them for one gateway.
 *
 * @param named whether they have to name it, because there are others
 */
@Immutable
public record GatewayCommands(GatewayId gateway, boolean named) {
  public static GatewayCommands of(GatewayId gateway, NodeStatus status) {
    return new GatewayCommands(gateway, status.gateways().size() > 1);
  }

  /** The command in backticks, which the page shows as code. */
  public String command(String arguments) {
    return "`understudy " + arguments + (named ? " -g " + gateway : "") + "`";
  }
}
