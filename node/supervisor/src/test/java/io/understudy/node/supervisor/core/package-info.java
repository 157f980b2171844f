/** Tests of the rules. */
@NullMarked
package io.understudy.node.supervisor.core;

import org.jspecify.annotations.NullMarked;
