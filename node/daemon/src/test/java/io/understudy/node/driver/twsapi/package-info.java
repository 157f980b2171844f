/** Tests of the client against recorded messages, played by a small server on loopback. */
@NullMarked
package io.understudy.node.driver.twsapi;

import org.jspecify.annotations.NullMarked;
