/**
 * What the drivers of gateways share: programs that run as our children, their private files, and
 * the deadlines and interruptions of the work with them.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.program;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
