package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;

/**
 * Everything secret or signed that goes into bundles, from the authority's folder.
 *
 * <p>The API and coordination have authorities of their own: a client whose certificate ZooKeeper
 * accepts can close a leader's session, and no operator's certificate may do that.
 *
 * @param tunnels one, or two while keys are rotated
 * @param apiTrust PEM: the authorities of nodes and operators, two of them during a rotation
 * @param coordinationTrust PEM: the authorities of ZooKeeper's servers and clients
 * @param nodes by host id: a node towards operators and other nodes, CN=host, OU=node
 * @param coordinationClients by host id: a node towards ZooKeeper; all of them share one subject
 *     name, because records belong to it
 * @param coordinationServers by host id: a ZooKeeper server towards clients and other servers
 * @param operators by name: CN=name, OU=operator or viewer; an operator whose certificates were
 *     revoked is missing until a new one is issued
 * @param relays by host id: the gateway program behind a node's relay towards trading programs,
 *     valid for the relays of all nodes; none without such programs
 * @param pages by host id: a node's status page towards browsers
 * @param revoked serials of revoked certificates of the API, sorted; they include those of nodes
 *     and operators that left the cluster, even if they returned
 * @param serverIds of the ZooKeeper servers by host id, lowest first; a host keeps its own
 *     permanently
 * @param lateServers host ids of ZooKeeper servers that do not vote before they have copied the
 *     data of the others
 * @param fingerprintKey with which nodes compare their passwords; no other host may have it
 */
@Immutable
public record Material(
    ImmutableList<TunnelKeys> tunnels,
    String apiTrust,
    String coordinationTrust,
    ImmutableMap<String, Identity> nodes,
    ImmutableMap<String, Identity> coordinationClients,
    ImmutableMap<String, Identity> coordinationServers,
    ImmutableMap<String, Identity> operators,
    ImmutableMap<String, Identity> relays,
    ImmutableMap<String, Identity> pages,
    ImmutableList<String> revoked,
    ImmutableMap<String, Integer> serverIds,
    ImmutableSet<String> lateServers,
    String fingerprintKey) {
  @Override
  public String toString() {
    return "Material[" + tunnels + ", nodes=" + nodes.keySet() + "]";
  }
}
