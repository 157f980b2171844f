/** The verbs under {@code gateway}, which show, operate and restart a gateway program. */
@NullMarked
package io.understudy.controller.verb.gateway;

import org.jspecify.annotations.NullMarked;
