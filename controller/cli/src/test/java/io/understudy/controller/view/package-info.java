/** Tests of the port for a VNC viewer. */
@NullMarked
package io.understudy.controller.view;

import org.jspecify.annotations.NullMarked;
