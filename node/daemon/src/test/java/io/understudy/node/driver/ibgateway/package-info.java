/** Tests of the driver of IB Gateway. */
@NullMarked
package io.understudy.node.driver.ibgateway;

import org.jspecify.annotations.NullMarked;
