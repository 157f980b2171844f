/** The verbs that show the cluster: {@code status}, {@code history} and {@code events}. */
@NullMarked
package io.understudy.controller.verb.status;

import org.jspecify.annotations.NullMarked;
