/** Sample records, for the tests of the core and of the daemon. */
@NullMarked
package io.understudy.node.testing;

import org.jspecify.annotations.NullMarked;
