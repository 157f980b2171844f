/**
 * The copier: root's program that keeps a copy of each engine's state on the other nodes. It uses
 * only the JDK. Its paths are strings of bytes, one character for each.
 */
@NullMarked
package io.understudy.node.copier;

import org.jspecify.annotations.NullMarked;
