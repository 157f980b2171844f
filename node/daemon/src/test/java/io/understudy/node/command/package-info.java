/** Tests of the daemon's subcommands, from their arguments to what they print. */
@NullMarked
package io.understudy.node.command;

import org.jspecify.annotations.NullMarked;
