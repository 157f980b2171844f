/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.status;

import org.jspecify.annotations.NullMarked;
