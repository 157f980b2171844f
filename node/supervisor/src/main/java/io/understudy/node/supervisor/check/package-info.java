/** Whether the engine would run here as it does by hand, and only when the daemon starts it. */
@NullMarked
package io.understudy.node.supervisor.check;

import org.jspecify.annotations.NullMarked;
