/**
 * The status page: one document, its scripts and one stylesheet over HTTPS on the tunnel address,
 * fed by server-sent events. It reads the published status and the history, and passes operators'
 * commands to the API. A client certificate of the API's authority, a pass or the viewer token
 * gives access.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.page;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
