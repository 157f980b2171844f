/**
 * The settings of other programs that log in at IBKR, turned into a cluster file and secrets. What
 * their names mean comes from their own documentation.
 */
@NullMarked
package io.understudy.bundle.foreign;

import org.jspecify.annotations.NullMarked;
