/** Tests of the week's judge. */
@NullMarked
package io.understudy.lab.week;

import org.jspecify.annotations.NullMarked;
