/** Reads Prometheus's rules, and reads and changes Alertmanager's silences. */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.monitoring;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
