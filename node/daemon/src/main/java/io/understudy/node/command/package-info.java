/** The subcommands of {@code understudyd}. They check or read files, and start no node. */
@NullMarked
package io.understudy.node.command;

import org.jspecify.annotations.NullMarked;
