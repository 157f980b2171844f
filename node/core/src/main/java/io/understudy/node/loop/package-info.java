/**
 * The part of the daemon's loop that the simulation runs too. The module {@code node} has the rest.
 */
@NullMarked
package io.understudy.node.loop;

import org.jspecify.annotations.NullMarked;
