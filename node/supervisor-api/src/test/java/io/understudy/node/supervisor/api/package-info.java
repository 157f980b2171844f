/** Tests of the lines that carry requests and answers. */
@NullMarked
package io.understudy.node.supervisor.api;

import org.jspecify.annotations.NullMarked;
