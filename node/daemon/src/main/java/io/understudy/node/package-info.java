/** The daemon: its main class, the wiring that connects the drivers to the loop, start and stop. */
@NullMarked
package io.understudy.node;

import org.jspecify.annotations.NullMarked;
