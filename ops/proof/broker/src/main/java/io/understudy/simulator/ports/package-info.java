/** Ports for the programs that tests start. */
@NullMarked
package io.understudy.simulator.ports;

import org.jspecify.annotations.NullMarked;
