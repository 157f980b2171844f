/** Tests of the daemon's wiring. */
@NullMarked
package io.understudy.node;

import org.jspecify.annotations.NullMarked;
