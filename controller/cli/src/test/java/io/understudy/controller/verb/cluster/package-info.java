/** Tests of the verbs in this package. */
@NullMarked
package io.understudy.controller.verb.cluster;

import org.jspecify.annotations.NullMarked;
