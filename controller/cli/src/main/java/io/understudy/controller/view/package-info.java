/** Offers a node's display to a VNC viewer on this machine's loopback. */
@NullMarked
package io.understudy.controller.view;

import org.jspecify.annotations.NullMarked;
