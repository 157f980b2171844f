/** Tests of the checks of programs, ports and sources of positions. */
@NullMarked
package io.understudy.node.input;

import org.jspecify.annotations.NullMarked;
