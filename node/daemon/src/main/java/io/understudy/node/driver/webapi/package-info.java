/**
 * IBKR's Web API without a gateway program: the daemon logs in with the user's own keys, signs each
 * request, and serves trading programs that have no keys.
 *
 * <p>{@link io.understudy.node.driver.webapi.WebApiDriver} is the entry. The protocol was checked
 * by test vectors on which two public programs agree, and against the simulator. It was never tried
 * at IBKR.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.webapi;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
