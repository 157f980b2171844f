/** Tests of the rules by which a cluster file is applied to its hosts. */
@NullMarked
package io.understudy.controller.apply;

import org.jspecify.annotations.NullMarked;
