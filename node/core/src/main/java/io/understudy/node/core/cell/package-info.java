/** What a node and its cells remember between passes, and the pass that the rules work on. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.cell;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
