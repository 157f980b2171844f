/** Tests of the driver for IBKR's Web API, against the simulated broker. */
@NullMarked
package io.understudy.node.driver.webapi;

import org.jspecify.annotations.NullMarked;
