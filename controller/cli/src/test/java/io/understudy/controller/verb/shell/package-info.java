/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.shell;

import org.jspecify.annotations.NullMarked;
