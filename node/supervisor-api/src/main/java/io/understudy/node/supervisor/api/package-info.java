/** What the daemon asks of a supervisor, what that answers, and how both are written as lines. */
@NullMarked
package io.understudy.node.supervisor.api;

import org.jspecify.annotations.NullMarked;
