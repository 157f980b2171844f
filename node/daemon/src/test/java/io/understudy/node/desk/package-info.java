/** Tests of the operators' desks. */
@NullMarked
package io.understudy.node.desk;

import org.jspecify.annotations.NullMarked;
