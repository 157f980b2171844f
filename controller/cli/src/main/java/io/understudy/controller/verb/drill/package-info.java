/** The verbs under {@code drill}, which plan, run and report drills. */
@NullMarked
package io.understudy.controller.verb.drill;

import org.jspecify.annotations.NullMarked;
