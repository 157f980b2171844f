package io.understudy.node.supervisor.model;

import java.util.Optional;

/**
 * The project's network through which its containers reach the relay.
 *
 * @param network empty if the node does not make it
 * @param occupied other containers have kept it from becoming the bridge
 * @param replaced the containers of its former self must be made again
 */
public record Bridge(Optional<String> network, boolean occupied, boolean replaced) {
  public static final Bridge NONE = new Bridge(Optional.empty(), false, false);
}
