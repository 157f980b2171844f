package io.understudy.node.core.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.Reason;
import java.util.Optional;

/**
 * What a node says of itself and of the cluster when it is probed.
 *
 * @param instance which run of it answered; empty from a version that does not report it
 * @param connected whether coordination answers it; false from a version that does not report it
 * @param gateways those that it runs or knows, one line each
 * @param obstacles why it could not take over each gateway that it neither serves nor is ready for
 */
@Immutable
public record PeerReport(
    Optional<InstanceId> instance,
    String version,
    boolean connected,
    ImmutableList<GatewaySight> gateways,
    ImmutableMap<GatewayId, Reason> obstacles) {

  public Optional<GatewaySight> sight(GatewayId gateway) {
    return gateways.stream().filter(sight -> sight.gateway().equals(gateway)).findFirst();
  }
}
