/**
 * The relay between trading clients and the gateway, on this node or on the one that serves: a TCP
 * forwarder on Netty.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.relay;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
