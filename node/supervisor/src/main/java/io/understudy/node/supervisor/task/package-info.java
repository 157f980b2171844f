/** Carries out the decider's tasks on the host. All of this may block, and runs on lanes. */
@NullMarked
package io.understudy.node.supervisor.task;

import org.jspecify.annotations.NullMarked;
