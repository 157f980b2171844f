/**
 * IBKR's REST interface as each driver sees it that speaks it: accounts, positions, orders, the
 * state of a session, and how many requests IBKR allows.
 */
@NullMarked
@CheckReturnValue
package io.understudy.node.driver.rest;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
