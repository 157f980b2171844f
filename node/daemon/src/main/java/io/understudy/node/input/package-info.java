/**
 * Checks and watches what a configuration refers to: gateway programs, the relays' ports, and the
 * sources of expected positions.
 */
@NullMarked
package io.understudy.node.input;

import org.jspecify.annotations.NullMarked;
