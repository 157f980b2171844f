/** The record of the times in which orders could not pass. No rule reads it; pure. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.interruptions;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
