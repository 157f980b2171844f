/** The verbs about the command line itself: its contexts, help, completion and version. */
@NullMarked
package io.understudy.controller.verb.shell;

import org.jspecify.annotations.NullMarked;
