/** Tests the channels for alerts on an installed node. */
@NullMarked
package io.understudy.bundle.alerts;

import org.jspecify.annotations.NullMarked;
