/** Tests of the records and lists of a sync. */
@NullMarked
package io.understudy.node.supervisor.sync;

import org.jspecify.annotations.NullMarked;
