/**
 * Tests of the supervisor, which start it by its rendered files. They use only the public classes
 * of this module.
 */
@NullMarked
@CheckReturnValue
package io.understudy.bundle.supervisor;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
