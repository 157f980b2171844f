/** Tests of the import from other programs' settings. */
@NullMarked
package io.understudy.bundle.foreign;

import org.jspecify.annotations.NullMarked;
