/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.gateway;

import org.jspecify.annotations.NullMarked;
