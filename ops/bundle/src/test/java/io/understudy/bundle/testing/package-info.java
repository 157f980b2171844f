/** What the tests of several packages share. */
@NullMarked
package io.understudy.bundle.testing;

import org.jspecify.annotations.NullMarked;
