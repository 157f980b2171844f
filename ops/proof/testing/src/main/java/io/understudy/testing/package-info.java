/** What the tests of all modules share: their tiers, and how they wait. */
@NullMarked
package io.understudy.testing;

import org.jspecify.annotations.NullMarked;
