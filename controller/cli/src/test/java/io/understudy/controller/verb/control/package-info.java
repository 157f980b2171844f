/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.control;

import org.jspecify.annotations.NullMarked;
