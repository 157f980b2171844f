/**
 * The driver for an IB Gateway that the user's own tool logs in. Root's agent starts and stops it;
 * the daemon holds none of its secrets, and sees only its TWS API.
 */
@NullMarked
package io.understudy.node.driver.external;

import org.jspecify.annotations.NullMarked;
