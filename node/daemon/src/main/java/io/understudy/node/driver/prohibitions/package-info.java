/**
 * The files in which a node keeps halts, logouts and pauses that coordination does not have yet.
 */
@NullMarked
package io.understudy.node.driver.prohibitions;

import org.jspecify.annotations.NullMarked;
