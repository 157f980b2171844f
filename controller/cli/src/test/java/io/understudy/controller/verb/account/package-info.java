/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.account;

import org.jspecify.annotations.NullMarked;
