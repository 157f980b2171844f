/**
 * Tests that start the supervisor as a host does, by the files that the module {@code bundle}
 * renders.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.supervisor.installed;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
