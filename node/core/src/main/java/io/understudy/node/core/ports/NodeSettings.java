package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The identity and settings of this node; fixed while the process runs.
 *
 * @param pageAddress host:port of its status page, if it has one
 * @param alone the cluster is configured with this node and one voter, and nothing else
 * @param addressSince earlier logins of this node came from another machine or address
 */
@Immutable
public record NodeSettings(
    NodeId self,
    InstanceId instance,
    String peerAddress,
    Optional<String> pageAddress,
    String version,
    LeaseTimings lease,
    ImmutableList<CellSettings> cells,
    boolean alone,
    Optional<Instant> addressSince) {}
