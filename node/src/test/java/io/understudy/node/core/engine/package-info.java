/** Tests of what is known of the engine and its state. */
@NullMarked
package io.understudy.node.core.engine;

import org.jspecify.annotations.NullMarked;
