/** Diagnostics of a host for remote support, without its secrets. */
@NullMarked
@CheckReturnValue
package io.understudy.controller.support;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
