package io.understudy.controller.probe;

/**
 * Where trading clients connect to a node.
 *
 * @param node its name, under which what was seen is kept
 * @param passesOn as a standby it leads to the serving node, except where the connection begins
 *     with a mark
 */
public record Relay(String node, String host, int port, boolean passesOn) {}
