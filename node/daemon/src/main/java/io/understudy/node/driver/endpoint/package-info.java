/**
 * The HTTPS endpoint to which the relays of both REST drivers lead. It reads the requests of
 * trading programs, passes each through the {@link
 * io.understudy.node.driver.endpoint.RequestPipeline}, and sends it to the driver's {@link
 * io.understudy.node.driver.endpoint.Upstream}.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.endpoint;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
