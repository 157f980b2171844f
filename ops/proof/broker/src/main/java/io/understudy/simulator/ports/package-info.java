/** Ports for the programs that tests and labs start. */
@NullMarked
package io.understudy.simulator.ports;

import org.jspecify.annotations.NullMarked;
