/**
 * Decides the life of a run, for an engine and for a gateway: start with {@link
 * io.understudy.node.supervisor.core.RunDecider}. No I/O, clock, lock or thread.
 */
@NullMarked
package io.understudy.node.supervisor.core;

import org.jspecify.annotations.NullMarked;
