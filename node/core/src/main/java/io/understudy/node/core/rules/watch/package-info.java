/** The rules that keep a node informed: its lease, the records, its peers and the account. */
@NullMarked
@CheckReturnValue
package io.understudy.node.core.rules.watch;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
