/** Tests of the package of the same name. */
@NullMarked
package io.understudy.node.core.interruptions;

import org.jspecify.annotations.NullMarked;
