/** Tests of the copier. */
@NullMarked
package io.understudy.node.copier;

import org.jspecify.annotations.NullMarked;
