/** The keys of IBKR's Web API on an operator's machine: made, checked, and tried at IBKR. */
@NullMarked
@CheckReturnValue
package io.understudy.controller.webapi;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
