package io.understudy.controller.output;

import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;

/**
 * The commands that an output recommends to an operator.
 *
 * @param named whether they have to name the gateway, because the cluster has several
 */
public record Remedies(boolean named) {
  public static Remedies in(Cluster cluster) {
    return new Remedies(cluster.getGatewaysCount() > 1);
  }

  /** The command in backticks. */
  public String command(String arguments, Gateway gateway) {
    return command(arguments, gateway.getId());
  }

  String command(String arguments, String gateway) {
    return "`understudy " + arguments + (named ? " -g " + gateway : "") + "`";
  }
}
