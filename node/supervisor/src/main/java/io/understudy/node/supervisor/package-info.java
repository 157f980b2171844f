/**
 * The supervisor: root's program that runs a trading engine, or the user's own gateway, for the
 * daemon. What it starts and stops comes only from a file of root's bundle. Its only library is
 * Gson.
 */
@NullMarked
package io.understudy.node.supervisor;

import org.jspecify.annotations.NullMarked;
