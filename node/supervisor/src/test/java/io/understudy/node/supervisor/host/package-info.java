/** Tests of what acts on the host. */
@NullMarked
package io.understudy.node.supervisor.host;

import org.jspecify.annotations.NullMarked;
