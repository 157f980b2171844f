/**
 * A host on which root's agents run as they are installed, beside a Docker and a systemd that the
 * test plays. Nothing here knows how an agent works, or reads its files of state.
 *
 * <p>{@code resolved.json} is what {@code docker compose config --format json} of Compose 5.5.1
 * prints for {@code compose.yaml} in a folder {@code engine}.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.supervisor.played;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
