/**
 * Runs the real decider against a played Docker, systemd, daemon and owner, in simulated time. The
 * same seed always gives the same run.
 */
@NullMarked
package io.understudy.node.supervisor.sim;

import org.jspecify.annotations.NullMarked;
