/** A fake of coordination, for the tests of the core and of the daemon. */
@NullMarked
package io.understudy.node.spi;

import org.jspecify.annotations.NullMarked;
