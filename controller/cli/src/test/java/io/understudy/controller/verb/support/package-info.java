/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.support;

import org.jspecify.annotations.NullMarked;
