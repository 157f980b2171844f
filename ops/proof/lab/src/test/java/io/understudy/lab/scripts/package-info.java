/** Tests of the developers' scripts in {@code ops}. */
@NullMarked
package io.understudy.lab.scripts;

import org.jspecify.annotations.NullMarked;
