/** The one thread that owns a run's state, and the lanes and connections that work for it. */
@NullMarked
package io.understudy.node.supervisor.loop;

import org.jspecify.annotations.NullMarked;
