/**
 * Probes relays as a trading client would, and times the answers. It knows only the addresses of
 * the relays.
 */
@CheckReturnValue
@NullMarked
package io.understudy.controller.probe;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
