/**
 * Brings hosts to the state of their bundles. {@link io.understudy.controller.apply.Rules} decides
 * from what was observed; nothing is remembered between two runs.
 */
@CheckReturnValue
@NullMarked
package io.understudy.controller.apply;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
