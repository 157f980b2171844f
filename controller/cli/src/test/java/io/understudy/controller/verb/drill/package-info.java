/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.drill;

import org.jspecify.annotations.NullMarked;
