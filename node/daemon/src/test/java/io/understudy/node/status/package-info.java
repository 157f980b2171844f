/** Tests of the package of the same name. */
@NullMarked
package io.understudy.node.status;

import org.jspecify.annotations.NullMarked;
