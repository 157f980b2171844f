/**
 * IBKR's desktop program IB Gateway: its process on a display of its own, its windows by way of an
 * agent inside it, and its API.
 *
 * <p>{@link io.understudy.node.driver.ibgateway.IbGatewayDriver} is the entry. The agent is the
 * module {@code node/ibgateway-agent}, whose package describes how the two talk. IBKR's program was
 * not available in development: how it is installed, started and stopped comes from the sources of
 * other tools and from reports, and none of it was verified against the program.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.ibgateway;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
