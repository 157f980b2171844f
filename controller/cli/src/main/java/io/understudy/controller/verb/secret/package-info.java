/** The verbs that make and store credentials: {@code secret} and {@code webapi}. */
@NullMarked
package io.understudy.controller.verb.secret;

import org.jspecify.annotations.NullMarked;
