/** Tests of what child processes need. */
@NullMarked
package io.understudy.node.program;

import org.jspecify.annotations.NullMarked;
