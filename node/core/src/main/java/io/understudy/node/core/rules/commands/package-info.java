/** The rules for operators' commands, and for what their desks may do. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.rules.commands;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
