/**
 * What goes into the core and comes out of it: settings, observations and commands; effects and
 * answers.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.ports;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
