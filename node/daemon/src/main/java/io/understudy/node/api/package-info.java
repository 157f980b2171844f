/**
 * The gRPC server: access rights, checks of requests, wording of refusals, and reporting on long
 * operations until their goal is reached. It decides nothing: it submits commands to the loop and
 * reads the published status. Start reading at {@link io.understudy.node.api.ApiServer}.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.api;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
