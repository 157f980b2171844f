/**
 * The format of log lines: text or JSON, for a file or for systemd's journal. All other packages
 * log through SLF4J.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.log;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
