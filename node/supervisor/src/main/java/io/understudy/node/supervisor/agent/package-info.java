/** Answers the daemon's requests: observes through the edges, asks the rules, and acts. */
@NullMarked
package io.understudy.node.supervisor.agent;

import org.jspecify.annotations.NullMarked;
