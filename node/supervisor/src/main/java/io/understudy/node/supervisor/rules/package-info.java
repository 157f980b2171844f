/** The supervisor's decisions, from typed observations. No I/O, clock or thread. */
@NullMarked
package io.understudy.node.supervisor.rules;

import org.jspecify.annotations.NullMarked;
