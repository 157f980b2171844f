/**
 * The one thread that owns all state: mailbox, passes, lanes that carry out effects, and the status
 * that others may read. After a bug in it, every relay is shut, every gateway fenced, and the
 * process ends: being stopped is safe, being wrong is not. A bug in a mere reading only fails that
 * reading; see {@link io.understudy.node.loop.ReadingBugs}.
 *
 * <p>The threads of the daemon, with G a gateway and N another node. T is the session timeout:
 *
 * <ul>
 *   <li>{@code control-loop}: folds observations, decides, hands out effects. Waits for its
 *       mailbox, until the core wants to be woken or {@link io.understudy.node.loop.Rest} ends. On
 *       a calm node it also repeats the renewal and the probes.
 *   <li>{@code lease}: renewals. T/8 at most for the write and for the sync, more while no server
 *       answers in time.
 *   <li>{@code coordination}: reads and transactions, in order. T/2 at most for each.
 *   <li>{@code gateway-G}: start, login, re-open, logout, positions and account of a gateway,
 *       within the driver's timeouts. Also what an operator reads or cancels at the broker.
 *   <li>{@code probe-G}: probes the gateway, within the driver's timeouts.
 *   <li>{@code fence-G}: fences it at any moment, and cuts the other calls short. Takes {@code
 *       timings.fence-timeout} at most.
 *   <li>{@code stop-gateway}: one for each gateway, when the daemon ends.
 *   <li>{@code relay-G}, {@code peer-G}: opens and shuts the relay; calls the former leader.
 *   <li>{@code order-ids-G}, {@code lost-peers}: for the relay, reserves order ids; reads the
 *       kernel's table of sockets.
 *   <li>{@code engine-G}, {@code engine-probe-G}, {@code engine-state-G}: starts and stops the
 *       engine; probes it; takes, pulls and switches in its state. Within the drivers' timeouts.
 *   <li>{@code prohibitions}, {@code journal}, {@code books-G}, {@code save-…}: write files and
 *       side records, so that no pass waits for a disk.
 *   <li>{@code endpoint-request}, {@code prepare-session}, {@code browser-…}, {@code agent-…},
 *       {@code tws-api-…}, {@code hold-G}: belong to one driver, and end with it.
 *   <li>{@code drill-G}: the fault of a drill.
 *   <li>{@code watch-N}: probes the node, and asks for the age of its tunnel's handshake.
 *   <li>{@code watch-servers}: probes the coordination servers every 5 to 15 s.
 *   <li>{@code file-watch}: puts changed certificates, keys and lists of revoked ones into effect.
 *       On a single node, a second one notices the cluster's growth.
 *   <li>{@code inputs}: checks gateway programs and files of positions at the start, and while one
 *       is unusable.
 *   <li>{@code metrics}, {@code pauses}: compares published statuses; measures how late a thread
 *       wakes.
 *   <li>{@code interruptions-G}: follows published statuses, and saves the record of interruptions.
 *   <li>{@code silences}: reads the silences of all nodes' Alertmanagers every 15 s.
 *   <li>{@code page-lane}: what the status page shows.
 *   <li>Threads of gRPC, HTTP and Netty own nothing: they enqueue, read the published {@link
 *       io.understudy.node.loop.NodeStatus}, or ask {@link io.understudy.node.loop.EpochGuard}.
 * </ul>
 */
@NullMarked
package io.understudy.node.loop;

import org.jspecify.annotations.NullMarked;
