/**
 * Coordination on a ZooKeeper ensemble through Apache Curator. Curator keeps the connection and the
 * election entries. Calls that decide something use the ZooKeeper handle directly: a handle is one
 * session, so each answer belongs to the session that asked.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.zookeeper;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
