/** The edges: Compose, Docker, systemd, processes and files. */
@NullMarked
package io.understudy.node.supervisor.host;

import org.jspecify.annotations.NullMarked;
