/** The value of an account, the state of its orders, and the ids that orders may have; pure. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.account;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
