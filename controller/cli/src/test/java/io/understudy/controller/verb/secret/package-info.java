/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.secret;

import org.jspecify.annotations.NullMarked;
