/** Tests of the rules. */
@NullMarked
package io.understudy.node.supervisor.rules;

import org.jspecify.annotations.NullMarked;
