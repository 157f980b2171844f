/** The trial runs from which the JVM makes the start-up caches of the daemon and of ZooKeeper. */
@NullMarked
package io.understudy.node.rehearsal;

import org.jspecify.annotations.NullMarked;
