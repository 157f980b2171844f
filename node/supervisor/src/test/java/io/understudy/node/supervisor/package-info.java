/** Tests of the module as a whole. */
@NullMarked
package io.understudy.node.supervisor;

import org.jspecify.annotations.NullMarked;
