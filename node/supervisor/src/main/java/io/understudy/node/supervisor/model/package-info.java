/** What the bundle declares, and what Docker, Compose and systemd report. No I/O and no clock. */
@NullMarked
package io.understudy.node.supervisor.model;

import org.jspecify.annotations.NullMarked;
