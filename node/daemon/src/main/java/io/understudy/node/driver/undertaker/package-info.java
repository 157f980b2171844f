/**
 * Writes the record that {@code io.understudy.node.undertaker} reads after this process has died.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.undertaker;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
