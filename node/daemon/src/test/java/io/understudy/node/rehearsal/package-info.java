/** Tests of the runs from which the start-up caches are made. */
@NullMarked
package io.understudy.node.rehearsal;

import org.jspecify.annotations.NullMarked;
