/** The rules of the phases: lead, log in, serve, and give up. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.rules.phases;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
