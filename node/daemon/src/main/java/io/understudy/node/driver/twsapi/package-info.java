/**
 * A small client of the TWS API, the socket interface of IB Gateway, for its driver.
 *
 * <p>{@link io.understudy.node.driver.twsapi.TwsClient} is the interface, and {@link
 * io.understudy.node.driver.twsapi.TextClient} implements it. It asks for what a driver must know
 * (accounts, time, positions, orders, executions, account summary), can cancel all orders, and
 * places none. {@link io.understudy.node.driver.twsapi.TwsTap} follows trading programs through the
 * relay: it counts their orders and keeps their order ids fresh, also in protobuf.
 *
 * <h2>The protocol</h2>
 *
 * <ol>
 *   <li>The client sends the word {@code API}, a zero byte, and the server versions that it can
 *       read: {@code v100..187}. The gateway chooses one and answers with it and the time. The
 *       version decides which fields the later messages have; {@link
 *       io.understudy.node.driver.twsapi.Dialect} is the only place that knows them.
 *   <li>The client starts the session with a number, its client id, which no other client of that
 *       gateway may use at the same time. The gateway tells the accounts and the next order id. It
 *       may send notices and open orders before them.
 *   <li>From then on each side sends messages as it likes. A message is its length in four bytes,
 *       then fields of text that each end with a zero byte. The first field is the kind of message;
 *       requests and answers are numbered apart.
 * </ol>
 *
 * <p>From version 201 on, messages are in protobuf. The client does not offer these versions, and
 * gateways that have them were seen to agree on a lower one.
 *
 * <h2>Sources</h2>
 *
 * <p>IBKR's own library may not be redistributed; nothing of it was used. The layouts come from
 * messages that real gateways sent, recorded by the projects rust-ibapi, ibkr-go and ib-api, which
 * the tests of this package read, and from the versions that the client {@code @stoqey/ib} names
 * for each field. Recordings exist for the versions 165, 173 and 200; the layouts of the others
 * were not verified against a gateway, nor was this client. Single facts without evidence are
 * marked "not verified" where they matter.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.twsapi;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
