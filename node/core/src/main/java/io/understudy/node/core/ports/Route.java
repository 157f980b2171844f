package io.understudy.node.core.ports;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;

/**
 * Where a standby passes trading clients on to: the relay of the node that serves.
 *
 * <p>A route grants no right. The serving node's own gate decides about every byte, so a route that
 * is out of date leads to a relay that refuses, never past a gate.
 *
 * @param relay host:port as that node has announced it; the relay prefers its own configuration
 */
@Immutable
public record Route(NodeId node, Epoch epoch, String relay) {}
