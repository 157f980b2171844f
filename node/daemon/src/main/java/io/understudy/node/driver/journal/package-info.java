/**
 * The journal has a line of JSON for each pass of the loop, and the replay runs these lines through
 * the core again.
 */
@NullMarked
package io.understudy.node.driver.journal;

import org.jspecify.annotations.NullMarked;
